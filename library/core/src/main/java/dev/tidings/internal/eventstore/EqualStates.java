package dev.tidings.internal.eventstore;

import java.lang.reflect.Array;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares states as {@code equals} does, but arrays in them by their elements. The order of a set or map counts if it
 * has one, because a decider may depend on it.
 */
final class EqualStates {

    private EqualStates() {}

    /** Looks into records even if they are equal, because their own {@code equals} may compare only an id. */
    static boolean are(@Nullable Object one, @Nullable Object other) {
        if (one == null || other == null) return one == null && other == null;
        if (one instanceof Record a && other instanceof Record b) return records(a, b);
        if (one instanceof List<?> a && other instanceof List<?> b) return arrays(a.toArray(), b.toArray());
        if (one instanceof Optional<?> a && other instanceof Optional<?> b) return are(a.orElse(null), b.orElse(null));
        if (one instanceof Map<?, ?> a && other instanceof Map<?, ?> b) return maps(a, b);
        if (one instanceof Set<?> a && other instanceof Set<?> b) return sets(a, b);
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
        return sets(one.keySet(), other.keySet())
                && one.entrySet().stream().allMatch(entry -> are(entry.getValue(), other.get(entry.getKey())));
    }

    private static boolean sets(Set<?> one, Set<?> other) {
        if (!one.equals(other) || !sorting(one).equals(sorting(other))) return false;
        return !one.spliterator().hasCharacteristics(Spliterator.ORDERED) || arrays(one.toArray(), other.toArray());
    }

    /** Returns the class of the comparator, because lambdas are never equal. Empty for the natural order, or none. */
    private static Optional<Class<?>> sorting(Set<?> set) {
        var elements = set.spliterator(); // also tells the comparator behind an unmodifiable view
        Comparator<?> comparator = null;
        if (set instanceof SortedSet<?> sorted) comparator = sorted.comparator();
        else if (elements.hasCharacteristics(Spliterator.SORTED)) comparator = elements.getComparator();
        return comparator == null || comparator.equals(Comparator.naturalOrder())
                ? Optional.empty()
                : Optional.of(comparator.getClass());
    }

    private static boolean arrays(Object one, Object other) {
        return Array.getLength(one) == Array.getLength(other)
                && IntStream.range(0, Array.getLength(one)).allMatch(i -> are(Array.get(one, i), Array.get(other, i)));
    }
}
