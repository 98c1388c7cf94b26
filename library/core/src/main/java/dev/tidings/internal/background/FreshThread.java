package dev.tidings.internal.background;

import static java.util.Objects.requireNonNull;

import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Code of the application on a thread that ends with it. So its thread-locals, its interrupt and a transaction that it
 * leaves open reach no other work. Only the thread that has created this object may call it.
 */
public final class FreshThread<R> implements AutoCloseable {

    private final CountDownLatch ended = new CountDownLatch(1);
    private final Runnable cancel;
    private final Thread thread;
    private volatile @Nullable R value;
    private volatile @Nullable Throwable failure;
    private boolean wasInterrupted;

    /** @param cancel runs before an interrupt of the waiting thread is passed on to the work */
    public FreshThread(Function<Runnable, Thread> start, Callable<R> work, Runnable cancel) {
        this.cancel = cancel;
        this.thread = start.apply(() -> run(work));
    }

    @SuppressWarnings("CatchingUnchecked") // the waiting thread throws it
    private void run(Callable<R> work) {
        try {
            value = work.call();
        } catch (Throwable e) {
            failure = e;
        } finally {
            ended.countDown();
        }
    }

    public Thread thread() {
        return thread;
    }

    /** Waits for the end of the work. Returns false after this time, or after an interrupt. */
    public boolean hasEnded(Environment environment, Duration within) {
        try {
            return environment.await(ended, within);
        } catch (InterruptedException e) {
            passInterruptOn();
            return false;
        }
    }

    /** Waits for the end of the work, and returns its result or throws its failure. */
    public R result() throws Exception {
        while (ended.getCount() > 0) {
            try {
                ended.await();
            } catch (InterruptedException e) {
                passInterruptOn();
            }
        }
        if (failure instanceof Error error) throw error;
        if (failure instanceof Exception exception) throw exception;
        if (failure != null) throw new IllegalStateException(failure);
        return requireNonNull(value);
    }

    private void passInterruptOn() {
        wasInterrupted = true;
        cancel.run();
        thread.interrupt();
    }

    public boolean wasInterrupted() {
        return wasInterrupted;
    }

    /** Gives the waiting thread its interrupt back. */
    @Override
    public void close() {
        if (wasInterrupted) Thread.currentThread().interrupt();
    }
}
