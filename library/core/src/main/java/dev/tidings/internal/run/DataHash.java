package dev.tidings.internal.run;

import dev.tidings.Personal;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A hash of a message's data that is the same in each JVM. The encoded form would not do: it has the order of a set, and
 * personal fields are encrypted anew each time. Those are left out, so that the hash tells nothing about an erased person.
 */
final class DataHash {

    private static final int DEEPEST = 50;
    private static final int MOST_VALUES = 100_000;

    /** The marks of a field that no mapper writes. Core does not know Jackson's classes. */
    private static final Set<String> UNWRITTEN = Set.of("JsonIgnore", "JsonBackReference");

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            var fields = new ArrayList<Field>();
            for (var each = type; each != null && !isOfJdk(each); each = each.getSuperclass())
                for (var field : each.getDeclaredFields())
                    if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                            && !field.isSynthetic()
                            && !field.isAnnotationPresent(Personal.class)
                            && Arrays.stream(field.getAnnotations())
                                    .noneMatch(mark -> UNWRITTEN.contains(
                                            mark.annotationType().getSimpleName()))
                            && !isPersonalComponent(field)
                            && field.trySetAccessible()) fields.add(field);
            fields.sort(Comparator.comparing(Field::getName));
            return fields;
        }
    };

    /** The objects on the way to the present value, because they may refer to each other. */
    private final Set<Object> open = Collections.newSetFromMap(new IdentityHashMap<>());

    private int values;

    private DataHash() {}

    static long of(Object data) {
        return new DataHash().hashOf(data);
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    private static boolean isPersonalComponent(Field field) {
        var components = field.getDeclaringClass().getRecordComponents();
        if (components != null)
            for (var each : components)
                if (each.getName().equals(field.getName())) return each.isAnnotationPresent(Personal.class);
        return false;
    }

    /** A value that cannot be read, like a lazy collection, must not fail the publish. */
    @SuppressWarnings("JavaUtilDate") // events may have one
    private long hashOf(@Nullable Object value) {
        if (value == null || open.size() > DEEPEST || ++values > MOST_VALUES || !open.add(value)) return 0;
        try {
            return switch (value) {
                case CharSequence text -> hashOfText(text);
                case Enum<?> constant -> hashOfText(constant.name());
                case Date date -> date.getTime();
                case byte[] bytes -> Arrays.hashCode(bytes);
                case Optional<?> optional -> hashOf(optional.orElse(null));
                case Map<?, ?> map -> join(map.entrySet(), true);
                case Map.Entry<?, ?> entry -> mix(mix(hashOf(entry.getKey())) + hashOf(entry.getValue()));
                case Collection<?> all -> join(all, all instanceof Set);
                default -> isPlain(value) ? hashOfText(value.toString()) : join(partsOf(value), false);
            };
        } catch (RuntimeException e) {
            return 0;
        } finally {
            open.remove(value);
        }
    }

    private static long hashOfText(CharSequence text) {
        long hash = text.length();
        for (int i = 0; i < text.length(); i++) hash = mix(hash + text.charAt(i));
        return hash;
    }

    /** Lets each bit change all others, by the last step of SplitMix64. */
    private static long mix(long value) {
        long hash = value + 0x9e3779b97f4a7c15L;
        hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
        return hash ^ (hash >>> 31);
    }

    private static boolean isPlain(Object value) {
        return value instanceof Number
                || value instanceof Boolean
                || value instanceof Character
                || value instanceof UUID
                || value instanceof TemporalAccessor
                || value instanceof TemporalAmount
                || (value instanceof Comparable && isOfJdk(value.getClass()))
                || value instanceof Currency
                || value instanceof Locale;
    }

    private static List<@Nullable Object> partsOf(Object value) {
        var parts = new ArrayList<@Nullable Object>();
        if (value.getClass().isArray()) {
            for (int i = 0; i < Array.getLength(value); i++) parts.add(Array.get(value, i));
            return parts;
        }
        parts.add(value.getClass().getSimpleName()); // the cases of a sealed type may have equal fields
        try {
            for (var field : FIELDS.get(value.getClass())) parts.add(field.get(value));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the field was made accessible", e);
        }
        return parts;
    }

    private long join(Collection<?> all, boolean hasNoOrder) {
        long hash = 1;
        for (var each : all) hash = hasNoOrder ? hash + mix(hashOf(each)) : mix(hash + hashOf(each));
        return mix(hash);
    }
}
