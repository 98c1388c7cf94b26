package dev.tidings.internal.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BackgroundTaskTest {

    private static final Duration SOON = Duration.ofMillis(1);
    private static final Duration NEVER = Duration.ofDays(1);
    private static final Duration LONGEST = Duration.ofMinutes(2);

    private final AtomicInteger passes = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicBoolean interrupted = new AtomicBoolean();
    private final CountDownLatch ended = new CountDownLatch(1);
    private BackgroundTask task = task(() -> NEVER);

    @AfterEach
    void stop() {
        task.stop();
        task.interrupt();
    }

    @Test
    void an_error_does_not_end_the_task() {
        task = task(() -> {
            if (passes.incrementAndGet() < 4) throw new LinkageError("as this test wants it");
            return NEVER;
        });

        task.start();

        await().until(() -> passes.get() == 4);
        assertThat(failures).hasValue(3);
    }

    @Test
    void an_interrupt_without_a_stop_does_not_end_it() {
        task = task(() -> {
            if (passes.incrementAndGet() == 1) throw new InterruptedException("as this test wants it");
            return NEVER;
        });

        task.start();

        await().until(() -> passes.get() == 2);
    }

    /** Some code that a pass calls restores the interrupt before it throws. */
    @Test
    void a_leftover_interrupt_does_not_end_it() {
        task = task(() -> {
            if (passes.incrementAndGet() > 3) return NEVER;
            Thread.currentThread().interrupt();
            throw new IllegalStateException("as this test wants it");
        });

        task.start();

        await().until(() -> passes.get() == 4);
    }

    @Test
    void it_sleeps_until_it_is_woken() {
        task = task(() -> {
            passes.incrementAndGet();
            return NEVER;
        });
        task.start();
        await().until(() -> passes.get() == 1);

        task.wake();

        await().until(() -> passes.get() == 2);
    }

    @Test
    void a_stop_ends_the_sleep_and_prevents_passes() throws InterruptedException {
        task = task(() -> {
            passes.incrementAndGet();
            return NEVER;
        });
        task.start();
        await().until(() -> passes.get() == 1);

        task.stop();

        assertThat(task.awaitEnd(LONGEST)).isTrue();
        assertThat(passes).hasValue(1);
        assertThat(ended.getCount()).isZero();
        assertThat(interrupted).isFalse();
    }

    @Test
    void a_pass_that_does_not_end_is_interrupted() throws InterruptedException {
        task = task(() -> {
            passes.incrementAndGet();
            new CountDownLatch(1).await();
            return NEVER;
        });
        task.start();
        await().until(() -> passes.get() == 1);

        task.stop();
        assertThat(task.awaitEnd(SOON)).isFalse();
        task.interrupt();

        assertThat(task.awaitEnd(LONGEST)).isTrue();
        assertThat(interrupted).isTrue();
    }

    @Test
    void a_stopped_task_never_starts() throws InterruptedException {
        task = task(() -> {
            passes.incrementAndGet();
            return NEVER;
        });

        task.stop();
        task.start();

        assertThat(task.awaitEnd(SOON)).isTrue();
        assertThat(passes).hasValue(0);
    }

    private interface Work {
        Duration run() throws Exception;
    }

    private BackgroundTask task(Work work) {
        var setbacks = new FailurePauses(SOON, SOON);
        return BackgroundTask.of("test", Environment.system(), setbacks, new BackgroundTask.Pass() {
            @Override
            public Duration run() throws Exception {
                return work.run();
            }

            @Override
            public void failed() {
                failures.incrementAndGet();
            }

            @Override
            public void end(boolean wasInterrupted) {
                interrupted.set(wasInterrupted);
                ended.countDown();
            }
        });
    }
}
