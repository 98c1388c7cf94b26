package dev.tidings.internal.broker;

import java.util.Map;
import java.util.Set;

/**
 * Texts by key that a broker's adapter and {@code AddedExchanges} keep in the service's database. Each call is a
 * transaction of its own, and throws {@link dev.tidings.UnavailableException} if a later one may succeed. Thread-safe.
 */
public interface BrokerNotes {

    Map<String, String> read();

    void write(Map<String, String> changed, Set<String> removed);
}
