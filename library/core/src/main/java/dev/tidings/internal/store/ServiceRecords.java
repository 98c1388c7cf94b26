package dev.tidings.internal.store;

import dev.tidings.spi.MessageType;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The record of what services consist of. Only the tools of operators read it. Thread-safe. */
@FunctionalInterface
public interface ServiceRecords {

    /**
     * Adds or renews these entries, in a transaction of its own. Keeps the entries of other versions of the service.
     * Each instance calls this at its start, and then every minute.
     *
     * @throws dev.tidings.UnavailableException if the database does not answer
     * @throws dev.tidings.StoreException if the database refuses
     */
    void record(URI source, List<Queue> queues, List<Publication> publications, List<SagaStep> steps);

    /**
     * A queue that the service consumes.
     *
     * @param saga the saga whose start events or replies it holds; null for a subscription
     * @param isLasting false for a broadcast, which has a temporary queue for each instance
     */
    record Queue(String name, @Nullable String saga, boolean isLasting, List<Binding> bindings) {}

    /**
     * Messages that a queue gets.
     *
     * @param type empty for a pattern
     * @param exchange empty for a reply, as is the routing key
     */
    record Binding(String type, String exchange, String routingKey) {}

    /**
     * A type that the service publishes.
     *
     * @param isObserved whether this instance has published it; otherwise the service only declares it
     */
    record Publication(MessageType type, boolean isObserved) {}

    /**
     * A step of one version of a saga.
     *
     * @param position the order of the definition, from 0
     * @param stage the length of the longest chain of steps before this one
     * @param command the type of its command; null for a local step
     * @param compensation the type of the command that undoes it; null if there is none
     */
    record SagaStep(
            String saga,
            int version,
            int position,
            String name,
            int stage,
            @Nullable String command,
            @Nullable String compensation,
            boolean isConditional) {}
}
