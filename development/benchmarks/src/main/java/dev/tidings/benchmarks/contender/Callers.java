package dev.tidings.benchmarks.contender;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs the calls of a steady load, each on a virtual thread, so that a slow call does not delay the next. */
final class Callers implements AutoCloseable {

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicReference<@Nullable RuntimeException> firstFailure = new AtomicReference<>();

    void start(Runnable call) {
        threads.execute(() -> {
            try {
                call.run();
            } catch (RuntimeException e) {
                firstFailure.compareAndSet(null, e);
            }
        });
    }

    /** Waits for all calls, and throws the first failure. Its messages would otherwise look as if they were lost. */
    @Override
    public void close() {
        threads.close();
        var failure = firstFailure.get();
        if (failure != null) throw failure;
    }
}
