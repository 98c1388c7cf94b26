package dev.tidings.internal.recurring;

import dev.tidings.Message;
import dev.tidings.Recurring;
import dev.tidings.Transaction;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Environment;
import dev.tidings.spi.store.Recurrences;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the ticks of each recurring message take turns in one queue (ADR 46). Thread-safe. */
public final class TickTurns {

    private static final Logger log = LoggerFactory.getLogger(Recurring.class);

    /** The extension of a tick that must run alone. It has the name of the recurring message. */
    static final String EXTENSION = "tidingstick";

    /** Spares the store the ticks behind a quick one. A longer wait would take the threads of other messages. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

    private static final Duration SHORTEST_DELAY = Duration.ofMillis(200);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(1);

    private final @Nullable Recurrences leases;
    private final UnitOfWork unitOfWork;
    private final Environment environment;
    private final Map<String, CountDownLatch> running = new ConcurrentHashMap<>();
    private volatile @Nullable Long warnedAt;

    /** @param leases null if ticks take turns only within this instance */
    public TickTurns(@Nullable Recurrences leases, UnitOfWork unitOfWork, Environment environment) {
        this.leases = leases;
        this.unitOfWork = unitOfWork;
        this.environment = environment;
    }

    /** The right to run a handler, until the close. */
    public interface Turn extends AutoCloseable {

        /** The turn of a message that waits for no other. */
        Turn FREE = new Turn() {};

        /** Throws if another tick may have begun meanwhile. Call it after the handler, in its transaction. */
        default void requireHeld(Transaction tx) throws Exception {}

        @Override
        default void close() {}
    }

    /** A message with a cause has only copied the extension. */
    public static boolean mustRunAlone(Message<?> message) {
        return message.extensions().containsKey(EXTENSION) && message.causationId() == null;
    }

    /**
     * Returns null if another tick has the turn.
     *
     * @param queue the same name on all instances, also while the queue is renamed
     * @param mayWait whether the tick waits a moment for a running one of this instance
     */
    public @Nullable Turn take(String queue, Message<?> tick, boolean mayWait) throws Exception {
        var name = tick.source() + " " + tick.extensions().get(EXTENSION);
        var ended = new CountDownLatch(1);
        long until = environment.nanoTime() + (mayWait ? LONGEST_WAIT.toNanos() : 0);
        for (var other = running.putIfAbsent(name, ended); other != null; other = running.putIfAbsent(name, ended))
            if (!environment.await(other, Duration.ofNanos(until - environment.nanoTime()))) return null;
        Runnable leave = () -> {
            running.remove(name);
            ended.countDown();
        };
        Turn everywhere = null;
        try {
            everywhere =
                    leases == null ? Turn.FREE : new TickLease(queue, name, leases, unitOfWork, environment).take();
            return everywhere == null ? null : new Taken(everywhere, leave);
        } finally {
            if (everywhere == null) leave.run();
        }
    }

    private record Taken(Turn everywhere, Runnable leave) implements Turn {
        @Override
        public void requireHeld(Transaction tx) throws Exception {
            everywhere.requireHeld(tx);
        }

        @Override
        public void close() {
            try {
                everywhere.close();
            } finally {
                leave.run();
            }
        }
    }

    /** Returns the time until a tick asks for its turn again. It grows with the tick's age, so a backlog asks rarely. */
    public Duration delayOf(String queue, Message<?> tick) {
        var age = Duration.between(tick.time(), environment.now());
        if (age.compareTo(Ticks.GRACE) > 0) warnOfBacklog(queue, tick, age);
        long millis = Math.clamp(age.toMillis() / 4, SHORTEST_DELAY.toMillis(), LONGEST_DELAY.toMillis());
        return Duration.ofMillis((long) (millis * (0.5 + environment.random().nextDouble() / 2)));
    }

    private void warnOfBacklog(String queue, Message<?> tick, Duration age) {
        var last = warnedAt;
        if (last != null && environment.nanoTime() - last < Ticks.GRACE.toNanos()) return;
        warnedAt = environment.nanoTime();
        log.warn(
                "late tick waits for another, queue={} {} age={} min. If ticks come faster than their handler ends,"
                        + " change the cron expression, or call allowOverlap()",
                queue,
                tick,
                age.toMinutes());
    }
}
