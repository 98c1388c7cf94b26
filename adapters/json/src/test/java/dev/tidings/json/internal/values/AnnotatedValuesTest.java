package dev.tidings.json.internal.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonFormat.Shape;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.tidings.EventType;
import dev.tidings.Limits;
import dev.tidings.Personal;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.json.Route;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.PersonalCipher;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.ext.javatime.ser.ZonedDateTimeSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Zones, long numbers and marked texts work together with Jackson's annotations and with personal data. */
class AnnotatedValuesTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format().upcasting(Route.UPCASTERS);
    private static final ZonedDateTime BERLIN = ZonedDateTime.parse("2026-10-25T02:30:00+01:00[Europe/Berlin]");

    private final MessageFormat keyed = FORMAT.encrypting(new Remembering());

    private static String written(Route route, Record data) {
        return new String(route.write(FORMAT, data), UTF_8);
    }

    record Priced(
            @JsonFormat(shape = Shape.STRING) BigDecimal price,
            @JsonFormat(shape = Shape.STRING) BigInteger count) {}

    @Test
    void a_number_may_be_published_as_a_text() {
        assertThat(written(Route.MESSAGE, new Priced(new BigDecimal("1.10"), BigInteger.TWO)))
                .endsWith("{\"price\":\"1.10\",\"count\":\"2\"}}");
    }

    record Dated(
            @JsonFormat(pattern = "dd.MM.yyyy") LocalDate due,
            @JsonFormat(pattern = "yyyyMMdd") List<LocalDate> holidays) {}

    @Test
    void a_date_whose_pattern_looks_like_a_number_reads_back() {
        var dated = new Dated(LocalDate.of(2026, 12, 24), List.of(LocalDate.of(2026, 12, 25)));

        assertThat(FORMAT.decodeData(FORMAT.encodeData(dated), Dated.class)).isEqualTo(dated);
    }

    record Price(BigDecimal price) {}

    @Test
    void a_mapper_may_publish_all_decimals_as_texts() {
        var mapper = JsonMapper.builder()
                .withConfigOverride(BigDecimal.class, all -> all.setFormat(JsonFormat.Value.forShape(Shape.STRING)))
                .build();

        var body = Route.MESSAGE.write(CloudEventsJson.with(mapper, Limits.DEFAULT), new Price(BigDecimal.TEN));

        assertThat(new String(body, UTF_8)).endsWith("{\"price\":\"10\"}}");
    }

    record Amount(@JsonValue BigDecimal value) {
        @JsonCreator
        Amount {}
    }

    @EventType(Route.TYPE)
    record Formatted(
            @JsonFormat(shape = Shape.STRING) ZonedDateTime at,

            @JsonFormat(shape = Shape.STRING, pattern = "yyyy-MM-dd HH:mm XXX VV")
            ZonedDateTime until,

            @JsonFormat(with = JsonFormat.Feature.WRITE_DATES_WITH_ZONE_ID)
            ZonedDateTime since,

            @JsonFormat(shape = Shape.STRING) List<ZonedDateTime> others,
            @JsonFormat(shape = Shape.NUMBER) BigDecimal price,
            @JsonIgnoreProperties("unit") Amount amount) {}

    @ParameterizedTest
    @EnumSource
    void a_time_or_a_number_may_have_a_format(Route route) {
        var data = new Formatted(BERLIN, BERLIN, BERLIN, List.of(BERLIN), BigDecimal.TEN, new Amount(BigDecimal.ONE));

        assertThat(route.carry(FORMAT, data)).isEqualTo(data);
    }

    @EventType(Route.TYPE)
    record Open(
            ZonedDateTime at, @JsonAnyGetter @JsonAnySetter Map<String, String> rest) {}

    @EventType(Route.TYPE)
    record OpenElsewhere(Instant at, @JsonAnySetter Map<String, String> rest) {}

    @ParameterizedTest
    @EnumSource
    void a_record_that_collects_unknown_members_does_not_get_the_zones(Route route) {
        var open = new Open(BERLIN, Map.of("room", "7"));

        assertThat(route.carry(FORMAT, open)).isEqualTo(open);
        assertThat(route.read(FORMAT, route.write(FORMAT, open), OpenElsewhere.class))
                .isEqualTo(new OpenElsewhere(BERLIN.toInstant(), open.rest()));
    }

    @EventType(Route.TYPE)
    @JsonTypeName("met")
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
    record InObject(ZonedDateTime at) {}

    @EventType(Route.TYPE)
    @JsonTypeName("met")
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_ARRAY)
    record InArray(ZonedDateTime at) {}

    @ParameterizedTest
    @EnumSource
    void a_wrapper_with_the_type_has_no_room_for_zones_so_they_are_in_the_record(Route route) {
        assertThat(written(route, new InObject(BERLIN))).contains("""
            {"met":{"at":"2026-10-25T02:30:00+01:00","tidings:zones":{"/met/at":"Europe/Berlin"}}}""");
        assertThat(route.carry(FORMAT, new InObject(BERLIN))).isEqualTo(new InObject(BERLIN));
    }

    @ParameterizedTest
    @EnumSource(names = {"MESSAGE", "STORED"})
    void a_record_in_an_array_with_its_type_keeps_its_zones(Route route) {
        assertThat(route.carry(FORMAT, new InArray(BERLIN))).isEqualTo(new InArray(BERLIN));
    }

    record Note(@JsonValue String text) {
        @JsonCreator
        Note {}
    }

    @EventType(Route.TYPE)
    record Notes(List<Note> notes) {}

    @ParameterizedTest
    @EnumSource
    void a_type_that_is_written_as_its_text_may_begin_with_the_personal_mark(Route route) {
        var notes = new Notes(List.of(new Note("tidings:personal:Alice"), new Note("tidings:personal:~")));

        assertThat(route.carry(FORMAT, notes)).isEqualTo(notes);
    }

    record Born(String id, @Personal(of = "id") @Nullable ZonedDateTime at) {}

    record BornWithOffset(
            String id, @Personal(of = "id") @Nullable OffsetDateTime at) {}

    record BornAtInstant(
            String id, @Personal(of = "id") @Nullable Instant at) {}

    @Test
    void a_personal_time_with_a_zone_is_read_by_each_type_with_the_same_contract() {
        var stored = keyed.encodeData(new Born("1", BERLIN));

        assertThat(keyed.decodeData(stored, Born.class).at()).isEqualTo(BERLIN);
        assertThat(keyed.decodeData(stored, BornWithOffset.class).at()).isEqualTo(BERLIN.toOffsetDateTime());
        assertThat(keyed.decodeData(stored, BornAtInstant.class).at()).isEqualTo(BERLIN.toInstant());
    }

    /** Has no {@code handledType}, as most deserializers of applications. */
    private static <T> ValueDeserializer<T> reading(Function<String, T> parse) {
        return new ValueDeserializer<>() {
            @Override
            public T deserialize(JsonParser parser, DeserializationContext context) {
                return parse.apply(parser.getString());
            }
        };
    }

    private static MessageFormat formatWith(SimpleModule module) {
        return CloudEventsJson.with(JsonMapper.builder().addModule(module).build(), Limits.DEFAULT);
    }

    record Due(LocalDateTime at) {}

    @Test
    void a_deserializer_of_the_application_may_read_only_its_own_form_of_a_time() {
        var form = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);
        var format = formatWith(new SimpleModule()
                .addDeserializer(LocalDateTime.class, reading(text -> LocalDateTime.parse(text, form))));
        var due = new Due(BERLIN.toLocalDateTime());

        assertThat(format.decodeData("{\"at\":\"2026-10-25 02:30\"}", Due.class))
                .isEqualTo(due);
        assertThat(Route.MESSAGE.write(format, due)).isNotEmpty();
    }

    @Test
    void a_personal_time_keeps_the_form_that_the_mapper_reads() {
        var form = DateTimeFormatter.RFC_1123_DATE_TIME;
        var format = formatWith(new SimpleModule()
                        .addSerializer(ZonedDateTime.class, new ZonedDateTimeSerializer(form))
                        .addDeserializer(ZonedDateTime.class, reading(text -> ZonedDateTime.parse(text, form))))
                .encrypting(new Remembering());

        assertThat(Route.STORED.carry(format, new Born("1", BERLIN)))
                .isEqualTo(new Born("1", BERLIN.withFixedOffsetZone()));
    }

    static final class OffsetOnly extends ValueDeserializer<ZonedDateTime> {

        @Override
        public ZonedDateTime deserialize(JsonParser parser, DeserializationContext context) {
            return OffsetDateTime.parse(parser.getString()).toZonedDateTime();
        }
    }

    record Trip(@JsonDeserialize(using = OffsetOnly.class) ZonedDateTime start) {}

    record Travelled(
            String id, @Personal(of = "id") @Nullable Trip trip) {}

    @Test
    void a_personal_time_keeps_the_form_that_its_own_deserializer_reads() {
        assertThat(Route.STORED.carry(keyed, new Travelled("1", new Trip(BERLIN))))
                .isEqualTo(new Travelled("1", new Trip(BERLIN.withFixedOffsetZone())));
    }

    record Earned(String id, @Personal(of = "id") @Nullable BigDecimal salary) {}

    @Test
    void a_personal_value_may_have_a_deserializer_of_the_application() {
        var format = formatWith(new SimpleModule().addDeserializer(BigDecimal.class, reading(BigDecimal::new)));
        var earned = new Earned("1", BigDecimal.TEN);

        assertThat(Route.STORED.carry(format.encrypting(new Remembering()), earned))
                .isEqualTo(earned);
    }

    record Met(ZonedDateTime at) {}

    record Attached(
            @JsonTypeInfo(use = JsonTypeInfo.Id.NAME) @JsonSubTypes(@JsonSubTypes.Type(Met.class))
            Object attachment) {}

    @Test
    void a_component_that_names_its_types_keeps_their_zones() {
        var attached = new Attached(new Met(BERLIN));

        assertThat(Route.STORED.carry(FORMAT, attached)).isEqualTo(attached);
    }

    record Rated(String id, @Personal(of = "id") @Nullable Map<String, List<Double>> byFriend) {}

    @ParameterizedTest
    @EnumSource(names = {"MESSAGE", "STORED"})
    @SuppressWarnings("NullAway") // as an application without a null checker may do
    void a_refusal_does_not_name_the_keys_of_a_personal_map(Route route) {
        for (var unfit : List.of(List.of(Double.NaN), Collections.<@Nullable Double>singletonList(null)))
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> route.write(keyed, new Rated("1", Map.of("ada@example.org", unfit))))
                    .withMessageContaining(".byFriend.*[0]")
                    .withMessageNotContaining("ada@example.org");
    }

    private static final class Remembering implements PersonalCipher {

        private final Map<String, String> values = new HashMap<>();

        @Override
        public String encrypt(String person, String member, String plain) {
            var encrypted = MARK + "AQID" + values.size();
            values.put(encrypted, plain);
            return encrypted;
        }

        @Override
        public @Nullable String decrypt(Set<String> neighbours, String member, String encrypted) {
            return values.get(encrypted);
        }
    }
}
