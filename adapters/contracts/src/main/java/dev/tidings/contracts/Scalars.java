package dev.tidings.contracts;

import dev.tidings.contracts.Shape.Fraction;
import dev.tidings.contracts.Shape.Text;
import dev.tidings.contracts.Shape.Truth;
import dev.tidings.contracts.Shape.Whole;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The shapes of the JDK's classes. */
final class Scalars {

    private static final Map<Class<?>, Shape> SHAPES = scalars();

    private Scalars() {}

    /** @return null for any other class */
    static @Nullable Shape of(Class<?> type) {
        return SHAPES.get(type);
    }

    private static Map<Class<?>, Shape> scalars() {
        var shapes = new HashMap<Class<?>, Shape>();
        shapes.put(String.class, Text.ANY);
        shapes.put(char.class, new Text("char"));
        shapes.put(Character.class, new Text("char"));
        shapes.put(UUID.class, new Text("uuid"));
        shapes.put(URI.class, new Text("uri-reference"));
        shapes.put(Currency.class, new Text("currency"));
        shapes.put(Locale.class, new Text("locale"));
        for (var time : Set.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class))
            shapes.put(time, new Text("date-time"));
        shapes.put(LocalDate.class, new Text("date"));
        shapes.put(LocalDateTime.class, new Text("local-date-time"));
        shapes.put(LocalTime.class, new Text("local-time"));
        shapes.put(YearMonth.class, new Text("year-month"));
        shapes.put(Duration.class, new Text("duration"));
        shapes.put(Period.class, new Text("period"));
        shapes.put(boolean.class, Truth.BOOLEAN);
        shapes.put(Boolean.class, Truth.BOOLEAN);
        putWholes(shapes);
        shapes.put(float.class, Fraction.FLOAT);
        shapes.put(Float.class, Fraction.FLOAT);
        for (var number : Set.of(double.class, Double.class, OptionalDouble.class)) shapes.put(number, Fraction.DOUBLE);
        shapes.put(BigDecimal.class, Fraction.DECIMAL);
        return Map.copyOf(shapes);
    }

    private static void putWholes(Map<Class<?>, Shape> shapes) {
        shapes.put(byte.class, Whole.INT8);
        shapes.put(Byte.class, Whole.INT8);
        shapes.put(short.class, Whole.INT16);
        shapes.put(Short.class, Whole.INT16);
        for (var number : Set.of(int.class, Integer.class, OptionalInt.class, Year.class))
            shapes.put(number, Whole.INT32);
        for (var number : Set.of(long.class, Long.class, OptionalLong.class)) shapes.put(number, Whole.INT64);
        shapes.put(BigInteger.class, Whole.UNBOUNDED);
    }
}
