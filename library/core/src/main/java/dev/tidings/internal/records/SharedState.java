package dev.tidings.internal.records;

import java.lang.ref.WeakReference;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A function of a decider that fails once the initial state has changed, because all streams begin with that object. */
public final class SharedState<A extends @Nullable Object, B extends @Nullable Object, R extends @Nullable Object>
        implements BiFunction<A, B, R> {

    /** An application may make a new decider for each command, with a state that has changed before. */
    private static final Queue<WeakReference<Object>> CHANGED = new ConcurrentLinkedQueue<>();

    private final @Nullable Object initial;
    private final long hash;
    private volatile boolean hasChanged;
    private final BiFunction<A, B, R> function;

    private SharedState(@Nullable Object initial, BiFunction<A, B, R> function) {
        this.initial = initial;
        this.hash = hashOf(initial);
        this.function = function;
        this.hasChanged = initial != null && CHANGED.stream().anyMatch(each -> each.refersTo(initial));
    }

    @SuppressWarnings("ReferenceEquality") // an equal state can change by itself
    public static <A extends @Nullable Object, B extends @Nullable Object, R extends @Nullable Object>
            BiFunction<A, B, R> guarded(@Nullable Object initial, BiFunction<A, B, R> function) {
        return function instanceof SharedState<A, B, R> known && known.initial == initial
                ? known
                : new SharedState<>(initial, function);
    }

    @Override
    public R apply(A first, B second) {
        R result = function.apply(first, second);
        if (!hasChanged && hashOf(initial) != hash) {
            hasChanged = true;
            CHANGED.removeIf(each -> each.refersTo(null));
            CHANGED.add(new WeakReference<>(initial));
        }
        if (hasChanged)
            throw new IllegalStateException("The initial state of a decider has changed, and all streams share it. Let"
                    + " evolve return a new state with a copy of each list or map that it changes, and let decide change"
                    + " nothing. Declare a field as transient if it is only a cache.");
        return result;
    }

    private static long hashOf(@Nullable Object state) {
        return StateHash.of(state, field -> true);
    }
}
