package dev.tidings.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tidings.json.internal.values.Zones;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A generator of Java types, each with a generator of its values. Public, because generated records use its types. */
public final class Kinds {

    public record Sku(String code) {}

    public record CustomerId(UUID value) {}

    public record Point(int x, int y) {}

    public record Label(String text) {
        @Override
        public String toString() {
            return "label " + text;
        }
    }

    public record Box<T>(T content) {}

    public enum Size {
        SMALL,
        LARGE {
            @Override
            public String toString() {
                return "large";
            }
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({@JsonSubTypes.Type(value = Pickup.class, name = "pickup")})
    public sealed interface Delivery permits Pickup, Forgotten {}

    public record Pickup(ZonedDateTime at) implements Delivery {}

    public record Forgotten() implements Delivery {}

    public sealed interface Shape permits Circle {}

    public record Circle(int radius) implements Shape {}

    /** @param source the type as in a declaration */
    record Kind(String source, Function<Draw, Object> values) {}

    /** The making of one record. */
    static final class Draw {

        final Random random;

        /** Whether the record has a type or a value that the guide does not promise to support. */
        boolean mayBeRefused;

        Draw(Random random) {
            this.random = random;
        }

        @SafeVarargs
        final <T> T oneOf(T... choices) {
            return choices[random.nextInt(choices.length)];
        }

        <T> T odd(T value) {
            mayBeRefused = true;
            return value;
        }

        /** Returns mostly the usual value. */
        <T> T orOdd(T usual, Supplier<T> other) {
            return random.nextInt(12) == 0 ? odd(other.get()) : usual;
        }

        @Nullable
        Object orNull(Object usual) {
            if (random.nextInt(40) != 0) return usual;
            mayBeRefused = true;
            return null;
        }
    }

    private static final List<String> ZONES =
            ZoneId.getAvailableZoneIds().stream().sorted().toList();

    private static final Kind TEXT = kind(String.class, Kinds::text);
    private static final Kind WHOLE =
            kind(Long.class, draw -> draw.oneOf(0L, 1L, Long.MIN_VALUE, Long.MAX_VALUE, draw.random.nextLong()));
    private static final Kind SKU = kind(Sku.class, draw -> new Sku(key(draw)));

    private static final List<Kind> SCALARS = List.of(
            TEXT,
            WHOLE,
            SKU,
            kind(Boolean.class, draw -> draw.random.nextBoolean()),
            kind(Byte.class, draw -> (byte) draw.random.nextInt()),
            kind(Short.class, draw -> (short) draw.random.nextInt()),
            kind(Integer.class, draw -> draw.oneOf(0, Integer.MIN_VALUE, draw.random.nextInt())),
            kind(Character.class, draw -> draw.oneOf('a', ' ', '\0', '"', 'ü', (char) draw.random.nextInt())),
            kind(Double.class, Kinds::fraction),
            kind(Float.class, Kinds::shortFraction),
            kind(BigDecimal.class, Kinds::decimal),
            kind(BigInteger.class, Kinds::digits),
            kind(UUID.class, Kinds::uuid),
            kind(URI.class, draw -> URI.create(draw.orOdd(draw.oneOf("urn:a", "/ü?b=%20#c", "a"), () -> ""))),
            kind(Currency.class, draw -> Currency.getInstance(draw.oneOf("EUR", "JPY", "XXX"))),
            kind(Locale.class, Kinds::locale),
            kind(Size.class, draw -> draw.oneOf(Size.values())),
            kind(DayOfWeek.class, draw -> draw.oneOf(DayOfWeek.values())),
            kind(Month.class, draw -> draw.oneOf(Month.values())),
            kind(Instant.class, draw -> draw.oneOf(instant(draw), instant(draw), Instant.MIN, Instant.MAX)),
            kind(LocalDate.class, draw -> local(draw).toLocalDate()),
            kind(LocalTime.class, draw -> local(draw).toLocalTime()),
            kind(LocalDateTime.class, Kinds::local),
            kind(OffsetDateTime.class, draw -> local(draw).atOffset(offset(draw))),
            kind(OffsetTime.class, draw -> local(draw).toLocalTime().atOffset(offset(draw))),
            kind(ZonedDateTime.class, Kinds::zoned),
            kind(ZoneId.class, Kinds::zone),
            kind(Year.class, draw -> Year.from(local(draw))),
            kind(YearMonth.class, draw -> YearMonth.from(draw.orOdd(zoned(draw).withYear(2026), () -> zoned(draw)))),
            kind(MonthDay.class, draw -> MonthDay.from(local(draw))),
            kind(Duration.class, Kinds::duration),
            kind(Period.class, draw -> Period.of(draw.random.nextInt(3), -draw.random.nextInt(14), 1)),
            kind(Point.class, draw -> new Point(1, draw.random.nextInt())),
            kind(CustomerId.class, draw -> new CustomerId(uuid(draw))),
            kind(Label.class, draw -> new Label(text(draw))),
            kind(Delivery.class, draw -> draw.<Delivery>orOdd(new Pickup(zoned(draw)), Forgotten::new)));

    private static final List<Kind> KEYS = List.of(
            kind(String.class, Kinds::key),
            WHOLE,
            SKU,
            kind(UUID.class, Kinds::uuid),
            kind(CustomerId.class, draw -> new CustomerId(uuid(draw))),
            kind(Size.class, draw -> draw.oneOf(Size.values())),
            kind(Instant.class, Kinds::instant),
            kind(LocalDate.class, draw -> local(draw).toLocalDate()));

    private Kinds() {}

    private static Kind kind(Class<?> type, Function<Draw, Object> values) {
        return new Kind(String.valueOf(type.getCanonicalName()), values);
    }

    private static <T> T oneOf(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    private static Kind odd(Kind kind) {
        return new Kind(kind.source(), draw -> draw.odd(kind.values().apply(draw)));
    }

    /** Returns the type of a component. */
    static Kind component(Random random) {
        return random.nextInt(8) == 0 ? optional(random, 2) : any(random, 3);
    }

    private static Kind any(Random random, int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(24)) {
            case 1, 2, 3 -> collection("List", any(random, depth - 1), ArrayList::new);
            case 4, 5 -> collection("Set", any(random, depth - 1), HashSet::new);
            case 6, 7, 8, 9 -> map(oneOf(KEYS, random), any(random, depth - 1));
            case 10 -> map(odd(any(random, 1)), any(random, depth - 1));
            case 11 -> odd(optional(random, depth - 1));
            case 12 -> box(any(random, depth - 1));
            case 13 -> map(oneOf(KEYS, random), untyped(any(random, depth - 1)));
            case 14 -> random.nextInt(4) == 0 ? odd(kind(Shape.class, draw -> new Circle(1))) : TEXT;
            default -> oneOf(SCALARS, random);
        };
    }

    private static Kind optional(Random random, int depth) {
        var content = any(random, depth);
        return switch (random.nextInt(6)) {
            case 0 -> kind(OptionalInt.class, draw -> draw.oneOf(OptionalInt.empty(), OptionalInt.of(1)));
            case 1 -> kind(OptionalLong.class, draw -> draw.oneOf(OptionalLong.empty(), OptionalLong.of(1)));
            case 2 ->
                kind(
                        OptionalDouble.class,
                        draw -> draw.oneOf(OptionalDouble.empty(), OptionalDouble.of(fraction(draw))));
            default ->
                new Kind(
                        "java.util.Optional<" + content.source() + ">",
                        draw -> Optional.of(content.values().apply(draw)).filter(value -> draw.random.nextInt(4) != 0));
        };
    }

    private static Kind collection(String name, Kind element, Supplier<Collection<@Nullable Object>> empty) {
        return new Kind("java.util." + name + "<" + element.source() + ">", draw -> {
            var all = empty.get();
            for (int i = draw.random.nextInt(4); i > 0; i--)
                all.add(draw.orNull(element.values().apply(draw)));
            return all;
        });
    }

    private static Kind map(Kind key, Kind value) {
        return new Kind("java.util.Map<" + key.source() + ", " + value.source() + ">", draw -> {
            var unused = key.values().apply(draw); // an unfit type of keys is refused in an empty map too
            Map<@Nullable Object, @Nullable Object> all = new HashMap<>();
            for (int i = draw.random.nextInt(4); i > 0; i--)
                all.put(
                        draw.orNull(key.values().apply(draw)),
                        draw.orNull(value.values().apply(draw)));
            return all;
        });
    }

    private static Kind box(Kind content) {
        return new Kind(
                Box.class.getCanonicalName() + "<" + content.source() + ">",
                draw -> new Box<>(content.values().apply(draw)));
    }

    private static Kind untyped(Kind actual) {
        return odd(new Kind("?", actual.values()));
    }

    private static String text(Draw draw) {
        var text = new StringBuilder();
        for (int i = draw.random.nextInt(4); i > 0; i--)
            text.append(
                    draw.oneOf("a", " ", "\0", "\n", "\"", "\\", "/", "~", "ü", "🐦", "\uD83D", "\uDC26", "null", "1"));
        return text.toString();
    }

    private static String key(Draw draw) {
        var text = draw.oneOf(text(draw), "Sku[code=" + text(draw) + "]", Zones.MEMBER);
        if (!UTF_8.newEncoder().canEncode(text)) draw.mayBeRefused = true;
        return draw.random.nextInt(100) == 0 ? draw.odd("k".repeat(60_000)) : text;
    }

    private static double fraction(Draw draw) {
        var any = Double.longBitsToDouble(draw.random.nextLong());
        var usual =
                draw.oneOf(0.1, 0.0, -0.0, 1e10, Double.MIN_VALUE, Double.MAX_VALUE, Double.isFinite(any) ? any : 1);
        return draw.orOdd(usual, () -> draw.oneOf(Double.NaN, Double.NEGATIVE_INFINITY));
    }

    private static float shortFraction(Draw draw) {
        var any = Float.intBitsToFloat(draw.random.nextInt());
        var usual = draw.oneOf(0.1f, -0.0f, Float.MIN_VALUE, Float.MAX_VALUE, Float.isFinite(any) ? any : 1);
        return draw.orOdd(usual, () -> Float.NaN);
    }

    private static BigInteger digits(Draw draw) {
        var usual = new BigInteger(draw.oneOf(0, 4, 63, 200), draw.random);
        var digits = draw.orOdd(usual, () -> BigInteger.TEN.pow(990 + draw.random.nextInt(15)));
        return draw.random.nextBoolean() ? digits : digits.negate();
    }

    private static BigDecimal decimal(Draw draw) {
        return new BigDecimal(digits(draw), draw.orOdd(draw.oneOf(0, 2, 20, -3), () -> draw.oneOf(999, -200_000)));
    }

    private static UUID uuid(Draw draw) {
        return new UUID(draw.random.nextLong(), draw.random.nextLong());
    }

    private static Locale locale(Draw draw) {
        var usual = draw.oneOf(Locale.GERMANY, Locale.ENGLISH, Locale.forLanguageTag("zh-Hant-TW"));
        return draw.orOdd(usual, () -> draw.oneOf(Locale.ROOT, Locale.forLanguageTag("th-TH-u-nu-thai")));
    }

    private static Instant instant(Draw draw) {
        long seconds = draw.oneOf(2_000_000_000L, 400_000_000_000L);
        return Instant.ofEpochSecond(
                draw.random.nextLong(-seconds, seconds),
                draw.oneOf(0, 120_000_000, draw.random.nextInt(1_000_000_000)));
    }

    private static LocalDateTime local(Draw draw) {
        var usual = LocalDateTime.ofInstant(instant(draw), ZoneOffset.UTC);
        return draw.oneOf(usual, usual, usual.withSecond(0).withNano(0), LocalDateTime.MIN, LocalDateTime.MAX);
    }

    private static ZoneOffset offset(Draw draw) {
        return draw.oneOf(
                ZoneOffset.UTC, ZoneOffset.MAX, ZoneOffset.ofTotalSeconds(draw.random.nextInt(-64_800, 64_800)));
    }

    private static ZoneId zone(Draw draw) {
        return draw.oneOf(
                offset(draw), ZoneId.of("Europe/Berlin"), ZoneId.of("UTC"), ZoneId.of(oneOf(ZONES, draw.random)));
    }

    /** In Berlin, the hour of the fixed instant occurs twice. */
    private static ZonedDateTime zoned(Draw draw) {
        return draw.oneOf(instant(draw), Instant.parse("2026-10-25T01:30:00Z")).atZone(zone(draw));
    }

    private static Duration duration(Draw draw) {
        long seconds = draw.oneOf(0L, -1L, 90L, Long.MAX_VALUE, draw.random.nextLong());
        return Duration.ofSeconds(seconds, draw.oneOf(0, 1, 999_999_999));
    }
}
