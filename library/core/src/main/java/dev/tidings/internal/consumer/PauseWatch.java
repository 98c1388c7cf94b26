package dev.tidings.internal.consumer;

import dev.tidings.Pauses;
import dev.tidings.Subscription;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the gate of each paused subscription until a person resumes it. Its looks also tell the consumers whether the
 * database answers.
 */
final class PauseWatch {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final Duration EVERY = Duration.ofSeconds(4);

    /** Consumers wait for the database, so its return must be seen soon. */
    private static final Duration DURING_OUTAGE = Duration.ofSeconds(1);

    private static final Duration FIRST_LOOK = Duration.ofSeconds(5);

    /** How long busy handlers explain the silence. A framework may run them without any connection. */
    private static final Duration LONGEST_EXCUSE = Duration.ofMinutes(5);

    private final Pauses pauses;
    private final HandlerWatch handlers;
    private final List<QueueConsumer> consumers;
    private final Environment environment;
    private final BackgroundTask task;
    private final CountDownLatch firstLook = new CountDownLatch(1);
    private boolean isOutage; // for the task only
    private volatile boolean hasLooked;
    private volatile long answeredAt; // any thread may read it

    /** @param consumers paused until the first look, so that a restart does not end a pause */
    PauseWatch(Pauses pauses, List<QueueConsumer> consumers, HandlerWatch handlers, Environment environment) {
        this.pauses = pauses;
        this.consumers = consumers;
        this.handlers = handlers;
        this.environment = environment;
        this.answeredAt = environment.nanoTime();
        this.task = BackgroundTask.of("tidings-pauses", environment, new FailurePauses(EVERY, EVERY), this::look);
    }

    /** Waits for the first look, up to five seconds, so that consumers usually run when the start returns. */
    void start() {
        task.start();
        if (task.isStopping()) return;
        try {
            environment.await(firstLook, FIRST_LOOK);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    boolean hasLooked() {
        return hasLooked;
    }

    void close() {
        task.stop();
    }

    /** Returns whether the look that followed the last answer has waited for three seconds. */
    boolean isUnanswered() {
        return environment.nanoTime() - answeredAt > EVERY.plusSeconds(3).toNanos();
    }

    private Duration look() {
        try {
            var reasons = pauses.list().stream().collect(Collectors.toMap(Pauses.Pause::queue, Pauses.Pause::why));
            for (var consumer : consumers) {
                var why = reasons.get(consumer.queue());
                apply(consumer, why != null ? why : consumer.whyStandBack());
                consumer.databaseIsSilent(false); // after the pause, or the consumer would fetch in between
            }
            hasLooked = true;
            isOutage = false;
            answeredAt = environment.nanoTime();
            return EVERY;
        } catch (RuntimeException e) {
            log.debug("cannot read paused subscriptions: {}", e.toString());
            boolean isSilent = DatabaseOutage.asUnavailable(e) instanceof UnavailableException;
            isOutage = isSilent && (isOutage || !mayPoolBeUsedUp());
            for (var consumer : consumers) {
                consumer.databaseIsSilent(isOutage);
                if (!hasLooked) consumer.setPaused(false); // some handlers need no database
            }
            return isSilent ? DURING_OUTAGE : EVERY;
        } finally {
            firstLook.countDown();
        }
    }

    /** A pool throws the same exception if the database is down and if handlers have all connections. */
    private boolean mayPoolBeUsedUp() {
        return handlers.isConnectionInUse() && environment.nanoTime() - answeredAt < LONGEST_EXCUSE.toNanos();
    }

    private void apply(QueueConsumer consumer, @Nullable String why) {
        if (!consumer.setPaused(why != null)) return;
        var queue = consumer.queue();
        if (why != null) log.warn("subscription paused, queue={} reason={}", queue, why);
        else if (hasLooked) log.info("subscription resumed, queue={}", queue);
    }
}
