package dev.tidings.internal.background;

import dev.tidings.internal.text.HiddenTexts;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a {@link Pass} in the background until it is stopped. It survives every failure, even an {@link Error}, and
 * pauses after it. Each pause is up to twice as long as the one before.
 *
 * <p>Thread-safe. {@link #start} and {@link #stop} are idempotent. A stopped task does not start again. A pass may stop
 * its own task.
 */
public final class BackgroundTask {

    private static final Logger log = LoggerFactory.getLogger(BackgroundTask.class);

    private final String name;
    private final Environment environment;
    private final FailurePauses setbacks;
    private final Pass pass;
    private final boolean hasOwnThread;
    private final Semaphore woken = new Semaphore(0);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean stopping;
    private @Nullable Thread thread; // guarded by this

    /** One round of the work. All methods run on the task's thread. */
    @FunctionalInterface
    public interface Pass {

        /**
         * Does one round of the work.
         *
         * @return the sleep until the next pass, zero for none; {@link BackgroundTask#wake} ends it early
         */
        Duration run() throws Exception;

        /** Called after a failure, before the pause. */
        default void failed() {}

        /**
         * Called after the last pass.
         *
         * @param interrupted whether {@link BackgroundTask#interrupt} ended that pass
         */
        default void end(boolean interrupted) {}
    }

    private BackgroundTask(
            String name, Environment environment, FailurePauses setbacks, Pass pass, boolean hasOwnThread) {
        this.name = name;
        this.environment = environment;
        this.setbacks = setbacks;
        this.pass = pass;
        this.hasOwnThread = hasOwnThread;
    }

    /**
     * Creates a task on a virtual thread.
     *
     * @param name names the thread, also in log lines
     * @param setbacks the pauses after failures
     */
    public static BackgroundTask of(String name, Environment environment, FailurePauses setbacks, Pass pass) {
        return new BackgroundTask(name, environment, setbacks, pass, false);
    }

    /** As {@link #of}, on a platform thread of its own, so that busy handlers do not delay it. */
    public static BackgroundTask onOwnThread(String name, Environment environment, FailurePauses setbacks, Pass pass) {
        return new BackgroundTask(name, environment, setbacks, pass, true);
    }

    public synchronized void start() {
        if (thread != null || stopping) return;
        thread = hasOwnThread
                ? environment.start(name, this::repeat)
                : Thread.ofVirtual().name(name).start(this::repeat);
    }

    /** Ends the sleep of the task, or skips the next one. Does not shorten a pause after a failure. */
    public void wake() {
        woken.release();
    }

    /** Prevents further passes and returns at once. */
    public void stop() {
        stopping = true;
        woken.release();
    }

    public boolean isStopping() {
        return stopping;
    }

    /** Waits until a stopped task has ended. Returns false if it still runs, and true at once on its own thread. */
    public boolean awaitEnd(Duration atMost) throws InterruptedException {
        var running = started();
        return running == null || running.equals(Thread.currentThread()) || environment.await(ended, atMost);
    }

    /** Interrupts the current pass of a stopped task. */
    public void interrupt() {
        var running = started();
        if (running != null) running.interrupt();
    }

    private synchronized @Nullable Thread started() {
        return thread;
    }

    @SuppressWarnings("CatchingUnchecked") // the caller that stops the task waits for its end
    private void repeat() {
        boolean interrupted = false;
        try {
            while (!stopping) interrupted = isInterruptedOnce();
            pass.end(interrupted);
        } catch (Throwable e) {
            FaultLog.tell(() -> log.warn("background task failed while stopping, task={}: {}", name, e.toString(), e));
        } finally {
            ended.countDown();
        }
    }

    /**
     * Catches everything: a lack of memory may be temporary, and an interrupt may be left over from code that the pass
     * called.
     */
    @SuppressWarnings("CatchingUnchecked")
    private boolean isInterruptedOnce() {
        try {
            runOnce();
            return false;
        } catch (InterruptedException e) {
            return stopping;
        } catch (Throwable e) {
            return false;
        }
    }

    @SuppressWarnings("CatchingUnchecked")
    private void runOnce() throws InterruptedException {
        Throwable failure;
        try {
            var sleep = pass.run();
            setbacks.over();
            if (sleep.isPositive() && environment.tryAcquire(woken, 1, sleep)) woken.drainPermits();
            return;
        } catch (InterruptedException e) {
            if (stopping) throw e;
            failure = e;
        } catch (Throwable e) {
            failure = e;
        }
        if (!stopping) recover(failure);
    }

    private void recover(Throwable failure) throws InterruptedException {
        var pause = setbacks.pause();
        logFailure(name, pause, failure, setbacks);
        FaultLog.tell(pass::failed);
        pause(pause);
    }

    static void logFailure(String name, Duration pause, Throwable failure, FailurePauses setbacks) {
        FaultLog.tell(() -> log.warn(
                "background task failed, task={} retryWithin={} ms: {}",
                name,
                pause.toMillis(),
                HiddenTexts.without(failure, failure.toString()),
                setbacks.unknownStack(failure)));
    }

    /**
     * Pauses the task, on its own thread. {@link #stop} ends the pause early. {@link #wake} leaves it alone, because
     * its callers know nothing of the failure.
     *
     * @param longest the pause takes half of this time to all of it, at random
     */
    public void pause(Duration longest) throws InterruptedException {
        long nanos = (long) (longest.toNanos() * (0.5 + environment.random().nextDouble() / 2));
        long until = environment.nanoTime() + nanos;
        for (long left = nanos; left > 0 && !stopping; left = until - environment.nanoTime())
            if (environment.tryAcquire(woken, 1, Duration.ofNanos(left))) woken.drainPermits();
    }
}
