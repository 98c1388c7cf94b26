package dev.tidings.operations.audit;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What is known of the way from one publisher to one queue.
 *
 * @param arrivals for each exchange and routing key, the time of the first archived message that the queue has got. It is
 *     empty if nothing depends on it
 */
record Way(Broker broker, Map<List<String>, Instant> arrivals) {

    static final Way OTHER = new Way(Broker.OTHER, Map.of());

    /** Whether the queue is on the publisher's broker. */
    enum Broker {
        SAME,
        OTHER,
        UNKNOWN
    }

    static List<String> routeOf(Archived message) {
        return List.of(message.address().exchange(), message.address().routingKey());
    }

    /** Returns whether a message up to this time shows that the broker has had a binding for the route of this one. */
    boolean hasCarried(Archived message, Instant until) {
        var first = arrivals.get(routeOf(message));
        return first != null && !first.isAfter(until);
    }

    /** Returns whether the queue gets this route nowadays, or is too new to show which routes it gets. */
    boolean mayCarry(Archived message) {
        return arrivals.isEmpty() || arrivals.containsKey(routeOf(message));
    }
}
