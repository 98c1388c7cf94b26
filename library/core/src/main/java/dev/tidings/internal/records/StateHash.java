package dev.tidings.internal.records;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Hashes all values within an object. Unlike {@code hashCode}, the result is the same in each process. */
public final class StateHash {

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> owner) {
            var all = new ArrayList<Field>();
            for (var type = owner; type != null && !isOfJdk(type); type = type.getSuperclass())
                for (var field : type.getDeclaredFields())
                    if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                            && !field.isSynthetic()
                            && field.trySetAccessible()) all.add(field);
            return List.copyOf(all);
        }
    };

    private final Predicate<Field> counts;

    /** The objects around the present one, because an own class can lead back to itself. */
    private final List<Object> path = new ArrayList<>();

    private StateHash(Predicate<Field> counts) {
        this.counts = counts;
    }

    public static long of(@Nullable Object state, Predicate<Field> counts) {
        return new StateHash(counts).hashOf(state);
    }

    /** Returns the hash of a sequence with one more element. */
    public static long then(long hash, long next) {
        long mixed = (hash * 31 + next + 1) * 0x9e3779b97f4a7c15L;
        return mixed ^ (mixed >>> 29);
    }

    /** Returns the readable fields that hold the values of a class. A class of the JDK has none. */
    public static List<Field> fieldsOf(Class<?> type) {
        return FIELDS.get(type);
    }

    public static @Nullable Object valueOf(Field readable, Object owner) {
        try {
            return readable.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private long hashOf(@Nullable Object value) {
        return switch (value) {
            case null -> Long.MIN_VALUE;
            case Enum<?> constant -> constant.name().hashCode();
            case Optional<?> optional -> hashOf(optional.orElse(null));
            case Map<?, ?> map -> hashOf(map.entrySet());
            case Map.Entry<?, ?> entry -> then(hashOf(entry.getKey()), hashOf(entry.getValue()));
            case Set<?> set
            when !set.spliterator().hasCharacteristics(Spliterator.ORDERED) ->
                set.stream().mapToLong(each -> then(0, hashOf(each))).sum();
            case Collection<?> all -> all.stream().mapToLong(this::hashOf).reduce(0, StateHash::then);
            default -> {
                if (value.getClass().isArray()) yield hashOfArray(value);
                yield isOfJdk(value.getClass()) ? value.toString().hashCode() : hashOfFields(value);
            }
        };
    }

    private long hashOfArray(Object array) {
        long hash = 0;
        for (int i = 0; i < Array.getLength(array); i++) hash = then(hash, hashOf(Array.get(array, i)));
        return hash;
    }

    @SuppressWarnings("ReferenceEquality") // a cycle has no equals
    private long hashOfFields(Object value) {
        for (var outer : path) if (outer == value) return 0;
        path.add(value);
        long hash = value.getClass().getName().hashCode();
        for (var field : fieldsOf(value.getClass()))
            if (counts.test(field)) hash = then(hash, hashOf(valueOf(field, value)));
        path.removeLast();
        return hash;
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }
}
