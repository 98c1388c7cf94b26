package dev.tidings.internal.bridge;

import dev.tidings.ForwardedEvent;
import dev.tidings.Sink;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One send, which ends within its time. It runs on the handler's thread, which has the trace and the log context. Many
 * clients block before they return their future, so a second thread interrupts it when the time is up.
 */
final class TimedSend {

    private static final Duration GRACE = Duration.ofSeconds(1);

    private final Duration timeout;
    private final Consumer<Throwable> whenStuck;
    private final Environment environment;
    private final Thread sender = Thread.currentThread();
    private final CountDownLatch ended = new CountDownLatch(1);
    private boolean isLate; // guarded by this

    /** @param whenStuck hears of a send that ignores its interrupt */
    TimedSend(Duration timeout, Consumer<Throwable> whenStuck, Environment environment) {
        this.whenStuck = whenStuck;
        this.timeout = timeout;
        this.environment = environment;
    }

    /**
     * Returns null if the other side has the event.
     *
     * @throws InterruptedException at a shutdown
     */
    @SuppressWarnings("CatchingUnchecked") // a missing class of the client must not park the event either
    @Nullable
    Throwable failureOf(Sink sink, ForwardedEvent event) throws InterruptedException {
        Thread.ofVirtual().name("tidings-send-timeout").start(this::watch);
        Throwable failure = null;
        try {
            send(sink, event);
        } catch (Throwable e) {
            failure = unwrapped(e);
        }
        if (end()) return failure == null ? null : late();
        if (failure instanceof InterruptedException shutdown) throw shutdown;
        return failure;
    }

    private void send(Sink sink, ForwardedEvent event) throws Exception {
        var stage = sink.send(event);
        if (stage == null) throw new NullPointerException("the sink has returned null instead of a CompletionStage");
        var result = stage.toCompletableFuture();
        try {
            await(result);
        } finally {
            result.cancel(true);
        }
    }

    private void await(CompletableFuture<?> result) throws Exception {
        var answered = new CountDownLatch(1);
        var unused = result.whenComplete((nothing, failure) -> answered.countDown());
        if (!environment.await(answered, timeout)) throw late();
        result.get();
    }

    private TimeoutException late() {
        return new TimeoutException("the sink has not answered within " + timeout.toMillis() + " ms");
    }

    private static Throwable unwrapped(Throwable failure) {
        var cause = failure.getCause();
        boolean isWrapper = failure instanceof ExecutionException || failure instanceof CompletionException;
        // Only the interrupt of this thread means a shutdown.
        return isWrapper && cause != null && !(cause instanceof InterruptedException) ? unwrapped(cause) : failure;
    }

    private void watch() {
        try {
            if (environment.await(ended, timeout)) return;
            interrupt();
            for (var wait = GRACE; !environment.await(ended, wait); wait = timeout.plus(GRACE))
                whenStuck.accept(
                        new TimeoutException(
                                late().getMessage()
                                        + ", and ignores its interrupt. Give its client a timeout, and wait with get() instead of join()"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void interrupt() {
        if (ended.getCount() == 0) return;
        isLate = true;
        sender.interrupt();
    }

    /** Returns whether the time was up. No interrupt of the watch reaches the commit. */
    private synchronized boolean end() {
        ended.countDown();
        if (isLate) Thread.interrupted();
        return isLate;
    }
}
