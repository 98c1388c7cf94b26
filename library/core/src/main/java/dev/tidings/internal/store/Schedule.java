package dev.tidings.internal.store;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The messages that leave later. They can be cancelled until they are due; then they move to the outbox. Thread-safe.
 */
public interface Schedule {

    /** Returns the time by which due times are measured. */
    Instant now(Connection transaction) throws SQLException;

    /**
     * Stores a message in this transaction.
     *
     * @return false if its source and id are already scheduled; the stored message stays, and the transaction can
     *     continue
     */
    boolean add(Connection transaction, PendingMessage message, Instant due) throws SQLException;

    /**
     * Cancels a message in this transaction.
     *
     * @return false if the message has left, or was never scheduled
     */
    boolean cancel(Connection transaction, URI source, String id) throws SQLException;

    /**
     * Moves due messages to the outbox, ordered by due time, then by the time of scheduling. If several instances call
     * this, one does the work. A move ends with the message that brings its bodies to 1 MiB.
     */
    Moved move(int limit) throws SQLException;

    /**
     * The result of a move.
     *
     * @param count how many messages were moved
     * @param untilNext the time until another message is due, zero if one is due now; null if none waits
     */
    record Moved(int count, @Nullable Duration untilNext) {}
}
