package org.example.orders

import com.fasterxml.jackson.annotation.JsonProperty
import com.fasterxml.jackson.annotation.JsonTypeInfo
import dev.tidings.EventType
import dev.tidings.Personal
import dev.tidings.Subject
import dev.tidings.contracts.Contract
import dev.tidings.contracts.Readability
import dev.tidings.eventstore.Tagged
import dev.tidings.json.CloudEventsJson
import dev.tidings.spi.MessageTypes
import dev.tidings.spi.PersonalComponent
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test

/** How Tidings treats Kotlin's types. Your own project needs no such test. */
class KotlinTypesTest {

    private val format = CloudEventsJson.format()

    private inline fun <reified T : Record> read(json: String): T = format.decodeData(json, T::class.java)

    private inline fun <reified T : Record> assertReadBack(value: T) {
        assertThat(read<T>(format.encodeData(value))).isEqualTo(value)
    }

    private inline fun <reified T : Record> typeOf() = MessageTypes.of(T::class.java).typeOf(T::class.java)

    @EventType("note.written")
    @JvmRecord
    data class Strict(@Subject @Tagged("note") val id: String, val text: String, val words: List<String>)

    @EventType("note.written")
    @JvmRecord
    data class NullText(@Subject val id: String, val text: String?, val words: List<String>) {
        constructor(text: String, id: String?, words: Set<String>) : this(id ?: "none", text, words.toList())
    }

    @EventType("note.written")
    @JvmRecord
    data class NullWords(@Subject val id: String, val text: String, val words: List<String?>)

    @Test
    fun `annotations need no use-site target`() {
        assertThat(typeOf<Strict>().subjectOf(Strict("7", "", listOf()))).isEqualTo("7")
        assertThat(Strict::class.java.recordComponents[0].getAnnotation(Tagged::class.java).value).isEqualTo("note")
    }

    @Test
    fun `only a type with a question mark accepts null`() {
        assertReadBack(NullText("7", null, listOf("a")))
        assertReadBack(NullWords("7", "", listOf("a", null)))
        assertThat(read<NullText>("""{"id":"7","words":[]}""").text).isNull()

        assertThatThrownBy { read<NullWords>("""{"id":"7","text":null,"words":[]}""") }
            .hasMessageContaining("$.text is null or missing")
        assertThatThrownBy { read<NullText>("""{"id":"7","text":"","words":[null]}""") }
            .hasMessageContaining("$.words[0] is null or missing")
    }

    @JvmRecord
    data class Counts(val total: Int?, val byDay: Map<String, Int?>, val more: Map<String, *>, val days: Set<Int>?)

    @Test
    fun `numbers, maps and stars accept null, too`() {
        assertReadBack(Counts(null, mapOf("monday" to null), mapOf("a" to null), null))
    }

    @Test
    fun `contracts know which types accept null`() {
        val strict = Contract.of(typeOf<Strict>(), format)

        for (lenient in listOf(typeOf<NullText>(), typeOf<NullWords>()).map { Contract.of(it, format) }) {
            assertThat(Readability.of(strict, lenient)).isInstanceOf(Readability.Fine::class.java)
            assertThat(Readability.of(lenient, strict)).isInstanceOf(Readability.Breaks::class.java)
        }
    }

    @JvmRecord
    data class Defaults(val language: String = "en", val note: String? = "none")

    @Test
    fun `a default value is for callers, and does not fill in a missing member`() {
        assertReadBack(Defaults())
        assertThat(read<Defaults>("""{"language":"pt"}""")).isEqualTo(Defaults("pt", null))
        assertThatThrownBy { read<Defaults>("{}") }.hasMessageContaining("$.language is null or missing")
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Payment

    @JvmRecord
    data class Card(val holder: String?) : Payment

    data object Cash : Payment

    object Voucher : Payment

    @JvmInline
    value class Sku(val text: String)

    @EventType("basket.paid")
    @JvmRecord
    data class Paid(val payments: List<Payment>, @JsonProperty("gift") val isGift: Boolean, val isNew: Boolean)

    @JvmRecord
    data class Line(val sku: Sku, val replaces: Sku?)

    @Test
    fun `sealed interfaces, data objects and value classes are read back`() {
        format.requireReadable(MessageTypes.of(Paid::class.java))

        assertReadBack(Paid(listOf(Card(null), Cash), isGift = true, isNew = true))
        assertReadBack(Line(Sku("tea"), null))
    }

    @Test
    fun `an object without data is refused, because a reader would get a second instance`() {
        assertThatThrownBy { format.encodeData(Paid(listOf(Voucher), isGift = false, isNew = false)) }
            .hasMessageContaining("Write: data object Voucher")
    }

    @JvmRecord
    data class Born(@Subject val id: String, @Personal val year: Int?, @field:Personal val place: String)

    @JvmRecord
    data class Aged(@Subject val id: String, @Personal val years: Int)

    @Test
    fun `personal data that is no text needs a question mark`() {
        assertThat(Born::class.java.recordComponents.mapNotNull { PersonalComponent.of(it)?.name() })
            .containsExactly("Born.year", "Born.place")
        assertThatThrownBy { PersonalComponent.isIn(Aged::class.java) }.hasMessageContaining("Add a ? to its type")
    }

    @EventType("user.created")
    data class UserCreated(@Subject val id: String, @Personal val email: String)

    @JvmRecord
    data class Invited(val user: UserCreated)

    data class Address(val street: String, val city: String)

    @EventType("user.moved")
    @JvmRecord
    data class Moved(val address: Address)

    @Test
    fun `the error for a plain data class shows what to write`() {
        val advice = "Write: @JvmRecord data class UserCreated(val id: …, val email: …)"

        assertThatThrownBy { MessageTypes.of(UserCreated::class.java) }.hasMessageContaining(advice)
        assertThatThrownBy { format.encodeData(Invited(UserCreated("7", "ada@example.org"))) }
            .hasMessageContainingAll("email has @Personal", advice)
        assertThatThrownBy { format.requireReadable(MessageTypes.of(Moved::class.java)) }
            .hasMessageContaining("Write: @JvmRecord data class Address(val street: …, val city: …)")
        assertThatThrownBy { MessageTypes.of(Cash::class.java) }.hasMessageContaining("a record needs a property")
    }
}
