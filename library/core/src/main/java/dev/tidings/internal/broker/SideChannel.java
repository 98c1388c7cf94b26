package dev.tidings.internal.broker;

import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Carries the asks and the answers of healing (ADR 57). They touch no event's exchange and no lasting queue, and any of
 * them may be lost. A refusal is no {@linkplain Broker#conditions() condition} of the broker.
 *
 * <p>Calls block for a bounded time. They throw {@link UnavailableException} if the broker does not answer, and
 * {@link BrokerRefusalException} if it refuses. Thread-safe.
 */
public interface SideChannel {

    /** The exchange that all publishers read. */
    String ASKS = "tidings.asks";

    /** The routing key that each listener of an exchange gets. */
    String TO_ALL = "all";

    /**
     * Prepares a temporary queue. It asks no server.
     *
     * @param key the routing key that the queue gets besides {@link #TO_ALL}
     * @param receiver takes the exchange and the body. It must not block
     */
    Listener listener(Set<String> exchanges, String key, BiConsumer<String, byte[]> receiver);

    /** Sends a body, and first creates the exchange if it may. Returns false if the body is too large. */
    boolean send(String exchange, String key, byte[] body);

    /** Returns a sentence that names the rights which a service needs to read and to write these exchanges. */
    String grants(Set<String> read, Set<String> written);

    /** Used by one thread at a time. */
    interface Listener {

        /** Creates the queue, unless it exists. Returns false while it may still miss messages. */
        boolean connect();

        void close();
    }
}
