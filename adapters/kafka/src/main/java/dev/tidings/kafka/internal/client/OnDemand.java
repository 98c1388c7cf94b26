package dev.tidings.kafka.internal.client;

import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A client that is created at its first use, because its constructor fails while no server's name resolves. Thread-safe. */
public final class OnDemand<T> {
    private final Supplier<T> factory;
    private final Consumer<T> closer;
    private volatile @Nullable T client;
    private boolean isClosed; // guarded by this

    public OnDemand(Supplier<T> factory, Consumer<T> closer) {
        this.factory = factory;
        this.closer = closer;
    }

    public T get() {
        var known = client;
        return known == null ? create() : known;
    }

    private synchronized T create() {
        if (isClosed) throw new TimeoutException("the client is closed");
        var known = client;
        if (known == null) {
            known = factory.get();
            client = known;
        }
        return known;
    }

    /** Closes the client. The next use creates another one. */
    public synchronized void discard() {
        var known = client;
        client = null;
        if (known != null) closer.accept(known);
    }

    void discardIf(Predicate<T> isUnusable) {
        var known = client;
        if (known == null || !isUnusable.test(known)) return;
        synchronized (this) {
            if (known.equals(client)) discard();
        }
    }

    public synchronized void close() {
        isClosed = true;
        discard();
    }
}
