package dev.tidings.internal.outbox;

import dev.tidings.RelaySettings;
import dev.tidings.internal.background.DueWatch;
import dev.tidings.internal.background.IdlePoll;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides which lanes the relay reads in a pass, and how long it sleeps afterwards. A commit or a signal names its
 * lanes, so only these are read. Other signals, polls and passes that may have left rows read all lanes.
 *
 * <p>A set of lanes is a {@code long} with one bit for each lane. Any thread may add lanes. The other methods are for the
 * relay's thread.
 */
final class UnreadLanes {

    static final long ALL = -1;

    /** Poll interval for rows that no signal announces. */
    private static final Duration EXPECTING = Duration.ofMillis(100);

    private final RelaySettings settings;
    private final AtomicLong committed = new AtomicLong();
    private final AtomicBoolean signalled = new AtomicBoolean();
    private long announced; // by commits, for this pass
    private boolean readsAll;
    private boolean mayHaveLeftRows = true;
    private Duration idle;
    private long pollAt;

    UnreadLanes(RelaySettings settings) {
        this.settings = settings;
        this.idle = settings.busyPoll();
    }

    static long of(int lane) {
        return 1L << lane;
    }

    /** Notes lanes in which an instance has committed rows. */
    void add(long lanes) {
        committed.accumulateAndGet(lanes, (some, more) -> some | more);
    }

    void addAll() {
        signalled.set(true);
    }

    /** Puts off a poll that is due, if the shared query runs as often and has found the outbox empty. */
    void skipIfIdle(IdlePoll poll, long now) {
        if (now - pollAt >= 0 && idle.compareTo(DueWatch.EVERY) >= 0 && poll.skip()) pollAt = now + idle.toNanos();
    }

    /** Begins a pass, and returns its lanes. The next pass reads all, unless this one proves that it left no rows. */
    long begin(long now) {
        announced = committed.getAndSet(0);
        readsAll = signalled.getAndSet(false) || mayHaveLeftRows || now - pollAt >= 0;
        mayHaveLeftRows = readsAll || announced != 0;
        return readsAll ? ALL : announced;
    }

    /** Notes that the rows of a claim have been dealt with. The leaving ones are those that no sender holds up. */
    void finished(OutboxRecords.Claim claim, List<OutboxRecord> leaving) {
        long bytes = 0;
        long expected = announced | committed.get();
        for (var row : leaving) if (mayHaveFollowers(row, expected)) return;
        for (var row : claim.rows()) bytes += row.pending().message().body().length;
        boolean hadRoom = 2L * claim.rows().size() < settings.batch() && 2 * bytes < settings.batchBytes();
        mayHaveLeftRows = !claim.complete() || !hadRoom;
    }

    /** A held row frees others when it leaves. A row of another writer may be followed by more, without a signal. */
    private static boolean mayHaveFollowers(OutboxRecord row, long expected) {
        return row.held() || (expected & of(row.lane())) == 0;
    }

    /**
     * Ends a pass, and returns the time until the next poll.
     *
     * @param expectsMore whether rows may appear that no signal announces
     * @param atMost nanoseconds until the relay must wake up anyway
     */
    Duration end(boolean published, boolean expectsMore, long now, long atMost) {
        var longest = expectsMore ? EXPECTING : settings.idlePoll();
        if (published && mayHaveLeftRows) idle = settings.busyPoll();
        else if (readsAll) idle = idle.multipliedBy(2);
        // Signals announce the rows, so frequent polls of all lanes would only stand in their way.
        if (published && idle.compareTo(EXPECTING) > 0) idle = Collections.max(List.of(EXPECTING, settings.busyPoll()));
        if (idle.compareTo(longest) > 0) idle = longest;
        long sleep = Math.min(idle.toNanos(), atMost);
        if (!readsAll) sleep = Math.clamp(pollAt - now, 0, sleep);
        pollAt = now + sleep;
        return Duration.ofNanos(sleep);
    }
}
