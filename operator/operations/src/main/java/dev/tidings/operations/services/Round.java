package dev.tidings.operations.services;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The same work on several databases at once, with one deadline.
 *
 * <p>Late work is not interrupted. An interrupt closes the socket of a virtual thread, so the driver would never cancel
 * its statement, and the session would stay on the server for as long as it waits for a lock.
 */
record Round<T>(List<T> results, List<Outage> late) {

    interface Work<T> {
        /** @param isOver whether nobody waits for the result any more */
        T on(Database database, BooleanSupplier isOver);
    }

    static <T> Round<T> of(List<Database> databases, Duration deadline, Work<T> work) {
        var isOver = new AtomicBoolean();
        long end = System.nanoTime() + deadline.toNanos();
        var tasks = new ArrayList<FutureTask<T>>();
        for (var database : databases) {
            var task = new FutureTask<>(() -> work.on(database, isOver::get));
            Thread.ofVirtual().name("tidings-console-question").start(task);
            tasks.add(task);
        }
        var round = new Round<T>(new ArrayList<>(), new ArrayList<>());
        try {
            for (int i = 0; i < tasks.size(); i++) round.await(tasks.get(i), databases.get(i), end);
            return round;
        } finally {
            isOver.set(true);
        }
    }

    private void await(FutureTask<T> task, Database database, long end) {
        try {
            results.add(task.get(end - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException | InterruptedException e) {
            if (e instanceof InterruptedException) Thread.currentThread().interrupt();
            late.add(new Outage(
                    database.about(), "no answer in time", "Try again. If it fails again, see the database's log."));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) throw unchecked;
            if (e.getCause() instanceof Error error) throw error;
            throw new IllegalStateException(e);
        }
    }
}
