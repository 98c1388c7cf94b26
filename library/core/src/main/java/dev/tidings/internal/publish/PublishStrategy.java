package dev.tidings.internal.publish;

import dev.tidings.AlreadyScheduledException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.store.PendingMessage;
import java.net.URI;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Publishes the messages of a transaction, by an outbox or directly to the broker. Thread-safe. */
public interface PublishStrategy {

    /**
     * Called at each publish.
     *
     * @throws UnavailableException if nothing more may be published now
     */
    default void requireRoom() {}

    /**
     * Called just before the commit, with the messages in the order in which they were published.
     *
     * @param connection the transaction's, for a strategy that stores messages
     * @throws UnavailableException if the messages cannot be published or stored now; the caller then rolls back
     */
    void beforeCommit(List<PendingMessage> messages, Supplier<Connection> connection);

    /** Calls {@link #beforeCommit}. The result calls {@link #committed}. */
    default Stored store(List<PendingMessage> messages, Supplier<Connection> connection) {
        beforeCommit(messages, connection);
        return hasCommitted -> {
            if (hasCommitted) committed(messages);
        };
    }

    /** Does the same for a transaction whose end Tidings sees, so that it can send the messages right then. */
    default Stored storeToSend(List<PendingMessage> messages, Commit commit, Supplier<Connection> connection) {
        return store(messages, connection);
    }

    /**
     * What a transaction knows about its messages just before the commit.
     *
     * @param hasNewId tells the messages whose id this transaction has made
     * @param isLate whether their causes hint at a backlog, so that the relay should send them
     * @param hasCallbacks whether the application has work after the commit, for which the messages must wait
     */
    record Commit(Predicate<PendingMessage> hasNewId, boolean isLate, boolean hasCallbacks) {}

    /** Messages that wait for the end of their transaction. */
    interface Stored {

        /** @param hasCommitted false also if nobody knows */
        void ended(boolean hasCommitted);
    }

    /** Returns the time of the database, which decides when a message is due. */
    Instant now(Supplier<Connection> connection);

    /**
     * Stores a message in the transaction, to be published when it is due.
     *
     * @throws AlreadyScheduledException if a message with its id is scheduled already
     */
    void schedule(PendingMessage message, Instant due, Supplier<Connection> connection);

    /** Cancels a scheduled message in the transaction. Returns false if it is too late. */
    boolean cancel(URI source, String id, Supplier<Connection> connection);

    /** Called when the transaction has committed, or soon will. This is only a hint, and may be missing. */
    void committed(List<PendingMessage> messages);
}
