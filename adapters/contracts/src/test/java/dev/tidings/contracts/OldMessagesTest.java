package dev.tidings.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.Upcaster;
import dev.tidings.fixtures.Checkout;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The check fails until the record and its upcasters read every message of the earlier versions. */
class OldMessagesTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format();
    private static final String TYPE = "account.opened";
    private static final String NEXT = "1.1.0";

    @TempDir
    Path directory;

    enum Plan {
        BASIC,
        TRIAL
    }

    enum PaidPlan {
        BASIC
    }

    record Address(String street) {}

    record ZipAddress(String street, String zip) {}

    record Line(@Nullable String note) {}

    record NotedLine(String note) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Card.class, name = "card"),
        @JsonSubTypes.Type(value = Cash.class, name = "cash")
    })
    sealed interface Payment permits Card, Cash {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = OnlyCard.class, name = "card"))
    sealed interface Cashless permits OnlyCard {}

    record Card() implements Payment {}

    record Cash() implements Payment {}

    record OnlyCard() implements Cashless {}

    @EventType(TYPE)
    record Opened(
            @Subject String id,
            Plan plan,
            Plan renewal,
            long cents,
            List<Line> lines,
            List<@Nullable String> tags,
            Map<Plan, Long> limits,
            Payment payment,
            List<@Nullable Plan> offers,
            @Personal @Nullable Address address) {}

    /** Later versions. Each has only the components that its case needs. */
    static final class Later {

        @EventType(value = TYPE, version = NEXT)
        record Zip(@Subject String id, @Personal @Nullable ZipAddress address) {}

        @EventType(value = TYPE, version = NEXT)
        record Unmarked(@Subject String id, @Nullable Address address) {}

        @EventType(value = TYPE, version = NEXT)
        record Paid(@Subject String id, PaidPlan plan, PaidPlan renewal) {}

        @EventType(value = TYPE, version = NEXT)
        record Narrow(@Subject String id, int cents) {}

        @EventType(value = TYPE, version = NEXT)
        record Noted(@Subject String id, List<NotedLine> lines) {}

        @EventType(value = TYPE, version = NEXT)
        record Tags(@Subject String id, List<String> tags) {}

        @EventType(value = TYPE, version = NEXT)
        record PaidKeys(@Subject String id, Map<PaidPlan, Long> limits) {}

        @EventType(value = TYPE, version = NEXT)
        record NarrowValues(@Subject String id, Map<Plan, Integer> limits) {}

        @EventType(value = TYPE, version = NEXT)
        record OfferSet(@Subject String id, Set<@Nullable Plan> offers) {}

        @EventType(value = TYPE, version = NEXT)
        record CardOnly(@Subject String id, Cashless payment) {}

        @EventType(value = TYPE, version = NEXT)
        record Positive(
                @Subject String id, long cents, @Nullable String note) {

            Positive {
                if (cents <= 0 || cents > 1000) throw new IllegalArgumentException("out of range");
            }
        }

        private Later() {}
    }

    private ContractFolder changedTo(Class<?> later) {
        var contracts = ContractFolder.at(directory);
        contracts.accept(FORMAT, Opened.class);
        contracts.acknowledge(FORMAT, later);
        return contracts;
    }

    private static MessageFormat upcasting(Consumer<Map<String, Object>> change) {
        return FORMAT.upcasting(List.of(Upcaster.to(TYPE, NEXT, change)));
    }

    @SuppressWarnings("unchecked") // names in JSON are texts
    private static void addZip(@Nullable Object address) {
        if (address != null) ((Map<String, Object>) address).put("zip", "");
    }

    static Stream<Arguments> narrowings() {
        return Stream.of(
                Arguments.of(Later.Zip.class, "$.data.address.zip"),
                Arguments.of(Later.Unmarked.class, "$.data.address"),
                Arguments.of(Later.Paid.class, "$.plan = \"TRIAL\""),
                Arguments.of(Later.Narrow.class, "$.cents = " + Long.MAX_VALUE),
                Arguments.of(Later.Noted.class, "$.lines[].note = null"),
                Arguments.of(Later.Tags.class, "$.tags[] = null"),
                Arguments.of(Later.PaidKeys.class, "$.limits has the key \"TRIAL\""),
                Arguments.of(Later.NarrowValues.class, "$.limits.* = " + Long.MAX_VALUE),
                Arguments.of(Later.OfferSet.class, "$.offers[] = null"),
                Arguments.of(Later.CardOnly.class, "$.payment<cash>"));
    }

    @ParameterizedTest
    @MethodSource("narrowings")
    void a_narrower_record_without_an_upcaster_fails(Class<?> later, String place) {
        var contracts = changedTo(later);

        assertThatThrownBy(() -> contracts.verify(FORMAT, later))
                .isInstanceOf(ContractException.class)
                .hasMessageContainingAll(TYPE + " 1.0.0", place, "Add an upcaster");
    }

    @Test
    void the_guide_quotes_the_current_failure() throws IOException {
        var contracts = changedTo(Later.Paid.class);
        var guide = Files.readString(Checkout.file("docs", "reference", "contract-check.md"));

        assertThatThrownBy(() -> contracts.verify(FORMAT, Later.Paid.class))
                .satisfies(failure -> assertThat(guide).contains(failure.getMessage()));
    }

    @Test
    void an_upcaster_must_cover_each_place_of_a_type() {
        var contracts = changedTo(Later.Paid.class);

        assertThatThrownBy(() -> contracts.verify(upcasting(data -> data.put("plan", "BASIC")), Later.Paid.class))
                .hasMessageContaining("$.renewal = \"TRIAL\"")
                .hasMessageNotContaining("$.plan");
        contracts.verify(upcasting(data -> data.putAll(Map.of("plan", "BASIC", "renewal", "BASIC"))), Later.Paid.class);
    }

    @Test
    void an_upcaster_must_cope_with_erased_data() {
        var contracts = changedTo(Later.Zip.class);

        assertThatThrownBy(() -> contracts.verify(upcasting(data -> addZip(data.get("address"))), Later.Zip.class))
                .hasMessageContaining("an upcaster of " + TYPE + " failed");
        contracts.verify(
                upcasting(data -> {
                    if (data.get("address") instanceof Map<?, ?> address) addZip(address);
                }),
                Later.Zip.class);
    }

    @Test
    void a_subscriber_must_read_old_messages_too() {
        var contracts = changedTo(Later.Paid.class);

        assertThatThrownBy(() -> contracts.verifyUse(FORMAT, Later.Paid.class))
                .hasMessageContaining("$.plan = \"TRIAL\"");
    }

    @Test
    void a_person_can_declare_that_no_message_has_a_value() throws IOException {
        var contracts = changedTo(Later.Narrow.class);
        assertThatThrownBy(() -> contracts.verify(FORMAT, Later.Narrow.class)).hasMessageContaining("1.0.0.never");

        Files.write(
                directory.resolve(TYPE).resolve("1.0.0.never"),
                List.of("$.cents = " + Long.MAX_VALUE, "$.cents = " + Long.MIN_VALUE));

        contracts.verify(FORMAT, Later.Narrow.class);
    }

    @Test
    void a_strict_constructor_is_no_difference() {
        changedTo(Later.Positive.class).verify(FORMAT, Later.Positive.class);
    }

    @EventType("ticket.sold")
    record Sold(String seat, @Nullable String buyer) {

        Sold {
            if (seat.equals("text")) throw new IllegalArgumentException("no seat");
        }
    }

    @EventType(value = "ticket.sold", version = NEXT)
    record SoldToId(String seat, @Nullable UUID buyer) {}

    @Test
    void a_written_sample_does_not_hide_a_difference() throws IOException {
        var samples = Files.createDirectories(directory.resolve("ticket.sold/1.0.0.samples"));
        Files.writeString(
                samples.resolve("sample.json"), "{\"seat\":\"A1\",\"buyer\":\"0190a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b\"}");
        var contracts = ContractFolder.at(directory);
        contracts.accept(FORMAT, Sold.class);
        contracts.accept(FORMAT, SoldToId.class);

        assertThatThrownBy(() -> contracts.verify(FORMAT, SoldToId.class)).hasMessageContaining("$.buyer = \"text\"");
    }
}
