package dev.tidings.saga;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.saga.SagaDefinition;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A process across several services. It ends with all of its steps done, or with all of them undone. Immutable: every
 * setter returns a new saga.
 *
 * <p>Each key of a tenant has one instance. An instance commits its state, its commands and its timeouts together. A
 * repeated or unknown reply changes nothing. Compensations run one after the other, in reverse order of the steps.
 *
 * <p>{@link #named} makes the only implementation; applications do not write their own.
 *
 * <p>Each queue of a saga handles up to 16 messages in one transaction, on four threads. If a function throws an
 * exception, those for the earlier messages run again. With a local step, interceptors or a context, each message has
 * its own transaction, and a queue has 32 threads.
 *
 * @param <S> the state: a record, stored as JSON
 */
public interface Saga<S extends Record> extends Steps<S, Saga<S>> {

    /**
     * Returns a saga without steps.
     *
     * @param name up to 60 lower-case letters, digits and hyphens. The saga's queues are {@code saga.<name>} and
     *     {@code saga.<name>.<version>.replies}
     * @param version 1 or more. An instance keeps its version until it ends. New instances get the highest version
     * @throws ConfigurationException if the name or the version is invalid
     */
    static <S extends Record> Saga<S> named(String name, int version, Class<S> state) {
        return SagaDefinition.named(name, version, state);
    }

    /**
     * Sets the event that begins an instance. Required.
     *
     * @param event a record with {@link dev.tidings.EventType}, a sealed interface of such records, or the class of an
     *     {@link dev.tidings.EventClass}
     * @param key the business key, 1 to 255 characters. A second event with the same key begins nothing. It becomes
     *     a dead letter if the instance has failed, or has begun with another state
     * @param state the first state of the instance
     */
    <E> Saga<S> startedBy(Class<E> event, Function<? super E, ?> key, Function<? super E, S> state);

    /** Declares that only the first start event of a key matters, so that no later one becomes a dead letter. */
    Saga<S> skipRepeatedStarts();

    /**
     * Names the extension that tells tenants apart. Default: {@code tenant}, if the application propagates it. Each
     * tenant has its own keys, and a wait ignores the events of other tenants. An event without a tenant counts for all.
     *
     * @param extension one that the application propagates
     */
    Saga<S> within(String extension);

    /** Declares that keys are unique among all tenants, and that the event of any tenant may end a wait. */
    Saga<S> acrossTenants();

    /**
     * Sets how long an instance may run before it is compensated. Default: no limit. The deadline no longer applies
     * once an {@linkplain Step#irreversible irreversible} step is sent.
     *
     * <p>If the saga's queue has stood still, the deadline waits up to 30 s longer, so that waiting replies come first.
     */
    Saga<S> deadline(Duration deadline);

    /** Publishes an event when all steps are done. The event is made from the state. */
    <E extends Record> Saga<S> completedBy(Class<E> event, Function<? super S, ? extends E> telling);

    /**
     * Publishes an event when all steps are undone, also after a cancellation. The event is made from the state and the
     * reason.
     */
    <E extends Record> Saga<S> compensatedBy(
            Class<E> event, BiFunction<? super S, ? super String, ? extends E> telling);

    /** Returns a diagram in <a href="https://mermaid.js.org/syntax/flowchart.html">Mermaid's flowchart syntax</a>. */
    String describe();

    /** Returns the name. */
    String name();

    /** Returns the version. */
    int version();

    /** Returns the type of the event that starts an instance. */
    Class<?> startEvent();
}
