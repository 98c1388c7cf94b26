package dev.tidings.internal.store;

import dev.tidings.ConfigurationException;
import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.StreamId;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The progress of projections: their positions, owners and parked streams. Thread-safe. */
public interface ProjectionLog {

    /**
     * Stores which types of events a projection handles. An instance does this before it appends events. Otherwise an
     * older instance without a handler could skip them.
     */
    void define(Connection transaction, String projection, Set<String> types) throws SQLException;

    /**
     * Registers a projection. A known one keeps its position. Its types must be {@linkplain #define defined}.
     *
     * @throws ConfigurationException if it already has another number of shards
     */
    void register(Registration registration);

    /** Returns the projections that are registered, also retired ones. */
    List<Known> known();

    /** Returns whether a table of the application has rows; false if it cannot be read. */
    boolean hasRows(String table);

    /**
     * Gives all versions of a projection another name, unless that one is registered. Waits for running batches, and ends
     * their leases. The former name cannot be registered again.
     */
    void rename(String family, String to);

    /**
     * Gives a shard to this owner for the lease time, or extends the owner's lease. The epoch rises with each change of
     * the owner, and never falls. The owners that handle all types of the newest definition share the shards. Without
     * such an owner, the others do. Does not wait for a batch under way.
     *
     * @param lease the length of the lease, in database time; zero ends it
     * @return null if another owner has the shard
     */
    @Nullable
    Lease claim(Shard shard, Owner owner, Duration lease);

    /**
     * Counts an attempt at an event that may end the process, before its data is read.
     *
     * @return how many attempts at this event have not ended, including this one; 0 if another instance has the shard
     */
    int beginAttempt(Lease lease, long position);

    /** Takes an attempt back, because the process has survived it. */
    void endAttempt(Lease lease, long position);

    /**
     * Returns how many attempts at the next event of a shard have not ended; 0 if another instance has the shard.
     */
    int openAttempts(Lease lease, long position);

    /**
     * Locks a shard until the transaction ends. The database ends the transaction if its client is silent for six times
     * the length of the lease.
     *
     * @return null if another owner has taken the shard, or the projection has a newer definition
     */
    @Nullable
    Permit hold(Connection transaction, Lease lease) throws SQLException;

    /**
     * Extends a lease by its length from now, even if it has run out. The transaction must {@linkplain #hold hold} the
     * shard.
     */
    void extend(Connection transaction, Lease lease) throws SQLException;

    /** Stores the position that a shard has reached. The transaction must {@linkplain #hold hold} the shard. */
    void advance(Connection transaction, Shard shard, long position) throws SQLException;

    /**
     * Parks a stream, or changes the reason. The transaction must {@linkplain #hold hold} the shard.
     *
     * @param awaited the type of the event, if this version of the application has no handler for it; else null
     */
    void park(Connection transaction, Shard shard, ParkedStream parked, @Nullable String awaited) throws SQLException;

    /** Counts a retry of a parked stream. The transaction must {@linkplain #hold hold} the shard. */
    void beginRetry(Connection transaction, Shard shard, StreamId stream) throws SQLException;

    /** Forgets that a stream was parked. The transaction must {@linkplain #hold hold} the shard. */
    void release(Connection transaction, Shard shard, StreamId stream) throws SQLException;

    /**
     * Returns the lowest stored position of a projection's shards.
     */
    long lowestPosition(String projection);

    /** Returns the parked streams of a shard. */
    List<Parked> parked(Shard shard);

    /** Returns whether a projection has reached an event, and has not parked its stream. */
    boolean hasApplied(String projection, StreamId stream, long version);

    /**
     * A projection as the application declares it.
     *
     * @param family the name that its versions share
     * @param isFirst whether the application has no earlier version. Otherwise this one is not live until somebody
     *     switches to it
     * @param startsNow whether it begins after the events that are stored now
     * @param tables the tables by their views
     */
    record Registration(
            String projection,
            String family,
            int shards,
            boolean isFirst,
            boolean startsNow,
            Map<String, String> tables) {}

    /**
     * A version of a projection that is registered.
     *
     * @param formerNames without a version
     * @param tables by their views; empty for one that does not exist
     * @param definitions the oldest first
     * @param position the highest one of its shards
     */
    record Known(
            String name,
            String family,
            Set<String> formerNames,
            int shards,
            Map<String, String> tables,
            List<Defined> definitions,
            long position,
            boolean isRetired,
            boolean isRunning) {

        public int version() {
            return name.equals(family) ? 1 : Integer.parseInt(name.substring(name.lastIndexOf('v') + 1));
        }

        public Set<String> types() {
            return definitions.isEmpty() ? Set.of() : definitions.getLast().types();
        }
    }

    /** The types that a projection has handled since a position. */
    record Defined(Set<String> types, long position) {}

    /**
     * One part of the streams of a projection.
     *
     * @param number 0 for the first part
     */
    record Shard(String projection, int number, int count) {

        /** All streams, for a reader without a projection. */
        public static final Shard WHOLE = new Shard("", 0, 1);
    }

    /**
     * An instance of the application.
     *
     * @param name unique for each instance
     * @param types the event types that its version handles
     */
    record Owner(String name, Set<String> types) {}

    /**
     * The event types that a projection handles. The one with the highest number applies to all instances.
     *
     * @param number 1 for the first definition
     */
    record Definition(int number, Set<String> types) {}

    /**
     * The right to handle a shard.
     *
     * @param position how far the shard has come
     * @param hasOwnerDied whether the former owner did not give its lease back
     */
    record Lease(
            Shard shard,
            String owner,
            long epoch,
            long position,
            Duration length,
            boolean hasOwnerDied,
            Definition definition) {}

    /**
     * A parked stream.
     *
     * @param awaited the type of the event, if the version that parked the stream has no handler for it; else null
     * @param retries how many retries have begun since a person last requested one
     */
    record Parked(ParkedStream stream, @Nullable String awaited, int retries) {}

    /**
     * The bounds of a batch.
     *
     * @param position how far the shard has come
     * @param isLive whether the messages of the projection are published
     * @param upTo the last position that the batch may apply
     */
    record Permit(long position, boolean isLive, long upTo) {}
}
