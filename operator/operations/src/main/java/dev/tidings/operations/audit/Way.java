package dev.tidings.operations.audit;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is known of the way from one publisher to one queue.
 *
 * @param arrivals by exchange and routing key, for those of which the queue has got an archived message. It is empty if
 *     nothing depends on it
 */
record Way(Broker broker, Map<List<String>, Arrivals> arrivals) {

    /** @param gap the time of the first message after the last that has arrived; null if there is none */
    record Arrivals(Instant first, Instant last, @Nullable Instant gap) {}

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

    boolean hasEverCarried(Archived message) {
        return arrivals.containsKey(routeOf(message));
    }

    /** Returns whether the route had a binding then. A restore or a purge ends all routes at once, and a person only one. */
    boolean hasCarried(Archived message) {
        var own = arrivals.get(routeOf(message));
        if (own == null || own.first().isAfter(message.createdAt())) return false;
        var gap = own.gap();
        return gap == null
                || message.createdAt().isBefore(gap)
                || arrivals.values().stream().noneMatch(each -> each.last().isAfter(gap));
    }

    /** Returns whether the queue gets this route nowadays, or is too new to show which routes it gets. */
    boolean mayCarry(Archived message) {
        return arrivals.isEmpty() || arrivals.containsKey(routeOf(message));
    }
}
