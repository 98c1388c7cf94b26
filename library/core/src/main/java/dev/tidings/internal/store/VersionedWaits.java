package dev.tidings.internal.store;

import dev.tidings.internal.store.SagaStore.Definition;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Waits that can keep events for a version which their consumer lacks. With any other store, the events of all versions
 * wait in their queue. A version is <em>behind</em> while events are set aside for it. Thread-safe.
 */
public interface VersionedWaits extends SagaWaits {

    /** Returns the other versions of a saga that wait for events. */
    List<Version> versionsBesides(String saga, List<Integer> known) throws SQLException;

    /** Does {@link #announce}, and returns the versions of all sagas that are behind. */
    List<Definition> announceAndFindBehind(List<Declared> steps) throws SQLException;

    /** Sets whether a version is behind. Transactions that do so for one version take turns. */
    void setBehind(Connection transaction, Definition version, boolean isBehind) throws SQLException;

    /** Does {@link #next}, and tells whether the version was behind at the same moment. */
    Next nextOf(Connection transaction, UUID saga, Declared step, long after) throws SQLException;

    /** Deletes the first event of a match and returns it, or null. Only for a transaction of Tidings' own. */
    @Nullable
    Kept take(Connection transaction, Match match) throws SQLException;

    /** Does {@link #keep} at the position of a taken event, so that it stays before later events. */
    void keepAt(Connection transaction, Match match, Event event, Duration time, long position) throws SQLException;

    /**
     * @param types of the events that it waits for
     * @param isRunning whether it was announced in the last minute
     * @param hasSagas whether some of its sagas have not ended
     */
    record Version(int number, List<String> types, boolean isRunning, boolean hasSagas) {}

    record Next(@Nullable Kept event, boolean isBehind) {}
}
