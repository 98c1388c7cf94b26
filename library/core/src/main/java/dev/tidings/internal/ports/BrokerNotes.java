package dev.tidings.internal.ports;

import dev.tidings.spi.store.Store;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Texts by key that a broker's adapter and {@code AddedExchanges} keep in the service's database. Each call is a
 * transaction of its own, and throws {@link dev.tidings.UnavailableException} if a later one may succeed. Thread-safe.
 */
public interface BrokerNotes {

    /** The {@link dev.tidings.spi.store.ServiceRecords} of a store that keeps such notes. */
    interface Source {

        BrokerNotes brokerNotes();
    }

    /** Returns null if the store keeps none. */
    static @Nullable BrokerNotes of(@Nullable Store store) {
        return store != null && store.serviceRecords() instanceof Source source ? source.brokerNotes() : null;
    }

    Map<String, String> read();

    void write(Map<String, String> changed, Set<String> removed);
}
