package dev.tidings.internal.store;

import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.DeadLetterGroup;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.UnhandledFilter;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The dead letters of a store; {@link DeadLetters} is the interface for people. Each call commits by itself, and
 * changes a limited number of rows. Thread-safe.
 */
public interface DeadLetterRecords {

    /**
     * Returns dead letters after an id, ordered by id, without their bodies.
     *
     * @param discarded whether to return discarded ones instead of the others
     */
    List<DeadLetter> list(UnhandledFilter filter, boolean discarded, long after, int limit) throws SQLException;

    /** Returns a dead letter with its body, also if it is discarded. */
    Optional<DeadLetter.Content> find(long id) throws SQLException;

    /** Groups dead letters, the largest group first. */
    List<DeadLetterGroup> groups(UnhandledFilter filter) throws SQLException;

    /** Returns the time by which failures are dated. */
    Instant now() throws SQLException;

    /**
     * Makes dead letters due at once, ordered by id, as if they had never been tried. Skips those that another
     * transaction changes.
     *
     * @param asOf includes only messages that had failed by then; the filter's ages count from it
     * @param run stored with each message, for {@link #failedAgain}
     */
    Moved replay(UnhandledFilter filter, Instant asOf, UUID run, long after, int limit) throws SQLException;

    /** Returns how many messages of a run have failed again. */
    long failedAgain(UUID run) throws SQLException;

    /**
     * Makes one dead letter due at once.
     *
     * @param body replaces the body for the handler, and keeps the original; null changes nothing
     * @return false if the dead letter no longer exists
     */
    boolean replay(long id, byte @Nullable [] body, UUID run) throws SQLException;

    /**
     * Discards dead letters and keeps their records. Messages that waited for one of them come next.
     *
     * @param asOf as for {@link #replay(UnhandledFilter, Instant, UUID, long, int)}
     */
    Moved discard(UnhandledFilter filter, Instant asOf, String reason, long after, int limit) throws SQLException;

    /**
     * The result of one step.
     *
     * @param last the last id that the step has looked at; null if there are no more
     */
    record Moved(int count, @Nullable Long last) {}
}
