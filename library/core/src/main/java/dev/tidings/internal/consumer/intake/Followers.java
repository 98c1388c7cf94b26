package dev.tidings.internal.consumer.intake;

import static dev.tidings.internal.consumer.intake.UnhandledCopies.fromStore;
import static java.util.Objects.requireNonNull;

import dev.tidings.Subscription;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.consumer.concurrency.Stopping;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the events of one queue that must wait for their predecessors, and frees them (ADR 56). One thread looks for the
 * followers of all events that have ended, so a handler's transaction needs no further statement. Thread-safe.
 */
public final class Followers {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** The events that end within this time share a look. */
    private static final Duration GATHERS = Duration.ofMillis(20);

    /** After so many looks that have found nothing, followers are rare, and the looks take longer rests. */
    private static final int IDLE_LOOKS = 50;

    private static final Duration GATHERS_WHEN_IDLE = Duration.ofMillis(100);

    private static final Duration UNTIL_WOKEN = Duration.ofHours(1);
    private static final Duration THROTTLE = Duration.ofSeconds(1);
    private static final int COUNTED_EVERY = 1_000;

    private final String queue;
    private final QueueOrder order;
    private final FollowerRecords records;
    private final ReturnReader returns;
    private final Stopping stopping;
    private final BackgroundTask task;
    private final Set<String> ended = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean looksSoon = new AtomicBoolean();
    private final AtomicInteger uncounted = new AtomicInteger();
    private volatile boolean isCrowded;

    public Followers(
            QueueOrder order,
            FollowerRecords records,
            ReturnReader returns,
            Stopping stopping,
            Environment environment) {
        this.queue = returns.queue();
        this.order = order;
        this.records = records;
        this.returns = returns;
        this.stopping = stopping;
        this.task = BackgroundTask.of(
                queue + "-followers", environment, new FailurePauses(THROTTLE, Duration.ofSeconds(5)), new Looks());
    }

    /**
     * Stores linked events of one subject. The caller settles them, and reports their end.
     *
     * @param results what the inbox has said about each
     */
    void store(List<InboundMessage> events, List<DeduplicationResult> results) throws InterruptedException {
        if (isCrowded) stopping.during(THROTTLE, 1);
        var followers = new ArrayList<FollowerRecords.Follower>();
        for (int i = 0; i < events.size(); i++) followers.add(followerOf(events.get(i), results.get(i)));
        if (isCrowded || uncounted.addAndGet(events.size()) >= COUNTED_EVERY) {
            uncounted.set(0);
            isCrowded = fromStore(() -> records.isCrowded(queue));
        }
        if (fromStore(() -> records.store(followers))) returns.wake();
        for (var event : events) {
            event.storedAsFollower();
            log.debug("event waits for its predecessor, {}", event);
        }
    }

    FollowerRecords.Follower followerOf(InboundMessage event, DeduplicationResult result) {
        var predecessor = result == DeduplicationResult.EARLY
                ? requireNonNull(order.predecessors()).of(event, requireNonNull(order.linkOf(event)))
                : null;
        return predecessor == null
                ? new FollowerRecords.Follower(order.stored(event), null, Duration.ZERO)
                : new FollowerRecords.Follower(order.stored(event), predecessor.entry(), predecessor.patience());
    }

    /** Returns whether the store has so many followers that further ones should stay at the broker. */
    public boolean isCrowded() {
        return isCrowded;
    }

    /** Reports that a message has taken effect or is stored. A stored one that blocked has freed its follower itself. */
    public void ended(InboundMessage message) {
        var link = order.linkOf(message);
        var claim = message.claim();
        if (link == null || (claim != null && claim.message().blocks())) return;
        ended.add(link.subject());
        if (looksSoon.get() || looksSoon.getAndSet(true)) return;
        task.start();
        task.wake();
    }

    /** Lets the later events of its subject pass a stored one, if no running instance has its handler any more. */
    public void failed(InboundMessage message) throws SQLException {
        var claim = message.claim();
        if (order.isLeftOverNow(message) && claim != null && claim.message().blocks() && records.unblock(claim))
            returns.wake();
    }

    /** Ends the waits for predecessors that cannot come any more. */
    public void stopWaiting(Duration brokerBehind) throws SQLException {
        while (!stopping.begun() && records.stopWaiting(queue, brokerBehind) > 0) returns.wake();
    }

    /** Looks a last time, in the background. */
    public void stop() {
        task.stop();
    }

    private final class Looks implements BackgroundTask.Pass {

        private int inVain;

        /** After a failure, the sweep of the {@link ReturnReader} finds the followers. */
        @Override
        public Duration run() throws SQLException {
            if (ended.isEmpty()) {
                looksSoon.set(false);
                if (ended.isEmpty() || looksSoon.getAndSet(true)) return UNTIL_WOKEN;
            }
            var subjects = new TreeSet<>(ended);
            ended.removeAll(subjects);
            boolean hasFound = records.wake(queue, subjects);
            if (hasFound) returns.wake();
            inVain = hasFound ? 0 : Math.min(inVain + 1, IDLE_LOOKS);
            return inVain < IDLE_LOOKS ? GATHERS : GATHERS_WHEN_IDLE;
        }

        @Override
        public void end(boolean interrupted) {
            try {
                if (!ended.isEmpty()) records.wake(queue, new TreeSet<>(ended));
            } catch (SQLException | RuntimeException e) {
                log.debug("followers are left to the sweep, queue={}: {}", queue, e.toString());
            }
        }
    }
}
