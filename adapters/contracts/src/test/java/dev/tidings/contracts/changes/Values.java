package dev.tidings.contracts.changes;

import dev.tidings.Personal;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.Year;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Random instances of a compiled record, made by reflection alone. */
final class Values {

    private static final List<Object> SCALARS = List.of(
            "",
            "Ada",
            0L,
            Long.MAX_VALUE,
            Long.MIN_VALUE,
            0,
            Integer.MAX_VALUE,
            Integer.MIN_VALUE,
            Short.MIN_VALUE,
            0.1,
            Double.MAX_VALUE,
            0.5f,
            Float.MAX_VALUE,
            BigDecimal.ONE,
            new BigDecimal("1.5e400"),
            BigInteger.TEN.pow(400),
            true,
            false,
            new UUID(1, 2),
            Instant.parse("2026-03-04T05:06:07.123456789Z"),
            OffsetDateTime.parse("2026-03-04T05:06:07+05:30"),
            LocalDate.of(2026, 3, 4),
            Year.of(2026));

    private Values() {}

    static Record of(Class<?> record, Random random) throws ReflectiveOperationException {
        var arguments = new ArrayList<@Nullable Object>();
        for (var component : record.getRecordComponents())
            arguments.add(component.getName().equals("id") ? "ada" : of(component.getAnnotatedType(), random));
        var constructor = record.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return (Record) constructor.newInstance(arguments.toArray());
    }

    private static @Nullable Object of(AnnotatedType type, Random random) throws ReflectiveOperationException {
        if (type.isAnnotationPresent(Nullable.class) && random.nextInt(3) == 0) return null;
        if (type instanceof AnnotatedParameterizedType container) return containerOf(container, random);
        var raw = (Class<?>) type.getType();
        if (raw.isEnum()) return Kind.pick(List.of(raw.getEnumConstants()), random);
        if (raw.isSealed()) return of(Kind.pick(List.of(raw.getPermittedSubclasses()), random), random);
        return raw.isRecord()
                ? of(raw, random)
                : Kind.pick(SCALARS.stream().filter(raw::isInstance).toList(), random);
    }

    private static Object containerOf(AnnotatedParameterizedType type, Random random)
            throws ReflectiveOperationException {
        var arguments = type.getAnnotatedActualTypeArguments();
        var elements = new ArrayList<@Nullable Object>();
        for (int i = random.nextInt(3); i > 0; i--) elements.add(of(arguments[arguments.length - 1], random));
        var raw = ((ParameterizedType) type.getType()).getRawType();
        if (raw.equals(List.class)) return elements;
        if (raw.equals(Set.class)) return new LinkedHashSet<>(elements);
        var entries = new LinkedHashMap<@Nullable Object, @Nullable Object>();
        for (var element : elements) entries.put(of(arguments[0], random), element);
        return entries;
    }

    /** Returns whether a text without {@link Personal} was read as erased. */
    static boolean isUnexpectedlyErased(@Nullable Object value) throws ReflectiveOperationException {
        var parts = new ArrayList<@Nullable Object>();
        if (value instanceof Collection<?> elements) parts.addAll(elements);
        if (value instanceof Map<?, ?> entries) parts.addAll(entries.values());
        if (value instanceof Record)
            for (var component : value.getClass().getRecordComponents()) {
                var accessor = component.getAccessor();
                accessor.setAccessible(true);
                if (!component.isAnnotationPresent(Personal.class)) parts.add(accessor.invoke(value));
            }
        for (var part : parts) if (isUnexpectedlyErased(part)) return true;
        return Personal.ERASED.equals(value);
    }
}
