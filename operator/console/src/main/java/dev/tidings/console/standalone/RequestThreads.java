package dev.tidings.console.standalone;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A bounded number of threads for requests, each for a bounded time. The server reads and writes in them, and an
 * interrupt closes the connection. So a client that stalls loses its thread too.
 */
final class RequestThreads implements Executor, AutoCloseable {

    private final Semaphore free;
    private final Duration longest;
    private final ScheduledThreadPoolExecutor deadlines = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("tidings-console-deadlines").factory());

    RequestThreads(int most, Duration longest) {
        this.free = new Semaphore(most);
        this.longest = longest;
        deadlines.setRemoveOnCancelPolicy(true);
    }

    /** @throws RejectedExecutionException if all threads are busy; the server then closes the connection */
    @Override
    public void execute(Runnable request) {
        if (!free.tryAcquire()) throw new RejectedExecutionException("too many requests at once");
        Thread.ofVirtual().name("tidings-console-request").start(() -> {
            try {
                var deadline = deadlines.schedule(
                        Thread.currentThread()::interrupt, longest.toMillis(), TimeUnit.MILLISECONDS);
                try {
                    request.run();
                } finally {
                    deadline.cancel(false);
                }
            } catch (RejectedExecutionException closed) {
                // the server has closed the connection
            } finally {
                free.release();
            }
        });
    }

    @Override
    public void close() {
        deadlines.shutdownNow();
    }
}
