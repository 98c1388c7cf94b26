package dev.tidings.internal.store;

import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The saga instances of a store, for the engine that runs them. Calls without a connection are transactions of their
 * own. Thread-safe.
 */
public interface SagaStore {

    /**
     * Stores a new instance in this transaction.
     *
     * @param entry null if the log needs none yet
     * @return false if the id exists already, or {@link #begun} finds an instance
     */
    boolean begin(Connection transaction, KeptSaga saga, @Nullable Entry entry, Origin origin) throws SQLException;

    /**
     * Returns an instance that has taken a key, or null. An instance without a tenant takes it from all tenants, and
     * each tenant takes it from such an instance.
     */
    @Nullable
    Begun begun(Connection transaction, String name, String key, String tenant) throws SQLException;

    /** Returns the context with which an instance has begun; null without one, or without the instance. Takes no lock. */
    @Nullable
    String context(Connection transaction, UUID id) throws SQLException;

    /**
     * Locks an instance for this transaction. Waits if another transaction has it.
     *
     * @return null if the instance does not exist
     */
    @Nullable
    Locked lock(Connection transaction, UUID id) throws SQLException;

    /** Locks an instance as {@link #lock} does, but returns null at once if another transaction has it. */
    @Nullable
    Locked lockIfFree(Connection transaction, UUID id) throws SQLException;

    /**
     * Locks those of these instances that exist and that no other transaction has, as {@link #lockIfFree} does.
     *
     * @param ids each only once
     */
    List<Locked> lockAllFree(Connection transaction, List<UUID> ids) throws SQLException;

    /**
     * Stores an instance that this transaction has {@linkplain #lock locked}. A pending request stays, and makes the
     * instance due. The store may keep an earlier due time, but never a later one.
     *
     * @param saga with the revision that was read
     * @param entry null if the log needs none
     * @return false if the revision has changed: the transaction must be rolled back
     */
    boolean change(Connection transaction, KeptSaga saga, @Nullable Entry entry) throws SQLException;

    /** Stores an instance as {@link #change} does, and removes the pending request. */
    boolean applyRequest(Connection transaction, KeptSaga saga, @Nullable Entry entry) throws SQLException;

    /**
     * Returns whether a command may still be in the outbox; if in doubt, true. The saga is locked meanwhile, so the
     * cost must not grow with the outbox.
     */
    boolean mayWait(Connection transaction, URI source, String messageId) throws SQLException;

    /** Returns the ids for which {@link #mayWait} is true. */
    Set<String> whichMayWait(Connection transaction, URI source, Collection<String> messageIds) throws SQLException;

    /**
     * Returns the timers of instances, without waiting for a lock. Omits instances that have ended or have a pending
     * request, and may omit those that were put off or are locked.
     */
    List<Timers> timers(Connection transaction, Collection<UUID> ids) throws SQLException;

    /**
     * Stores the progress and the due time of instances as {@link #change} does, without an entry in their logs. Skips
     * an instance that has another revision or a pending request, or that another transaction has locked.
     *
     * @param timers of different instances, each with the revision that was read
     * @return the number of changed instances
     */
    int changeTimers(Connection transaction, Collection<Timers> timers) throws SQLException;

    /** Returns the instances of these definitions that are due, the longest waiting first. */
    Due due(Collection<Definition> definitions, int limit) throws SQLException;

    /**
     * Notes that an instance could not continue, and delays it. The pause doubles with each failure in a row, up to 64
     * times. {@link #change} and {@link #applyRequest} reset the failures. Does nothing if the instance has no due
     * time.
     *
     * @param why one sentence, for people
     */
    void putOff(UUID id, Duration pause, String why) throws SQLException;

    /** Returns the versions with instances that have not ended. */
    List<Unended> unended() throws SQLException;

    /** Returns some instances of a version that have not ended: the oldest and the newest, up to the limit for each. */
    List<KeptSaga> samples(Definition definition, int limit) throws SQLException;

    /**
     * What an instance keeps of its start event.
     *
     * @param context its propagated extensions, as text; null if there are none
     * @param tenant empty for none
     * @param stateHash of the first state; 0 if it is unknown
     */
    record Origin(@Nullable String context, String tenant, long stateHash) {

        public static final Origin UNKNOWN = new Origin(null, "", 0);
    }

    /** @param eventId that of the start event; null after the retention has deleted the log */
    record Begun(UUID id, SagaStatus status, @Nullable String eventId, long stateHash) {}

    /**
     * A locked instance.
     *
     * @param asked the pending request; null if there is none
     */
    record Locked(KeptSaga saga, @Nullable Asked asked) {}

    /** The part of a {@link KeptSaga} that says when it continues. It omits the state, which may be large. */
    record Timers(
            UUID id,
            Definition definition,
            long revision,
            KeptProgress progress,
            @Nullable Instant due) {}

    /** The name and version of a saga. */
    record Definition(String name, int version) {}

    /** A pending request. */
    record Asked(SagaRequest request, String why) {}

    /**
     * Instances that are due.
     *
     * @param now database time
     * @param untilNext the time until another instance is due; null if none waits for its time
     */
    record Due(List<UUID> ids, Instant now, @Nullable Duration untilNext) {
        public Due {
            ids = List.copyOf(ids);
        }
    }

    /**
     * A version with instances that have not ended.
     *
     * @param count how many there are; may stop at a thousand
     */
    record Unended(String name, int version, long count) {}

    /**
     * One transition in a saga's log.
     *
     * @param cause the type of a message, or another cause
     * @param causeId the id of the message; null for another cause
     * @param from null for the first entry
     * @param steps the steps that changed, each with its phase before and after
     */
    record Entry(
            String cause,
            @Nullable String causeId,
            @Nullable SagaStatus from,
            String steps) {}
}
