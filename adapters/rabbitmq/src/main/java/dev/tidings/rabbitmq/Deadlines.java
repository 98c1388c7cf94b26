package dev.tidings.rabbitmq;

import dev.tidings.internal.background.FaultLog;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A check for late publishes, ten times a second. It runs less often while it fails. */
final class Deadlines implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Deadlines.class);
    private static final long EVERY_MILLIS = 100;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("tidings-confirm-deadlines").factory());
    private final Runnable look;
    private final Retry retry = new Retry(LONGEST_WAIT);
    private boolean failing; // only for the clock's thread

    @SuppressWarnings("FutureReturnValueIgnored") // the task ends with close()
    Deadlines(Runnable look) {
        this.look = look;
        clock.scheduleWithFixedDelay(this::lookIfDue, EVERY_MILLIS, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Catches everything, because an exception would end the schedule. */
    @SuppressWarnings("CatchingUnchecked")
    private void lookIfDue() {
        if (retry.waitAt(System.nanoTime()) > 0) return;
        try {
            look.run();
            retry.reset();
            failing = false;
        } catch (Throwable e) {
            retry.failed(System.nanoTime());
            FaultLog.tell(() -> tell(e));
            failing = true;
        }
    }

    /** Logs the stack of a lasting fault only once. */
    private void tell(Throwable fault) {
        if (failing) log.error("internal error; the check for late publishes fails again: {}", Reason.of(fault));
        else log.error("internal error; the check for late publishes failed, trying again with growing pauses", fault);
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
