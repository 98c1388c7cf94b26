package dev.tidings.internal.eventstore;

import static java.util.Objects.requireNonNull;

import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.ProjectionLog.Parked;
import dev.tidings.internal.store.ProjectionLog.Shard;
import dev.tidings.internal.text.HiddenTexts;
import dev.tidings.spi.Environment;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** The streams that a shard skips, because one of their events has failed on every attempt. For one thread. */
final class ParkedStreams {

    private static final int LONGEST_REASON = 1_000;

    /** A stream stays parked after so many retries without a result, for example because the process ended. */
    static final int MOST_RETRIES = 3;

    private static final String LATE_ERASURE =
            "If this person has registered again, rebuild the projection: a retry deletes the new data too. ";

    /** Parts of the reasons for events that may end the process. Only a person has them tried again. */
    static final String ENDED_INSTANCES = " instances ended while they handled this event";

    static final String ENDED_RETRIES =
            " retries ended without a result: the instance ended, or a database did not answer";

    private final AutomaticRetries automatic;
    private final ProjectionLog log;
    private final Shard shard;
    private final Map<StreamId, Parked> parked = new HashMap<>();

    ParkedStreams(ProjectionLog log, Shard shard, Environment environment) {
        this.automatic = new AutomaticRetries(environment);
        this.log = log;
        this.shard = shard;
    }

    void read() {
        parked.clear();
        for (var each : log.parked(shard)) parked.put(each.stream().stream(), each);
        automatic.keepOnly(parked.keySet());
    }

    Parked get(StreamId stream) {
        return requireNonNull(parked.get(stream));
    }

    boolean contains(StreamId stream) {
        return parked.containsKey(stream);
    }

    /**
     * Returns a stream to try again: a person has requested it, it has waited for a version of the application that
     * handles its event, or its pause is over.
     */
    Optional<ParkedStream> nextRetry(Set<String> handled) {
        return parked.values().stream()
                .filter(each -> each.stream().isRetryRequested()
                        || (each.awaited() == null ? isDue(each.stream()) : handled.contains(each.awaited())))
                .map(Parked::stream)
                .findFirst();
    }

    private boolean isDue(ParkedStream left) {
        return automatic.isDue(left.stream())
                && Stream.of(ENDED_INSTANCES, ENDED_RETRIES, LATE_ERASURE, OutOfMemoryError.class.getName())
                        .noneMatch(left.why()::contains);
    }

    void park(Connection transaction, EventRecord event, Throwable failure) throws SQLException {
        park(transaction, event.stream(), event.version(), failure);
    }

    void park(Connection transaction, StreamId stream, long version, Throwable failure) throws SQLException {
        var awaited = failure instanceof NoHandlerException missing ? missing.type() : null;
        var text = awaited == null
                ? HiddenTexts.without(failure, failure.toString())
                : String.valueOf(failure.getMessage());
        if (stream.type().equals("tidings-person")) text = LATE_ERASURE + text;
        var reason = text.length() > LONGEST_REASON ? text.substring(0, LONGEST_REASON) : text;
        var left = new ParkedStream(stream, version, reason, false);
        log.park(transaction, shard, left, awaited);
        parked.put(stream, new Parked(left, awaited, 0));
        automatic.failed(stream);
    }

    void beginRetry(Connection transaction, StreamId stream) throws SQLException {
        log.beginRetry(transaction, shard, stream);
    }

    /**
     * Stores how far a retry has come. Any thread may call this.
     *
     * @param next the version with which the retry continues; empty if the stream is up to date
     */
    void storeProgress(Connection transaction, Parked before, OptionalLong next) throws SQLException {
        if (next.isEmpty()) log.release(transaction, shard, before.stream().stream());
        else log.park(transaction, shard, at(before.stream(), next.getAsLong()), before.awaited());
    }

    /** The transaction of {@link #storeProgress} has committed. */
    void progressed(Parked before, OptionalLong next) {
        var stream = before.stream().stream();
        if (next.isPresent()) {
            parked.put(stream, new Parked(at(before.stream(), next.getAsLong()), before.awaited(), 0));
            return;
        }
        parked.remove(stream);
        automatic.succeeded(stream);
    }

    private static ParkedStream at(ParkedStream left, long version) {
        return new ParkedStream(left.stream(), version, left.why(), left.isRetryRequested());
    }
}
