package dev.tidings.internal.context;

import org.jspecify.annotations.Nullable;

/**
 * The context of the work that a thread runs: its lease of connections, its keys of personal data, its cause and the
 * extensions that it passes on. Each part is bound for one call, and hides an outer part of the same class.
 */
public final class WorkContext {

    private static final ScopedValue<WorkContext> CURRENT = ScopedValue.newInstance();

    private final Thread thread = Thread.currentThread();
    private final Object part;
    private final @Nullable WorkContext outer;

    private WorkContext(Object part) {
        this.part = part;
        this.outer = current();
    }

    /** Runs work with a further part. */
    public static <R extends @Nullable Object, X extends Throwable> R with(
            Object part, ScopedValue.CallableOp<R, X> work) throws X {
        return ScopedValue.where(CURRENT, new WorkContext(part)).call(work);
    }

    /** Returns the innermost part of a class, or null. */
    public static <T> @Nullable T find(Class<T> type) {
        for (var each = current(); each != null; each = each.outer)
            if (type.isInstance(each.part)) return type.cast(each.part);
        return null;
    }

    /** A subtask of a structured scope inherits the binding. But the parts are not thread-safe, so it must not see them. */
    private static @Nullable WorkContext current() {
        var bound = CURRENT.isBound() ? CURRENT.get() : null;
        return bound != null && bound.thread.equals(Thread.currentThread()) ? bound : null;
    }
}
