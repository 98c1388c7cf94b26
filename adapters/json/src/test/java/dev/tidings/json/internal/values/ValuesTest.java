package dev.tidings.json.internal.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.Limits;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.json.Kinds;
import dev.tidings.json.Route;
import dev.tidings.spi.MessageFormat;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** A value is read back equal, or is refused before it is stored. */
class ValuesTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format().upcasting(Route.UPCASTERS);
    private static final ZonedDateTime BERLIN = ZonedDateTime.parse("2026-10-25T02:30:00+01:00[Europe/Berlin]");

    private static void returnsEqual(Route route, Record data) {
        assertThat(route.carry(FORMAT, data)).isEqualTo(data);
    }

    private static void isRefused(Route route, Record data, String... told) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> route.write(FORMAT, data))
                .withMessageContainingAll(told);
    }

    record Sku(String code) {}

    @EventType(Route.TYPE)
    record Basket(Map<Sku, Integer> counts) {}

    record CustomerId(UUID value) {}

    @EventType(Route.TYPE)
    record Visits(Map<CustomerId, Integer> counts) {}

    @ParameterizedTest
    @EnumSource
    void a_record_with_one_component_is_a_key(Route route) {
        returnsEqual(route, new Basket(Map.of(new Sku("a"), 1, new Sku("Sku[code=a]"), 2)));
        returnsEqual(route, new Visits(Map.of(new CustomerId(new UUID(1, 2)), 1)));
    }

    @Test
    void the_name_of_such_a_key_is_its_component() {
        assertThat(FORMAT.encodeData(new Basket(Map.of(new Sku("a"), 1)))).isEqualTo("{\"counts\":{\"a\":1}}");
    }

    @Test
    void a_key_that_an_earlier_release_has_stored_is_read_as_it_was_meant() {
        assertThat(FORMAT.decodeData("{\"counts\":{\"Sku[code=a]\":1}}", Basket.class))
                .isEqualTo(new Basket(Map.of(new Sku("a"), 1)));
    }

    record Seat(int row, int number) {
        @JsonCreator
        static Seat of(String text) {
            return new Seat(text.charAt(0) - 'A', Integer.parseInt(text.substring(1)));
        }

        @JsonValue
        String text() {
            return Character.toString('A' + row) + number;
        }
    }

    @EventType(Route.TYPE)
    record Booking(Map<Seat, String> names) {}

    @ParameterizedTest
    @EnumSource
    void a_key_with_its_own_text_keeps_it(Route route) {
        var booking = new Booking(Map.of(new Seat(1, 7), "Ada"));

        assertThat(new String(route.write(FORMAT, booking), UTF_8)).contains("{\"B7\":\"Ada\"}");
        returnsEqual(route, booking);
    }

    record Point(int x, int y) {}

    @EventType(Route.TYPE)
    record Board(Map<Point, String> pieces) {}

    @ParameterizedTest
    @EnumSource
    void a_key_without_a_text_is_refused(Route route) {
        assertThatThrownBy(() -> route.write(FORMAT, new Board(Map.of(new Point(1, 2), "king"))))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("$.pieces", "Point", "@JsonValue");
    }

    @EventType(Route.TYPE)
    record Meeting(ZonedDateTime at, List<ZonedDateTime> local, String note) {}

    @ParameterizedTest
    @EnumSource
    void a_time_keeps_its_zone(Route route) {
        var paris = BERLIN.withZoneSameInstant(ZoneId.of("Europe/Paris"));

        returnsEqual(route, new Meeting(BERLIN, List.of(paris, BERLIN.withFixedOffsetZone()), BERLIN.toString()));
    }

    @EventType(Route.TYPE)
    record MeetingElsewhere(OffsetDateTime at, List<Instant> local) {}

    @Test
    void a_time_with_a_zone_stays_rfc_3339_for_other_readers() {
        var body = Route.MESSAGE.write(FORMAT, new Meeting(BERLIN, List.of(BERLIN), ""));

        assertThat(new String(body, UTF_8)).endsWith("""
            "data":{"at":"2026-10-25T02:30:00+01:00","local":["2026-10-25T02:30:00+01:00"],"note":"",\
            "tidings:zones":{"/at":"Europe/Berlin","/local/0":"Europe/Berlin"}}}""");
        assertThat(Route.MESSAGE.read(FORMAT, body, MeetingElsewhere.class))
                .isEqualTo(new MeetingElsewhere(BERLIN.toOffsetDateTime(), List.of(BERLIN.toInstant())));
    }

    @Test
    void a_time_without_a_known_zone_keeps_its_offset() {
        for (var zones : List.of("{}", "{\"/at\":\"Mars/Olympus\"}", "{\"/at\":{\"a\":1}}", "[\"/at\"]", "null")) {
            var text =
                    "{\"tidings:zones\":" + zones + ",\"at\":\"2026-10-25T02:30:00+01:00\",\"local\":[],\"note\":\"\"}";

            assertThat(FORMAT.decodeData(text, Meeting.class).at()).isEqualTo(BERLIN.withFixedOffsetZone());
        }
    }

    @EventType(Route.TYPE)
    record Texts(Map<String, String> byName) {}

    @Test
    void a_key_that_is_too_long_for_a_reader_is_not_stored() {
        var texts = new Texts(Map.of("k".repeat(60_000), ""));

        isRefused(Route.STORED, texts, "$.byName", "50000");
        returnsEqual(Route.MESSAGE, texts);
    }

    @ParameterizedTest
    @EnumSource(names = {"STORED", "UPCAST"})
    void a_long_key_that_an_earlier_release_has_stored_is_read(Route route) {
        var key = "k".repeat(60_000);
        var stored = ("{\"byName\":{\"" + key + "\":\"\"}}").getBytes(UTF_8);

        assertThat(route.read(FORMAT, stored, Texts.class)).isEqualTo(new Texts(Map.of(key, "")));
    }

    @EventType(Route.TYPE)
    record Chain(@Nullable Chain next) {
        static Chain of(int length) {
            return new Chain(length == 1 ? null : of(length - 1));
        }
    }

    @Test
    void a_deep_event_stays_readable_when_it_gets_an_upcaster() {
        returnsEqual(Route.UPCAST, Chain.of(100));
        isRefused(Route.STORED, Chain.of(501), "too deep", "500");
    }

    @EventType(Route.TYPE)
    record Counted(BigInteger count) {}

    @ParameterizedTest
    @EnumSource
    void a_number_that_is_too_long_for_a_reader_is_refused(Route route) {
        returnsEqual(route, new Counted(BigInteger.TEN.pow(999).negate()));
        isRefused(route, new Counted(BigInteger.TEN.pow(1000)), ".count", "1000 digits");
    }

    @ParameterizedTest
    @EnumSource
    void half_of_an_emoji_is_kept(Route route) {
        returnsEqual(route, new Texts(Map.of("cut", "🐦".substring(0, 1) + "...")));
    }

    @ParameterizedTest
    @EnumSource
    void half_of_an_emoji_in_a_key_is_refused(Route route) {
        isRefused(route, new Texts(Map.of("🐦".substring(1), "")), ".byName", "unpaired surrogate");
        isRefused(
                route,
                new Labelled(Map.of(new Kinds.Label("🐦".substring(1)), BERLIN)),
                ".times",
                "unpaired surrogate");
    }

    @EventType(Route.TYPE)
    record Labelled(Map<Kinds.Label, ZonedDateTime> times) {}

    @EventType(Route.TYPE)
    record Weighed(double grams, float change, BigDecimal price, Map<String, ?> extras) {}

    @Test
    void an_upcaster_leaves_fractions_as_they_are() {
        returnsEqual(Route.UPCAST, new Weighed(-0.0, -0.0f, new BigDecimal("1.10"), Map.of("a", 0.1, "b", 12345678.0)));
    }

    @EventType(Route.TYPE)
    record Loose(Map<String, ?> extras) {}

    @ParameterizedTest
    @EnumSource
    void a_value_without_a_declared_type_is_refused_if_it_would_change(Route route) {
        assertThat(route.write(FORMAT, new Loose(Map.of("a", "text", "b", 1, "c", List.of(true)))))
                .isNotEmpty();
        isRefused(route, new Loose(Map.of("a", 1L)), ".extras.*", "Long", "Integer", "Declare");
    }

    @EventType(Route.TYPE)
    record Nested(List<List<String>> rows, Optional<Optional<String>> twice, Optional<String> once) {}

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings({"NullAway", "NullOptional"}) // as an application without a null checker may do
    void a_null_that_would_not_return_is_refused(Route route) {
        var none = Optional.<String>empty();
        var full = Optional.of(Optional.of("a"));

        isRefused(route, new Nested(List.of(Collections.singletonList(null)), full, none), ".rows[0]");
        isRefused(route, new Nested(List.of(), full, null), ".once", "Optional.empty()");
        isRefused(route, new Texts(Collections.singletonMap(null, "a")), ".byName", "null as a key");
    }

    @EventType(Route.TYPE)
    record Prefixed(String code) {
        Prefixed {
            code = "SKU-" + code;
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_constructor_that_changes_its_value_again_is_refused(Route route) {
        isRefused(route, new Prefixed("a"), ".code", "constructor");
    }

    @Test
    void a_required_value_that_the_mapper_leaves_out_is_refused() {
        var format = formatOf(JsonMapper.builder()
                .changeDefaultPropertyInclusion(all -> all.withValueInclusion(JsonInclude.Include.NON_EMPTY)));
        Route.STORED.write(format, new Texts(Map.of("a", "b")));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Route.STORED.write(format, new Texts(Map.of())))
                .withMessageContaining("$.byName");
    }

    @SuppressWarnings("ArrayRecordComponent") // a state may have arrays
    record State(int[] counts, Collection<String> names, SortedSet<String> ranks, StringBuilder log) {}

    @Test
    void values_without_equals_are_compared_by_their_content() {
        var ranks = new TreeSet<>(Set.of("a", "b"));
        var reversed = new TreeSet<String>(Comparator.reverseOrder());
        reversed.addAll(ranks);

        assertThat(FORMAT.encodeData(new State(new int[] {1}, Set.of("a"), ranks, new StringBuilder("x"))))
                .isNotEmpty();
        isRefused(Route.STORED, new State(new int[0], List.of(), reversed, new StringBuilder()), "$.ranks", "order");
    }

    sealed interface Shape permits Circle {}

    record Circle(int radius) implements Shape {}

    @EventType(Route.TYPE)
    record Drawing(Shape shape) {}

    @Test
    void a_type_that_only_other_programs_can_read_is_published_but_not_stored() {
        var drawing = new Drawing(new Circle(1));

        assertThat(Route.MESSAGE.write(FORMAT, drawing)).isNotEmpty();
        assertThatThrownBy(() -> FORMAT.encodeData(drawing))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("shape", "@JsonTypeInfo");
    }

    @EventType(Route.TYPE)
    record Shortened(
            @JsonFormat(pattern = "yyyy-MM-dd HH:mm") LocalDateTime at,
            @JsonIgnore @Nullable String secret) {}

    @EventType(Route.TYPE)
    record Numbered(Long number) {}

    @Test
    void a_form_that_the_application_has_chosen_may_lose_something() {
        var at = LocalDateTime.parse("2026-01-02T03:04:05");
        var numbersAsText = formatOf(JsonMapper.builder()
                .addModule(new SimpleModule().addSerializer(Long.class, ToStringSerializer.instance)));

        assertThat(Route.STORED.carry(FORMAT, new Shortened(at, "x"))).isEqualTo(new Shortened(at.withSecond(0), null));
        assertThat(Route.MESSAGE.write(numbersAsText, new Numbered(1L))).isNotEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> numbersAsText.encodeData(new Numbered(1L)));
    }

    @Test
    void a_mapper_with_a_time_zone_keeps_the_instant() {
        var format = formatOf(JsonMapper.builder().defaultTimeZone(TimeZone.getTimeZone("UTC")));
        var meeting = new MeetingElsewhere(BERLIN.toOffsetDateTime(), List.of());

        assertThat(((MeetingElsewhere) Route.MESSAGE.carry(format, meeting)).at())
                .isAtSameInstantAs(meeting.at());
    }

    @EventType(Route.TYPE)
    record Grouped(Collection<String> names, Set<@Nullable DayOfWeek> days, Map<String, ?> extras) {}

    @ParameterizedTest
    @EnumSource
    void a_set_may_return_as_a_list_only_if_it_is_declared_as_a_collection(Route route) {
        assertThat(route.carry(FORMAT, new Grouped(Set.of("a"), Set.of(), Map.of())))
                .isEqualTo(new Grouped(List.of("a"), Set.of(), Map.of()));
        isRefused(route, new Grouped(List.of(), Set.of(), Map.of("a", Set.of())), ".extras.*", "Set", "List");
        isRefused(route, new Grouped(List.of(), Collections.singleton(null), Map.of()), ".days");
    }

    record Loaded(Date at) {}

    @Test
    @SuppressWarnings("JavaUtilDate") // JDBC returns such values
    void a_date_in_a_state_may_be_a_timestamp() {
        var stored = FORMAT.encodeData(new Loaded(Timestamp.from(Instant.ofEpochMilli(1_234))));

        assertThat(FORMAT.decodeData(stored, Loaded.class).at().toInstant()).isEqualTo(Instant.ofEpochMilli(1_234));
    }

    record Routed(Map<Shape, ZonedDateTime> times) {}

    @Test
    void an_abstract_key_is_not_stored() {
        assertThatThrownBy(() -> FORMAT.encodeData(new Routed(Map.of(new Circle(1), BERLIN))))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("Shape");
    }

    private static MessageFormat formatOf(JsonMapper.Builder mapper) {
        return CloudEventsJson.with(mapper.build(), Limits.DEFAULT);
    }
}
