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
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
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

    /** Bounds the work for an object that refers to itself. */
    private static final int MOST_VALUES = 100_000;

    private static final int DEEPEST = 50;

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            var fields = new ArrayList<Field>();
            for (var each = type; each != null && !isOfJdk(each); each = each.getSuperclass())
                for (var field : each.getDeclaredFields())
                    if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                            && !field.isSynthetic()
                            && !field.isAnnotationPresent(Personal.class)
                            && !isPersonalComponent(field)
                            && field.trySetAccessible()) fields.add(field);
            fields.sort(Comparator.comparing(Field::getName));
            return fields;
        }
    };

    private int values;

    private DataHash() {}

    static long of(Object data) {
        return RunMark.hash(new DataHash().textOf(data, 0));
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

    private String textOf(@Nullable Object value, int depth) {
        if (value == null || depth > DEEPEST || ++values > MOST_VALUES) return "";
        return switch (value) {
            case CharSequence text -> text.length() + ":" + text;
            case Enum<?> constant -> constant.name();
            case Date date -> Long.toString(date.getTime());
            case byte[] bytes -> Integer.toString(Arrays.hashCode(bytes));
            case Optional<?> optional -> textOf(optional.orElse(null), depth + 1);
            case Map<?, ?> map -> join(map.entrySet(), true, depth);
            case Map.Entry<?, ?> entry -> textOf(entry.getKey(), depth + 1) + "=" + textOf(entry.getValue(), depth + 1);
            case Collection<?> all -> join(all, all instanceof Set, depth);
            default -> isPlain(value) ? value.toString() : join(partsOf(value), false, depth);
        };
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

    private String join(Collection<?> all, boolean hasNoOrder, int depth) {
        var texts = new ArrayList<String>(all.size());
        for (var each : all) texts.add(textOf(each, depth + 1));
        if (hasNoOrder) texts.sort(null);
        return "[" + String.join(",", texts) + "]";
    }
}
