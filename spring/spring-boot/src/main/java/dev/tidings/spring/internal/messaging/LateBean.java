package dev.tidings.spring.internal.messaging;

import static java.util.Objects.requireNonNull;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A bean that is searched at its first use, and then kept: a search by type is too slow for each message. Thread-safe.
 * Unlike Spring's {@code SingletonSupplier} it holds no lock, because the search may wait for a thread that creates
 * beans and publishes.
 */
public final class LateBean<T> implements Supplier<T> {

    private final Supplier<@Nullable T> search;
    private volatile @Nullable Found<T> found;

    /** @param search returns null if there is no such bean. It runs again only after it has thrown */
    public LateBean(Supplier<@Nullable T> search) {
        this.search = search;
    }

    @Override
    public T get() {
        return requireNonNull(orNull());
    }

    public @Nullable T orNull() {
        var known = found;
        if (known == null) {
            known = new Found<>(search.get());
            found = known;
        }
        return known.bean();
    }

    private record Found<T>(@Nullable T bean) {}
}
