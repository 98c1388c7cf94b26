package dev.tidings.operations.sample;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest answer of one server. Only a viewer causes a question, and only one is under way at a time, on a thread of
 * its own. Thread-safe.
 */
final class Reading<T> {

    static final Duration SHORTEST_PAUSE = Duration.ofSeconds(4);
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(50);
    static final Duration SILENCE = Duration.ofSeconds(15);

    /** The pause is this many times as long as the question took, so samples cost about 2% of one CPU. */
    private static final int REST = 50;

    /** An answer still serves this long after the next is due, so a page that polls never waits. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(Reading.class);

    private final Supplier<T> question;
    private final Predicate<T> isFailure;
    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition answered = lock.newCondition();

    // The lock guards these.
    private @Nullable T value;
    private Instant valueAt = Instant.EPOCH;
    private Instant dueAt = Instant.EPOCH;
    private Duration lastTook = Duration.ZERO;
    private long answers;
    private long changes;
    private long changesInValue;
    private @Nullable Thread asking;
    private Instant askedAt = Instant.EPOCH;
    private boolean isClosed;

    /** @param question returns a failure of the server as a value */
    Reading(Supplier<T> question, Predicate<T> isFailure, InstantSource clock) {
        this.isFailure = isFailure;
        this.question = question;
        this.clock = clock;
    }

    /**
     * @param value null before the first answer
     * @param at when the question of this value began
     */
    record Latest<T>(@Nullable T value, Instant at, State state) {}

    /**
     * @param answers how many questions have ended
     * @param isCurrent false if nobody has looked for a while, or if an action came later
     * @param isSilent whether a question has been under way for {@link #SILENCE}
     */
    record State(long answers, boolean isCurrent, boolean isSilent) {}

    /** Asks the server if an answer is due. Returns at once. */
    void want() {
        lock.lock();
        try {
            var now = clock.instant();
            boolean isDue = changes != changesInValue || !now.isBefore(dueAt) || now.isBefore(valueAt);
            if (!isDue || asking != null || isClosed) return;
            long known = changes;
            askedAt = now;
            asking = Thread.ofVirtual().name("tidings-console-sample").start(() -> ask(now, known));
        } finally {
            lock.unlock();
        }
    }

    private void ask(Instant begun, long known) {
        T answer = null;
        try {
            answer = question.get();
        } catch (RuntimeException e) {
            log.warn("cannot take a sample", e);
        } finally {
            keep(answer, begun, known);
        }
    }

    private void keep(@Nullable T answer, Instant begun, long known) {
        lock.lock();
        try {
            var now = clock.instant();
            var took = Duration.between(begun, now);
            // One slow answer, such as the first, does not lengthen the pause.
            var rest = shorter(shorter(took, lastTook).multipliedBy(REST), LONGEST_PAUSE);
            dueAt = now.plus(rest.compareTo(SHORTEST_PAUSE) < 0 ? SHORTEST_PAUSE : rest);
            lastTook = took;
            answers++;
            value = answer;
            valueAt = begun;
            changesInValue = known;
            asking = null;
            answered.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the latest answer. If it is not current, waits until the question is as old as the patience. So a server
     * that does not answer delays only the viewers of its first moment.
     */
    Latest<T> latest(Patience patience, Instant viewerSince) {
        lock.lock();
        try {
            want();
            while (!isCurrent() && asking != null) {
                var since = askedAt.isBefore(viewerSince) ? askedAt : viewerSince;
                boolean mayShowAction = changes != changesInValue && (value == null || !isFailure.test(value));
                var limit = mayShowAction ? patience.afterAction() : patience.usually();
                var left = shorter(Duration.between(clock.instant(), since.plus(limit)), limit);
                if (!await(left)) break;
                want();
            }
            boolean isSilent = asking != null && clock.instant().isAfter(askedAt.plus(SILENCE));
            return new Latest<>(value, valueAt, new State(answers, isCurrent(), isSilent));
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("WaitNotInLoop") // the caller has the loop
    private boolean await(Duration left) {
        try {
            return left.isPositive() && answered.await(left.toNanos(), NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean isCurrent() {
        return value != null && changes == changesInValue && clock.instant().isBefore(dueAt.plus(GRACE));
    }

    /** Notes a change. Only an answer to a later question is current. */
    void outdate() {
        lock.lock();
        try {
            changes++;
        } finally {
            lock.unlock();
        }
    }

    /** Makes the next question due if the latest answer no longer fits. */
    void outdateIf(Predicate<T> isUnfit) {
        lock.lock();
        try {
            if (asking == null && value != null && isUnfit.test(value)) dueAt = Instant.EPOCH;
        } finally {
            lock.unlock();
        }
    }

    void close() {
        lock.lock();
        try {
            isClosed = true;
            if (asking != null) asking.interrupt();
        } finally {
            lock.unlock();
        }
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
