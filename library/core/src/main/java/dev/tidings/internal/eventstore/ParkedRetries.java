package dev.tidings.internal.eventstore;

import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.text.HiddenTexts;
import dev.tidings.spi.DatabaseOutage;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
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

    private @Nullable StreamId current;

    /** The number of events for the next batch of the current stream. A failure lowers it. */
    private int limit = BatchSize.LARGEST;

    /** So many events of the current stream are tried one by one, to find the one that gave a batch no result. */
    private int suspects;

    private boolean isOpen;

    ParkedRetries(ShardLease lease, TimedBatches batches, ParkedStreams parked, EventLog events) {
        this.lease = lease;
        this.batches = batches;
        this.parked = parked;
        this.events = events;
    }

    /**
     * Applies one batch of a stream, if the turn admits it.
     *
     * @param position the position of the shard. Later events come with those of the other streams
     */
    void continueWith(ParkedStream left, Set<String> types, long position, ShardGate.Turn turn) throws Exception {
        var stream = left.stream();
        var known = parked.get(stream);
        if (known.retries() >= ParkedStreams.MOST_RETRIES) {
            park(left, new IllegalStateException(ParkedStreams.MOST_RETRIES + ParkedStreams.ENDED_RETRIES));
            return;
        }
        if (!turn.admits(stream, left.version(), known.retries())) return;
        if (!stream.equals(current)) {
            limit = BatchSize.LARGEST;
            suspects = 0;
        }
        current = stream;
        if (known.retries() > 0) suspects = BatchSize.LARGEST;
        if (suspects > 0) limit = 1;
        isOpen = true;
        applyBatch(left, types, position);
        isOpen = false;
    }

    /** Leaves the open retry counted, because it has failed without a result. */
    void leaveCounted() {
        isOpen = false;
    }

    /** Takes back the retry that a stop has cut off, if there is one. */
    void stopped() throws Exception {
        var stream = current;
        if (!isOpen || stream == null) return;
        lease.awaitUnlocked(); // until then, the batch may still commit
        parked.read();
        if (parked.contains(stream)) tryAgain(parked.get(stream).stream());
    }

    private void applyBatch(ParkedStream left, Set<String> types, long position) throws Exception {
        var stream = left.stream();
        var known = parked.get(stream);
        int most = batches.takesOneEvent() ? 1 : limit;
        lease.inTransaction((batch, permit) -> {
            parked.beginRetry(batch.connection(), stream);
            return permit;
        });
        try {
            Supplier<List<EventRecord>> expected =
                    () -> due(events.read(stream, left.version() - 1, most), types, position);
            var next = batches.run(expected, (batch, permit) -> {
                var version = catchUp(batch, left, types, position, most);
                parked.storeProgress(batch.connection(), known, version);
                return version;
            });
            parked.progressed(known, next);
            suspects = next.isEmpty() ? 0 : Math.max(0, suspects - 1);
            limit = next.isEmpty() ? BatchSize.LARGEST : Math.min(2 * most, BatchSize.LARGEST);
            if (next.isEmpty()) log.info("{}: {} is up to date again", lease.name(), stream);
        } catch (TimedBatches.FailedException e) {
            requireBlame(left, e);
            failed(left, e);
        } catch (Exception | OutOfMemoryError e) {
            var unreadable = Blame.ofRead(e);
            if (suspects == 0 || unreadable.isEmpty()) throw e;
            if (isStillAt(left)) park(left, unreadable.get());
        }
    }

    /** Returns the version with which the next batch begins; empty if the stream is up to date. */
    private OptionalLong catchUp(
            TimedBatches.Batch batch, ParkedStream left, Set<String> types, long position, int most) throws Exception {
        var page = events.read(batch.connection(), left.stream(), left.version() - 1, most);
        var due = due(page, types, position);
        int handled = batch.apply(due);
        if (handled < due.size()) return OptionalLong.of(due.get(handled).version());
        if (page.isEmpty() || page.getLast().position() > position) return OptionalLong.empty();
        // A look at the next event could blame this one for it.
        if (suspects > 0) return OptionalLong.of(page.getLast().version() + 1);
        // A short page is not the end of the stream, because the store limits pages in bytes.
        return events.read(batch.connection(), left.stream(), page.getLast().version(), 1).stream()
                .filter(event -> event.position() <= position)
                .mapToLong(EventRecord::version)
                .findFirst();
    }

    private static List<EventRecord> due(List<EventRecord> page, Set<String> types, long position) {
        return page.stream()
                .filter(event -> event.position() <= position
                        && types.contains(event.content().type()))
                .toList();
    }

    /** Throws a failure that no event has caused. {@link Blame} counts conflicts, so they use up no retry. */
    private void requireBlame(ParkedStream left, TimedBatches.FailedException failed) throws Exception {
        try {
            blame.require(left.stream() + " " + left.version(), failed);
        } catch (Exception e) {
            if (DatabaseOutage.isConflict(e) || DatabaseOutage.isLockTimeout(e)) tryAgain(left);
            throw e;
        }
    }

    /** Parks the stream again only if its first event is the cause. Otherwise the next batch is smaller. */
    private void failed(ParkedStream left, TimedBatches.FailedException failed) throws Exception {
        if (!isStillAt(left)) return;
        var event = failed.event();
        if (event == null ? suspects > 0 : event.version() == left.version()) {
            park(left, failed.failure());
            return;
        }
        if (event == null) suspects = BatchSize.LARGEST;
        else limit = Math.toIntExact(event.version() - left.version());
        tryAgain(left);
    }

    /** A commit can take effect and still throw an exception. */
    private boolean isStillAt(ParkedStream left) {
        parked.read();
        return parked.contains(left.stream())
                && parked.get(left.stream()).stream().version() == left.version();
    }

    /** Stores that the retry had a result, so that it does not count as one that ended the process. */
    private void tryAgain(ParkedStream left) throws Exception {
        var known = parked.get(left.stream());
        var version = OptionalLong.of(left.version());
        lease.inTransaction((batch, permit) -> {
            parked.storeProgress(batch.connection(), known, version);
            return permit;
        });
        parked.progressed(known, version);
    }

    private void park(ParkedStream left, Throwable failure) throws Exception {
        current = null;
        log.warn(
                "{}: {} failed again and stays parked: {}",
                lease.name(),
                left.stream(),
                HiddenTexts.without(failure, failure.toString()));
        lease.inTransaction((batch, permit) -> {
            parked.park(batch.connection(), left.stream(), left.version(), failure);
            return permit;
        });
    }
}
