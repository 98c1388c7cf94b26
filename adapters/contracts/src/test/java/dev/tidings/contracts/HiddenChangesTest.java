package dev.tidings.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Limits;
import dev.tidings.Personal;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ext.javatime.deser.LocalDateDeserializer;
import tools.jackson.databind.ext.javatime.ser.LocalDateSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** Changes of the wire that a JSON Schema does not show: encryption, annotations and settings of the mapper. */
@SuppressWarnings("SameNameButDifferent") // two versions of one class
class HiddenChangesTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format();
    private static final String TYPE = "guest.came";

    @TempDir
    Path directory;

    @EventType(TYPE)
    record Came(@Subject String id, String email) {}

    @EventType(TYPE)
    record Counted(@Subject String id) {}

    @EventType(TYPE)
    record Marked(@Subject String id, @Personal String email) {}

    @EventType(value = TYPE, version = "1.1.0")
    record MarkedLater(@Subject String id, @Personal String email) {}

    @EventType(value = TYPE, version = "1.1.0")
    record Aware(@Subject String id, String email) {}

    @EventType(value = TYPE, version = "1.2.0")
    record MarkedWithNote(
            @Subject String id,
            @Personal String email,
            @Nullable String note) {}

    private static Contract contract(Class<?> record, MessageFormat format) {
        return Contract.of(MessageTypes.of(record).all().iterator().next(), format);
    }

    private ContractFolder accepted(Class<?> record) {
        var contracts = ContractFolder.at(directory);
        contracts.accept(FORMAT, record);
        return contracts;
    }

    @Test
    void a_text_that_becomes_personal_needs_a_decision() {
        var contracts = accepted(Came.class);

        assertThatThrownBy(() -> contracts.verify(FORMAT, Marked.class)).hasMessageContainingAll("$.email", "erased");
        assertThatThrownBy(() -> contracts.accept(FORMAT, MarkedLater.class)).hasMessageContaining("$.email");
        contracts.acknowledge(FORMAT, MarkedLater.class);
        contracts.verify(FORMAT, MarkedLater.class);
    }

    @Test
    void a_text_that_becomes_personal_breaks_the_subscribers_that_read_it() {
        var published = contract(MarkedLater.class, FORMAT);

        assertThat(Readability.of(published, contract(Came.class, FORMAT).sealed()))
                .isInstanceOf(Readability.Breaks.class);
        assertThat(Readability.of(published, contract(Counted.class, FORMAT).sealed()))
                .isInstanceOf(Readability.Fine.class);
    }

    @Test
    void a_subscriber_confirms_with_its_version_that_it_reads_an_erased_text() {
        var contracts = accepted(Came.class);
        contracts.acknowledge(FORMAT, MarkedLater.class);
        contracts.accept(FORMAT, MarkedWithNote.class);

        assertThatThrownBy(() -> contracts.verifyUse(FORMAT, Came.class)).hasMessageContainingAll("$.email", "erased");
        contracts.verifyUse(FORMAT, Aware.class);
    }

    @EventType(TYPE)
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record AsArray(@Subject String id, String email) {}

    @EventType(TYPE)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record WithoutEmpty(@Subject String id, String email) {}

    @EventType(TYPE)
    record Raw(@Subject String id, @JsonRawValue String email) {}

    @EventType(TYPE)
    record Ignored(@Subject String id, @JsonIgnore String email) {}

    @EventType(TYPE)
    record NotWritten(
            @Subject String id,

            @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
            String email) {}

    @EventType(TYPE)
    record Iso(@JsonFormat(pattern = "yyyy-MM-dd") @Nullable LocalDate day) {}

    @EventType(TYPE)
    record German(
            @JsonFormat(pattern = "dd.MM.yyyy") @Nullable LocalDate day) {}

    /** Both classes have the same simple name, as two versions of one class have. */
    static final class Before {

        static final class Money {

            public final long cents;

            @JsonCreator
            Money(@JsonProperty("cents") long cents) {
                this.cents = cents;
            }
        }

        record Seat(int row) {}

        @EventType(TYPE)
        record Paid(@Nullable Money money) {}

        @EventType(TYPE)
        record Seated(@Nullable Iterable<Seat> seats) {}

        private Before() {}
    }

    static final class After {

        static final class Money {

            public final int cents;

            @JsonCreator
            Money(@JsonProperty("cents") int cents) {
                this.cents = cents;
            }
        }

        record Seat(int row, String hall) {}

        @EventType(TYPE)
        record Paid(@Nullable Money money) {}

        @EventType(TYPE)
        record Seated(@Nullable Iterable<Seat> seats) {}

        private After() {}
    }

    static Stream<Arguments> annotations() {
        return Stream.of(
                Arguments.of(Came.class, AsArray.class, "@JsonFormat(shape=ARRAY)"),
                Arguments.of(Came.class, WithoutEmpty.class, "NON_EMPTY"),
                Arguments.of(Came.class, Raw.class, "@JsonRawValue"),
                Arguments.of(Came.class, Ignored.class, "$.email"),
                Arguments.of(Came.class, NotWritten.class, "WRITE_ONLY"),
                Arguments.of(Iso.class, German.class, "dd.MM.yyyy"),
                Arguments.of(Before.Paid.class, After.Paid.class, "Money.cents"),
                Arguments.of(Before.Seated.class, After.Seated.class, "Seat.hall"));
    }

    @ParameterizedTest
    @MethodSource("annotations")
    void a_change_outside_the_schema_is_reported(Class<?> before, Class<?> after, String what) {
        var contracts = accepted(before);
        contracts.verify(FORMAT, before);

        assertThatThrownBy(() -> contracts.verify(FORMAT, after)).hasMessageContaining(what);
        assertThat(Readability.of(contract(after, FORMAT), contract(before, FORMAT)))
                .isNotInstanceOf(Readability.Fine.class);
    }

    @EventType(TYPE)
    record Stayed(long room, LocalDate day, List<String> wishes) {}

    private static MessageFormat format(JsonMapper.Builder mapper) {
        return CloudEventsJson.with(mapper.build(), Limits.DEFAULT);
    }

    private static JsonMapper.Builder longsAsTexts() {
        return JsonMapper.builder()
                .addModule(new SimpleModule().addSerializer(long.class, ToStringSerializer.instance));
    }

    static Stream<Arguments> settings() {
        var german = new LocalDateSerializer(DateTimeFormatter.ofPattern("dd.MM.yyyy", Locale.ROOT));
        return Stream.of(
                Arguments.of(longsAsTexts(), "$.room"),
                Arguments.of(JsonMapper.builder().addModule(new SimpleModule().addSerializer(german)), "$.day"),
                Arguments.of(
                        JsonMapper.builder()
                                .withConfigOverride(
                                        LocalDate.class, day -> day.setFormat(JsonFormat.Value.forPattern("yyyy"))),
                        "$.day"),
                Arguments.of(
                        JsonMapper.builder().enable(SerializationFeature.WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED),
                        "WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED"),
                Arguments.of(
                        JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES),
                        "FAIL_ON_MISSING_CREATOR_PROPERTIES"),
                Arguments.of(JsonMapper.builder().addMixIn(Stayed.class, AsArray.class), "ARRAY"));
    }

    @ParameterizedTest
    @MethodSource("settings")
    void a_setting_of_the_mapper_is_reported(JsonMapper.Builder mapper, String what) {
        var contracts = accepted(Stayed.class);

        assertThatThrownBy(() -> contracts.verify(format(mapper), Stayed.class)).hasMessageContaining(what);
    }

    @Test
    void a_subscriber_reads_what_the_publishers_mapper_really_writes() {
        var contracts = ContractFolder.at(directory);
        var written = DateTimeFormatter.ofPattern("dd/MM/yyyy", Locale.ROOT);
        var read = DateTimeFormatter.ofPattern("[dd/MM/yyyy][yyyy-MM-dd]", Locale.ROOT);
        var slashes = new SimpleModule()
                .addSerializer(new LocalDateSerializer(written))
                .addDeserializer(LocalDate.class, new LocalDateDeserializer(read));
        contracts.accept(format(JsonMapper.builder().addModule(slashes)), Stayed.class);

        assertThatThrownBy(() -> contracts.verifyUse(FORMAT, Stayed.class)).hasMessageContaining("$.data.day");
    }

    @Test
    void a_new_deserializer_for_a_time_is_reported() {
        var compact = new SimpleModule().addDeserializer(LocalDate.class, new ValueDeserializer<LocalDate>() {
            @Override
            public LocalDate deserialize(JsonParser parser, DeserializationContext context) {
                return LocalDate.parse(parser.getString(), DateTimeFormatter.BASIC_ISO_DATE);
            }
        });
        var contracts = accepted(Stayed.class);

        assertThatThrownBy(() -> contracts.verify(format(JsonMapper.builder().addModule(compact)), Stayed.class))
                .isInstanceOf(ContractException.class)
                .hasMessageContaining("$.data.day");
    }

    @EventType(value = TYPE, version = "1.0.1")
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonPropertyOrder({"email", "id"})
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Decorated(
            @Subject String id,

            @JsonProperty("email") @JsonPropertyDescription("The address")
            String address) {}

    @Test
    void annotations_and_settings_that_readers_cannot_notice_pass() {
        var indenting = format(JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT));
        var contracts = accepted(Came.class);

        contracts.accept(indenting, Decorated.class);

        contracts.verify(FORMAT, Decorated.class);
    }

    @EventType(TYPE)
    record WithGetter(@Subject String id, String email) {

        public boolean isLocal() {
            return email.endsWith(".local");
        }
    }

    @EventType(TYPE)
    record ReadsGetter(@Nullable String local) {}

    @Test
    void a_getter_matters_only_to_a_reader_of_its_name() {
        var published = contract(WithGetter.class, FORMAT);

        assertThat(Readability.of(published, contract(Came.class, FORMAT))).isInstanceOf(Readability.Fine.class);
        assertThat(Readability.of(published, contract(ReadsGetter.class, FORMAT)))
                .isInstanceOf(Readability.Unknown.class);
    }

    @CommandType("guest.greet")
    record Greet(@Subject String id, String email) implements Command<Greeted> {}

    @CommandType("guest.greet")
    record SecretGreet(@Subject String id, @Personal String email) implements Command<Greeted> {}

    @ReplyType("guest.greeted")
    record Greeted() {}

    @Test
    void a_sender_must_not_encrypt_what_the_owner_of_a_command_reads() {
        var contracts = accepted(Greet.class);
        contracts.verifyUse(FORMAT, Greet.class);

        assertThatThrownBy(() -> contracts.verifyUse(FORMAT, SecretGreet.class))
                .hasMessageContainingAll("$.email", "erased");
    }

    @EventType(TYPE)
    record TwoNames(String room, int number) {}

    @EventType(TYPE)
    record Aliased(@JsonAlias("number") String room) {}

    @Test
    void a_reader_must_fit_the_member_of_each_alias() {
        assertThat(Readability.of(contract(TwoNames.class, FORMAT), contract(Aliased.class, FORMAT)))
                .isInstanceOf(Readability.Breaks.class);
    }
}
