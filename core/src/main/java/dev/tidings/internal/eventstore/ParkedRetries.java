package dev.tidings.internal.eventstore;

import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.Projection;
import dev.tidings.spi.store.EventLog;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the skipped events of parked streams, at most one page in a batch. A stream stays parked at its next event
 * until it is up to date, so any instance can continue. For one thread.
 */
final class ParkedRetries {

    private static final Logger log = LoggerFactory.getLogger(Projection.class);

    private final ShardLease lease;
    private final TimedBatches batches;
    private final ParkedStreams parked;
    private final EventLog events;
    private final Blame blame = new Blame();

    ParkedRetries(ShardLease lease, TimedBatches batches, ParkedStreams parked, EventLog events) {
        this.lease = lease;
        this.batches = batches;
        this.parked = parked;
        this.events = events;
    }

    /**
     * Applies one batch of a stream.
     *
     * @param position the position of the shard. Later events come with those of the other streams
     */
    void continueWith(ParkedStream left, Set<String> types, long position) throws Exception {
        var stream = left.stream();
        var known = parked.get(stream);
        lease.inTransaction((batch, permit) -> {
            parked.beginRetry(batch.connection(), stream);
            return permit;
        });
        try {
            var next = batches.run((batch, permit) -> {
                var version = catchUp(batch, left, types, position);
                parked.storeProgress(batch.connection(), known, version);
                return version;
            });
            parked.progressed(known, next);
            if (next.isEmpty()) log.info("{}: {} is up to date again", lease.name(), stream);
        } catch (TimedBatches.FailedException e) {
            blame.require(stream + " " + left.version(), e);
            failed(left, e.failure());
        }
    }

    /** Returns the version with which the next batch begins; empty if the stream is up to date. */
    private OptionalLong catchUp(TimedBatches.Batch batch, ParkedStream left, Set<String> types, long position)
            throws Exception {
        var page = events.read(batch.connection(), left.stream(), left.version() - 1, BatchSize.LARGEST);
        var due = page.stream()
                .filter(event -> event.position() <= position
                        && types.contains(event.content().type()))
                .toList();
        int handled = batch.apply(due);
        if (handled < due.size()) return OptionalLong.of(due.get(handled).version());
        if (page.isEmpty() || page.getLast().position() > position) return OptionalLong.empty();
        // A short page is not the end of the stream, because the store limits pages in bytes.
        return events.read(batch.connection(), left.stream(), page.getLast().version(), 1).stream()
                .filter(event -> event.position() <= position)
                .mapToLong(EventLog.EventRecord::version)
                .findFirst();
    }

    private void failed(ParkedStream left, Throwable failure) throws Exception {
        parked.read();
        // A commit can take effect and still throw an exception.
        if (!parked.contains(left.stream())
                || parked.get(left.stream()).stream().version() != left.version()) return;
        log.warn("{}: {} failed again and stays parked: {}", lease.name(), left.stream(), failure.toString());
        lease.inTransaction((batch, permit) -> {
            parked.park(batch.connection(), left.stream(), left.version(), failure);
            return permit;
        });
    }
}
