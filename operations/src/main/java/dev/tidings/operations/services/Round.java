package dev.tidings.operations.services;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** The same work on several databases at once, with one deadline. */
record Round<T>(List<T> results, List<Outage> late) {

    static <T> Round<T> of(List<Database> databases, Duration deadline, Function<Database, T> work) {
        long end = System.nanoTime() + deadline.toNanos();
        var tasks = new ArrayList<FutureTask<T>>();
        for (var database : databases) {
            var task = new FutureTask<>(() -> work.apply(database));
            Thread.ofVirtual().name("tidings-console-question").start(task);
            tasks.add(task);
        }
        var round = new Round<T>(new ArrayList<>(), new ArrayList<>());
        try {
            for (int i = 0; i < tasks.size(); i++) round.await(tasks.get(i), databases.get(i), end);
            return round;
        } finally {
            for (var task : tasks) task.cancel(true);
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
