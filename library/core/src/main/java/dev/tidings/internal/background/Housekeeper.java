package dev.tidings.internal.background;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the periodic jobs of an instance in one loop. They take turns, so they usually need one connection. A job that
 * takes longer than its turn goes on beside the others. Thread-safe; {@link #start} and {@link #close} are idempotent.
 */
public final class Housekeeper {
    private static final Logger log = LoggerFactory.getLogger(Housekeeper.class);
    private static final Duration TURN = Duration.ofMillis(250);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration CLOSES_WITHIN = Duration.ofSeconds(1);
    private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

    private final Environment environment;
    private final List<Job> jobs = new CopyOnWriteArrayList<>();
    private final BackgroundTask task;
    private final AtomicBoolean isRunning = new AtomicBoolean();
    private final CountDownLatch closing = new CountDownLatch(1);

    public Housekeeper(Environment environment) {
        this.environment = environment;
        this.task = BackgroundTask.of(
                "tidings-housekeeper", environment, new FailurePauses(FIRST_PAUSE, FIRST_PAUSE), this::round);
    }

    /** Adds a job that is first due at the start. Returns a call that makes it due at once. */
    public Runnable add(String name, Chore chore) {
        var job = new Job("tidings-" + name, chore);
        jobs.add(job);
        return job::wake;
    }

    public void start() {
        if (task.isStopping() || jobs.isEmpty()) return;
        isRunning.set(true);
        task.start();
    }

    /** Lets a long job rest between two steps. Returns false if it must end. */
    public boolean rest(Duration time) {
        try {
            return !environment.await(closing, time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Ends all jobs, and waits a second at most for them. */
    public void close() {
        task.stop();
        closing.countDown();
        if (!isRunning.getAndSet(false)) return;
        var ended = new CountDownLatch(jobs.size());
        for (var job : jobs) Thread.ofVirtual().name(job.name).start(() -> job.end(ended));
        try {
            environment.await(ended, CLOSES_WITHIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration round() throws InterruptedException {
        for (var job : jobs) if (!task.isStopping() && job.untilDue() <= 0) job.takeTurn();
        return Duration.ofNanos(jobs.stream().mapToLong(Job::untilDue).min().orElseThrow());
    }

    private final class Job {
        private final String name;
        private final Chore chore;
        private final FailurePauses pauses;
        private final Semaphore idle = new Semaphore(1);
        private volatile boolean isWanted = true;
        private volatile long dueAt;

        Job(String name, Chore chore) {
            this.name = name;
            this.chore = chore;
            this.pauses = new FailurePauses(FIRST_PAUSE, chore.longestPause());
        }

        void wake() {
            isWanted = true;
            task.wake();
        }

        long untilDue() {
            if (idle.availablePermits() == 0) return UNTIL_WOKEN.toNanos();
            return isWanted ? 0 : dueAt - environment.nanoTime();
        }

        void takeTurn() throws InterruptedException {
            if (!idle.tryAcquire()) return;
            try {
                Thread.ofVirtual().name(name).start(this::run);
            } catch (RuntimeException | Error e) {
                idle.release();
                throw e;
            }
            if (environment.tryAcquire(idle, 1, TURN)) idle.release();
        }

        @SuppressWarnings("CatchingUnchecked") // an Error must not end the job
        private void run() {
            isWanted = false;
            try {
                dueAt = chore.run().toNanos() + environment.nanoTime();
                pauses.over();
            } catch (Throwable e) {
                var pause = pauses.pause();
                dueAt = environment.nanoTime() + pause.toNanos();
                if (!task.isStopping()) BackgroundTask.logFailure(name, pause, e, pauses);
            } finally {
                idle.release();
                task.wake();
            }
        }

        /** Keeps the permit, so that no run follows. */
        void end(CountDownLatch ended) {
            try {
                if (environment.tryAcquire(idle, 1, CLOSES_WITHIN)) chore.end();
            } catch (InterruptedException | RuntimeException | Error e) {
                FaultLog.tell(() -> log.warn("background task failed while stopping, task={}: {}", name, e.toString()));
            } finally {
                ended.countDown();
            }
        }
    }
}
