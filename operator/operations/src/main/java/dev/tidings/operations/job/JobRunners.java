package dev.tidings.operations.job;

import dev.tidings.operations.Service;
import dev.tidings.operations.services.Database;
import dev.tidings.operations.services.Services;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** A {@link JobRunner} for each database, so that one that is down delays no other. Thread-safe. */
public final class JobRunners implements AutoCloseable {

    /** Between two looks for new schemas. Pages look too, so this matters only while nobody watches. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMinutes(1);

    private final List<JobRunner> runners;

    private JobRunners(List<JobRunner> runners) {
        this.runners = runners;
    }

    public static JobRunners start(Services services) {
        return new JobRunners(services.databases().stream()
                .map(database -> new JobRunner(new Known(services, database)).start())
                .toList());
    }

    /** Used by one runner's thread. */
    private static final class Known implements Supplier<List<Service>> {

        private final Services services;
        private final Database database;
        private long lookAt = System.nanoTime();

        Known(Services services, Database database) {
            this.services = services;
            this.database = database;
        }

        @Override
        public List<Service> get() {
            boolean looks = System.nanoTime() - lookAt >= 0;
            var known = services.in(database, looks);
            if (looks && !known.isEmpty()) lookAt = System.nanoTime() + BETWEEN_LOOKS.toNanos();
            return known;
        }
    }

    /** See {@link JobRunner#wake}. */
    public void wake(Service service) {
        for (var runner : runners) runner.wake(service);
    }

    @Override
    public void close() {
        runners.forEach(JobRunner::close);
    }
}
