package dev.tidings.internal.store;

import dev.tidings.spi.IncomingMessage;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The waits of sagas, and the events that are kept for them. Calls without a connection are transactions of their own.
 * Thread-safe.
 *
 * <p>An event <em>fits</em> a wait if both have the same {@link Match}, and the event had not expired when the wait was
 * opened. The wait, or the last announcement of its step and version, must name its type. No event with its source and id
 * has counted for the saga, and the first entry of the saga's log does not name it.
 *
 * <p>If one transaction opens a wait while another keeps an event, the later one waits and sees the other: {@link #open}
 * returns true, or {@link #waiters} after {@link #keep} returns the wait. Two that open waits do not wait for each other.
 *
 * <p>An instance sets events aside for the versions of a saga that it lacks. Such a version is <em>behind</em> until an
 * instance that has it has restored them.
 */
public interface SagaWaits {

    /**
     * Opens the wait of a saga that this transaction has locked or begun.
     *
     * @param key null if the step waits only for a time
     * @param until null without a limit
     * @return whether an event fits already; also true if the isolation level may hide it
     */
    boolean open(Connection transaction, UUID saga, Declared step, @Nullable String key, @Nullable Instant until)
            throws SQLException;

    /** Returns the first event above a position that fits an open wait, and whether its version is behind. */
    Next next(Connection transaction, UUID saga, Declared step, long after) throws SQLException;

    /**
     * Locks a saga and closes its wait, if it is still open. Then adds each event that fits to the saga's log, once and
     * with the steps {@code <step>: no longer waiting}. Of the saga itself, only the revision changes. After ten such
     * entries, or if the saga is deleted, the wait has no match any more.
     *
     * @param counted the position of the event that has ended the wait; 0 for none
     */
    void close(Connection transaction, UUID saga, String step, long counted) throws SQLException;

    /** Keeps an event, which expires after a time. For each match, positions rise in the order of the commits. */
    void keep(Connection transaction, Match match, Event event, Duration time) throws SQLException;

    /**
     * Returns the open and the closed waits with a match, in the order of their sagas' ids.
     *
     * @param after the last saga of the previous page; null for the first page
     */
    List<Waiter> waiters(Connection transaction, Match match, @Nullable UUID after, int limit) throws SQLException;

    /** Records that a running instance has these steps. Returns the versions of all sagas that are behind. */
    List<SagaStore.Definition> announce(List<Declared> steps) throws SQLException;

    /** Returns the other versions of a saga that wait for events. */
    List<Version> versionsBesides(String saga, List<Integer> known) throws SQLException;

    /** Sets whether a version is behind. Transactions that do so for one version take turns. */
    void setBehind(Connection transaction, SagaStore.Definition version, boolean isBehind) throws SQLException;

    /** Deletes the first event of a match and returns it, or null. Only for a transaction of Tidings' own. */
    @Nullable
    Kept take(Connection transaction, Match match) throws SQLException;

    /** Does {@link #keep} at the position of a taken event, so that it stays before later events. */
    void keepAt(Connection transaction, Match match, Event event, Duration time, long position) throws SQLException;

    /**
     * Deletes expired events. An event stays while a wait that was opened in time for it has not been closed since.
     *
     * @return whether it stopped at the limit
     */
    boolean forget(int limit) throws SQLException;

    /**
     * A waiting step of a definition.
     *
     * @param types of its events; empty if it waits only for a time
     */
    record Declared(String saga, int version, String step, List<String> types) {

        public Declared {
            types = List.copyOf(types);
        }
    }

    /** The place where events and waits meet. All versions of a saga share it. */
    record Match(String saga, String step, String key) {}

    /** An event as it was received, so that personal data stays encrypted. */
    record Event(URI source, String id, String type, IncomingMessage message) {}

    /** A kept event. Its position is positive. */
    record Kept(long position, String key, IncomingMessage message) {}

    /** The saga of a wait. The wait of a deleted saga counts as closed, with version 0 and an empty correlation id. */
    record Waiter(UUID saga, int version, String correlationId, boolean isOpen) {}

    /**
     * @param types of the events that it waits for
     * @param isRunning whether it was announced in the last minute
     * @param hasSagas whether some of its sagas have not ended
     */
    record Version(int number, List<String> types, boolean isRunning, boolean hasSagas) {}

    /** @param event null if none fits */
    record Next(@Nullable Kept event, boolean isBehind) {}
}
