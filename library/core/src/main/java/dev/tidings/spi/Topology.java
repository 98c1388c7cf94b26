package dev.tidings.spi;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The exchanges, queues and bindings that an application needs on the broker. Exchanges are durable topic exchanges
 * without arguments, so that every application can declare them. Queues are durable, and of the safest type that the
 * broker has. Immutable.
 *
 * @param orderedQueues the queues with one active consumer at a time
 */
public record Topology(Set<String> exchanges, Set<String> queues, Set<String> orderedQueues, Set<Binding> bindings) {

    private static final Topology EMPTY = new Topology(Set.of(), Set.of(), Set.of(), Set.of());

    public Topology {
        exchanges = Set.copyOf(exchanges);
        queues = Set.copyOf(queues);
        orderedQueues = Set.copyOf(orderedQueues);
        bindings = Set.copyOf(bindings);
    }

    /** Returns an empty topology. */
    public static Topology empty() {
        return EMPTY;
    }

    /** Adds an exchange. */
    public Topology exchange(String name) {
        return new Topology(with(exchanges, name), queues, orderedQueues, bindings);
    }

    /** Adds a queue. */
    public Topology queue(String name) {
        return new Topology(exchanges, with(queues, name), orderedQueues, bindings);
    }

    /**
     * Adds a queue with one active consumer at a time. When it goes, the next consumer first gets the unsettled
     * messages, in order. If the broker has no such queues, this adds an ordinary one, which only one process should
     * consume.
     */
    public Topology orderedQueue(String name) {
        return new Topology(exchanges, with(queues, name), with(orderedQueues, name), bindings);
    }

    /** Adds an exchange, a queue and the binding between them. */
    public Topology bind(String exchange, String pattern, String queue) {
        return new Topology(
                with(exchanges, exchange),
                with(queues, queue),
                orderedQueues,
                with(bindings, new Binding(exchange, pattern, queue)));
    }

    /** Merges two topologies. A queue is ordered if one of them has it ordered. */
    public Topology and(Topology other) {
        return new Topology(
                union(exchanges, other.exchanges),
                union(queues, other.queues),
                union(orderedQueues, other.orderedQueues),
                union(bindings, other.bindings));
    }

    private static <T> Set<T> with(Set<T> set, T one) {
        return union(set, Set.of(one));
    }

    private static <T> Set<T> union(Set<T> some, Set<T> others) {
        var all = new LinkedHashSet<>(some);
        all.addAll(others);
        return all;
    }

    /**
     * A binding of a queue to an exchange.
     *
     * @param pattern words separated by dots; {@code *} matches one word, {@code #} any number of words
     */
    public record Binding(String exchange, String pattern, String queue) {}
}
