package dev.tidings.internal.codec;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Runs the calls of one codec on other threads, so that a silent registry holds no caller for long. An overdue call goes on,
 * because its answer fills the serializer's cache for the next. Meanwhile other calls get only a moment, which is enough
 * for a schema that is in the cache. Thread-safe.
 */
final class CodecCalls {

    private static final Duration DEADLINE = Duration.ofSeconds(2);
    private static final Duration BESIDE_OVERDUE = Duration.ofMillis(200);
    private static final Duration INTERRUPT_AFTER = Duration.ofSeconds(30);
    private static final int MOST_OVERDUE = 256;

    private static final String THREAD = "tidings-codec";

    private final Environment environment;
    private final AtomicInteger overdue = new AtomicInteger();

    CodecCalls(Environment environment) {
        this.environment = environment;
    }

    <R extends @Nullable Object> R run(Callable<R> call)
            throws ExecutionException, TimeoutException, InterruptedException {
        int before = overdue.get();
        if (before >= MOST_OVERDUE) throw new TimeoutException("its earlier calls have not returned");
        var ended = new CountDownLatch(1);
        var task = new FutureTask<>(call) {
            @Override
            protected void done() {
                ended.countDown();
            }
        };
        var thread = Thread.ofVirtual().name(THREAD).start(task);
        var deadline = before == 0 ? DEADLINE : BESIDE_OVERDUE;
        try {
            if (environment.await(ended, deadline)) return task.get();
        } catch (InterruptedException e) {
            thread.interrupt();
            throw e;
        }
        overdue.incrementAndGet();
        Thread.ofVirtual()
                .name(THREAD)
                .start(() -> follow(thread, ended, before == 0 ? INTERRUPT_AFTER : Duration.ZERO));
        throw new TimeoutException("no answer within " + deadline.toMillis() + " ms"
                + (before == 0 ? "" : ", while an earlier call is overdue"));
    }

    /** A call that ignores the interrupt is forgotten, so that it does not shut the codec for ever. */
    private void follow(Thread thread, CountDownLatch ended, Duration patience) {
        try {
            if (environment.await(ended, patience)) return;
            thread.interrupt();
            environment.await(ended, INTERRUPT_AFTER);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            overdue.decrementAndGet();
        }
    }
}
