package dev.tidings.internal.eventstore;

import java.lang.reflect.Array;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compares states as {@code equals} does, but arrays in them by their elements. */
final class EqualStates {

    private EqualStates() {}

    /** Looks into records even if they are equal, because their own {@code equals} may compare only an id. */
    static boolean are(@Nullable Object one, @Nullable Object other) {
        if (one == null || other == null) return one == null && other == null;
        if (one instanceof Record a && other instanceof Record b) return records(a, b);
        if (one instanceof List<?> a && other instanceof List<?> b) return arrays(a.toArray(), b.toArray());
        if (one instanceof Optional<?> a && other instanceof Optional<?> b) return are(a.orElse(null), b.orElse(null));
        if (one instanceof Map<?, ?> a && other instanceof Map<?, ?> b) return maps(a, b);
        if (one.getClass().isArray() && other.getClass().isArray()) return arrays(one, other);
        return Objects.equals(one, other);
    }

    private static boolean records(Record one, Record other) {
        if (!one.getClass().equals(other.getClass())) return false;
        try {
            for (var component : one.getClass().getRecordComponents()) {
                var accessor = component.getAccessor();
                if (!accessor.trySetAccessible()) return one.equals(other);
                if (!are(accessor.invoke(one), accessor.invoke(other))) return false;
            }
            return true;
        } catch (ReflectiveOperationException e) {
            return false; // an accessor of the application has failed
        }
    }

    private static boolean maps(Map<?, ?> one, Map<?, ?> other) {
        return one.keySet().equals(other.keySet())
                && one.entrySet().stream().allMatch(entry -> are(entry.getValue(), other.get(entry.getKey())));
    }

    private static boolean arrays(Object one, Object other) {
        return Array.getLength(one) == Array.getLength(other)
                && IntStream.range(0, Array.getLength(one)).allMatch(i -> are(Array.get(one, i), Array.get(other, i)));
    }
}
