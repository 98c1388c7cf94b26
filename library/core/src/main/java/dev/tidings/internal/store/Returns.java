package dev.tidings.internal.store;

import dev.tidings.spi.store.Failure;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The way back of stored messages to their handlers. If messages block their subject, only the earliest comes. Each
 * call commits by itself, except for {@link #settle}. Thread-safe.
 */
public interface Returns {

    /**
     * Claims due messages of a queue, the longest waiting first. Each claim counts as an attempt. When the lease ends,
     * the message is due again. A claim ends with the message that brings its bodies to 1 MiB, so more may be due after
     * a short one.
     *
     * @param limit how many messages, not counting suspects
     * @param suspects how many messages that may have ended a process
     */
    Due claim(String queue, int limit, int suspects, Duration lease) throws SQLException;

    /**
     * Returns the queues in which a {@link #claim} may have work, now or within the given time. An instance asks once a
     * second for all its queues, and does not poll the others. The answer may name more queues.
     */
    Set<String> dueQueues(Set<String> queues, Duration within) throws SQLException;

    /** Extends claims that are still valid. */
    void renew(Collection<Claimed> claims, Duration lease) throws SQLException;

    /** Gives back messages that no handler has begun. They are due at once, and the attempt does not count. */
    void release(Collection<Claimed> claims) throws SQLException;

    /**
     * Stores the failure of a claimed message.
     *
     * @return false if the claim is no longer valid
     */
    boolean failed(Claimed claim, Failure failure) throws SQLException;

    /**
     * Removes a message in the transaction in which it took effect. The next message of its subject becomes due.
     *
     * @return false if the claim is no longer valid: the transaction must be rolled back
     */
    boolean settle(Connection transaction, Claimed claim) throws SQLException;

    /**
     * Makes messages of a queue due that failed lately, except for the reason {@link Failure#RETRY_AFTER}. With more
     * than 100,000 retries, some may keep their due time.
     *
     * @return how many are due now
     */
    int retryNow(String queue, Duration failedWithin) throws SQLException;

    /**
     * Makes dead letters due that waited for another version of the application, as if they had never been tried. They
     * keep their place in the order of their subject. Looks at a limited number, the oldest first.
     *
     * @param types the types that this version knows
     * @param after the last id of the previous call; 0 for the first
     */
    DeadLetterRecords.Moved recall(String queue, Collection<String> types, long after) throws SQLException;

    /**
     * The result of a claim.
     *
     * @param untilNext the time until the next message is due, measured before this claim: zero if some were due, null
     *     if none waits
     */
    record Due(List<Claimed> claims, @Nullable Duration untilNext) {

        public Due {
            claims = List.copyOf(claims);
        }
    }
}
