package dev.tidings.internal.broker;

import dev.tidings.BrokerRefusalException;
import dev.tidings.spi.Topology;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Parts that a client of a broker must not declare again by itself. A queue goes with its bindings. */
public record Removal(Set<String> queues, Set<Topology.Binding> bindings) {

    public static Removal ofQueue(String queue) {
        return new Removal(Set.of(queue), Set.of());
    }

    /** A binding that is both removed and added stays. */
    public static Removal ofRebind(Set<Topology.Binding> removed, Set<Topology.Binding> added) {
        return new Removal(Set.of(), without(removed, added::contains));
    }

    public boolean includes(Topology.Binding binding) {
        return bindings.contains(binding) || queues.contains(binding.queue());
    }

    /** Returns the rest of a topology. */
    public Topology applyTo(Topology topology) {
        return new Topology(
                topology.exchanges(),
                without(topology.queues(), queues::contains),
                without(topology.orderedQueues(), queues::contains),
                without(topology.bindings(), this::includes));
    }

    /** Returns the refusal to delete a queue that is read. */
    public static BrokerRefusalException hasConsumers(String queue) {
        return new BrokerRefusalException("The queue " + queue + " has consumers. Stop them first.", null);
    }

    private static <T> Set<T> without(Set<T> all, Predicate<T> isRemoved) {
        return all.stream().filter(isRemoved.negate()).collect(Collectors.toUnmodifiableSet());
    }
}
