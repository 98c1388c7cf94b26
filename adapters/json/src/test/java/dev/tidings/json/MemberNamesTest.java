package dev.tidings.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tidings.EventType;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.Upcaster;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.net.URI;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MemberNamesTest {

    private static final MessageFormat USUAL = CloudEventsJson.format();
    private static final MessageFormat SNAKE = format(MemberNames.SNAKE_CASE);

    enum Speed {
        nextDay
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "paymentKind")
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "creditCard"))
    sealed interface Payment {}

    record Card(@Nullable String lastDigits) implements Payment {}

    record Line(@Nullable String productCode, Optional<ZonedDateTime> shipsAt) {}

    @EventType(value = "order.placed", version = "1.1.0")
    record OrderPlaced(
            String orderId,
            @Nullable @JsonAlias("remark") String giftNote,
            @JsonProperty("VATNumber") String vatNumber,
            List<Line> orderLines,
            Map<String, Speed> speedByRegion,
            Payment paidBy) {}

    private static final OrderPlaced ORDER = new OrderPlaced(
            "7",
            "for Ada",
            "DE1",
            List.of(new Line("tea", Optional.of(ZonedDateTime.parse("2026-07-01T12:00+02:00[Europe/Berlin]")))),
            Map.of("northWest", Speed.nextDay),
            new Card("4242"));

    @Test
    void only_the_names_of_components_change() {
        assertThat(SNAKE.encodeData(ORDER)).isEqualTo("""
            {"order_id":"7","gift_note":"for Ada","VATNumber":"DE1",\
            "order_lines":[{"product_code":"tea","ships_at":"2026-07-01T12:00:00+02:00"}],\
            "speed_by_region":{"northWest":"nextDay"},"paid_by":{"paymentKind":"creditCard","last_digits":"4242"},\
            "tidings:zones":{"/order_lines/0/ships_at":"Europe/Berlin"}}""");
        var message = Message.builder("1", URI.create("urn:shop"), "order.placed", ORDER);
        assertThat(new String(SNAKE.encode(message.build()).body(), UTF_8))
                .contains("\"specversion\"", "\"correlationid\"", "\"order_id\"");
    }

    @Test
    void the_default_reads_both_spellings_also_side_by_side() {
        assertThat(USUAL.decodeData(SNAKE.encodeData(ORDER), OrderPlaced.class)).isEqualTo(ORDER);
        assertThat(USUAL.decodeData("{\"productCode\":\"tea\",\"product_code\":\"tea\"}", Line.class)
                        .productCode())
                .isEqualTo("tea");
        assertThat(USUAL.decodeData("{\"productCode\":\"tea\",\"shipsAt\":null,\"product_code\":\"tea\"}", Line.class)
                        .productCode())
                .isEqualTo("tea");
    }

    @Test
    void camel_case_writes_what_the_default_writes() {
        assertThat(format(MemberNames.CAMEL_CASE).encodeData(ORDER)).isEqualTo(USUAL.encodeData(ORDER));
    }

    @ParameterizedTest
    @EnumSource
    void both_spellings_read_back_equal(MemberNames names) {
        for (var writer : List.of(USUAL, SNAKE))
            assertThat(format(names).decodeData(writer.encodeData(ORDER), OrderPlaced.class))
                    .isEqualTo(ORDER);
    }

    @Test
    void a_declared_alias_stays() {
        var older = USUAL.encodeData(ORDER).replace("giftNote", "remark");

        assertThat(SNAKE.decodeData(older, OrderPlaced.class)).isEqualTo(ORDER);
    }

    @Test
    void the_later_of_two_spellings_wins() {
        assertThat(SNAKE.decodeData(
                        "{\"lastDigits\":\"1\",\"paymentKind\":\"creditCard\",\"last_digits\":\"2\"}", Card.class))
                .isEqualTo(new Card("2"));
    }

    record Crossed(
            @JsonProperty("user_id") String legacy,
            @Nullable String userId) {}

    @Test
    void an_alias_never_takes_the_member_of_another_component() {
        var crossed = new Crossed("old", "new");

        assertThat(format(MemberNames.CAMEL_CASE).decodeData(USUAL.encodeData(crossed), Crossed.class))
                .isEqualTo(crossed);
    }

    static final class Contact {
        public @Nullable String phoneNumber;
        private @Nullable String zipCode;

        public @Nullable String getZipCode() {
            return zipCode;
        }

        public void setZipCode(@Nullable String zipCode) {
            this.zipCode = zipCode;
        }
    }

    record Customer(Contact homeContact) {}

    @Test
    void fields_and_setters_of_a_class_read_both_spellings() {
        var read = SNAKE.decodeData("{\"homeContact\":{\"phoneNumber\":\"1\",\"zipCode\":\"2\"}}", Customer.class);

        assertThat(SNAKE.encodeData(read)).isEqualTo("{\"home_contact\":{\"phone_number\":\"1\",\"zip_code\":\"2\"}}");
    }

    @Test
    void an_upcaster_sees_the_data_as_it_was_written_and_may_add_either_spelling() {
        var type = MessageTypes.of(OrderPlaced.class).typeOf(OrderPlaced.class);
        var format = SNAKE.upcasting(
                List.of(Upcaster.to("order.placed", "1.1.0", data -> data.put("gift_note", data.remove("oldNote")))));
        var older = USUAL.encodeData(ORDER).replace("giftNote", "oldNote");

        assertThat(format.decodeData(older, type, "urn:tidings:schema:order.placed:1.0.0"))
                .isEqualTo(ORDER);
    }

    record Loose(List<Object> anyValues) {}

    @Test
    void refusals_name_the_members_as_they_are_written() {
        assertThatThrownBy(() -> SNAKE.decodeData("{}", OrderPlaced.class))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("$.order_id is null or missing");
        assertThatThrownBy(() -> SNAKE.encodeData(new Loose(List.of(Instant.EPOCH))))
                .hasMessageContaining("$.any_values[0] has the type Instant");
    }

    @Test
    void the_timeout_of_a_saga_keeps_its_names() throws Exception {
        var timeout = Class.forName("dev.tidings.internal.saga.SagaTimeout").asSubclass(Record.class);
        var usual = "{\"wholeSaga\":true,\"ranOutAt\":\"2026-01-02T03:04:05Z\"}";
        var ofOwnMapper = "{\"whole_saga\":true,\"ran_out_at\":\"2026-01-02T03:04:05Z\"}";

        for (var stored : List.of(usual, ofOwnMapper))
            assertThat(SNAKE.encodeData(SNAKE.decodeData(stored, timeout))).isEqualTo(usual);
    }

    /** Rebuilds the mapper, as an application with modules does. */
    private static MessageFormat format(MemberNames names) {
        return CloudEventsJson.with(names.mapper().rebuild().build(), Limits.DEFAULT);
    }
}
