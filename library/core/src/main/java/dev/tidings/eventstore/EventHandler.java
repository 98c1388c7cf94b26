package dev.tidings.eventstore;

import dev.tidings.Transaction;

/** A handler that applies events to a read model. */
@FunctionalInterface
public interface EventHandler<T> {

    /**
     * Handles one event. If the transaction rolls back, for example because a later event has failed, the event comes
     * again. Changes through {@code tx.connection()} take effect once.
     *
     * @throws Exception to try the event again, as {@link Projection#retry} says. After the last attempt its stream is
     *     parked
     */
    void on(StoredEvent<T> event, Transaction tx) throws Exception;
}
