package dev.tidings.deadletter;

import java.util.List;
import java.util.Optional;

/**
 * The messages that no handler could handle, for operators: list, replay or discard them. A replayed message keeps its
 * id and takes effect once. Its service picks it up within a second. Thread-safe.
 */
public interface DeadLetters {

    /**
     * Returns dead letters that wait for a person, in order of arrival.
     *
     * @param after the last id of the previous page; 0 for the first page
     */
    List<DeadLetter> list(UnhandledFilter filter, long after, int limit);

    /** Returns discarded messages, as {@link #list} does. The store deletes them after the retention of the inbox. */
    List<DeadLetter> discarded(UnhandledFilter filter, long after, int limit);

    /** Returns a dead letter with its body and headers, also if it is discarded. */
    Optional<DeadLetter.Content> find(long id);

    /**
     * Groups dead letters by queue, type, reason and exception, the largest group first. Reads all that match, so its
     * cost grows with them.
     */
    List<DeadLetterGroup> groups(UnhandledFilter filter);

    /** Counts dead letters. Costs as much as {@link #groups}. */
    long count(UnhandledFilter filter);

    /**
     * Sends a dead letter back to its handler.
     *
     * @return false if the dead letter no longer exists
     */
    boolean replay(long id);

    /**
     * Sends a dead letter back with another body, and keeps the original. If the service cannot read the new body, or
     * if it contains another id, source or time, the message becomes a dead letter again.
     *
     * <p>A member that is encrypted in the original is stored encrypted, with the same key. A personal member that the
     * original lacks is not encrypted.
     *
     * @return false if the dead letter no longer exists
     * @throws IllegalArgumentException if the body has such a member in plain text, and its key is not available
     */
    boolean replay(long id, byte[] body);

    /**
     * Sends all matching dead letters back to their handlers, in several transactions. Messages that fail after the
     * call has begun are not included. After an interrupt, call it again for the rest.
     *
     * @throws InterruptedException between two transactions
     */
    Replayed replay(UnhandledFilter filter, ReplayPace pace) throws InterruptedException;

    /**
     * Discards all matching dead letters, in several transactions. Messages that fail after the call has begun are not
     * included. If other messages of a subject wait for a discarded one, they come next.
     *
     * @param reason stored with each, for people who ask later; must not be blank
     * @return how many were discarded
     */
    long discard(UnhandledFilter filter, String reason);

    /**
     * The result of a replay.
     *
     * @param count how many messages were sent back
     * @param failedAgain how many of them had failed again when the replay ended
     * @param stopped whether the replay stopped early because too many failed again
     */
    record Replayed(long count, long failedAgain, boolean stopped) {}
}
