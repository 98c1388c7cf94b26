package dev.tidings.internal.description;

import dev.tidings.UnavailableException;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.publish.PublishedTypes;
import dev.tidings.spi.Environment;
import dev.tidings.spi.store.ServiceRecords;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what a service consists of: at its start, when it first publishes a type, and every minute. A failure never
 * stops the service, because only operators read the record. Its task also runs the {@link TrendReporter}.
 * Thread-safe.
 */
public final class ServiceRecorder {

    private static final Logger log = LoggerFactory.getLogger(ServiceRecorder.class);

    private static final Duration RENEWAL = Duration.ofMinutes(1);
    private static final Duration AFTER_OUTAGE = Duration.ofSeconds(2);
    private static final Duration CLOSES_WITHIN = Duration.ofSeconds(1);

    private final ServiceRecords records;
    private final URI source;
    private final ServiceDescription description;
    private final PublishedTypes published;
    private final Environment environment;
    private final BackgroundTask task;
    private volatile @Nullable TrendReporter trends;
    private volatile int recordedTypes;
    private volatile boolean isFailing;

    // The start uses these, and then only the task.
    private long dueAt;
    private boolean hasWarned;

    public ServiceRecorder(
            ServiceRecords records,
            URI source,
            ServiceDescription description,
            PublishedTypes published,
            Environment environment) {
        this.records = records;
        this.source = source;
        this.description = description;
        this.published = published;
        this.environment = environment;
        this.task = BackgroundTask.of(
                "tidings-description", environment, new FailurePauses(AFTER_OUTAGE, RENEWAL), new Renewal());
    }

    /**
     * Records before it returns, because the process may end at any moment after its start.
     *
     * @param isDatabaseUp if false, the start does not wait for the database again
     * @param trends null if the store keeps none
     */
    public void start(boolean isDatabaseUp, @Nullable TrendReporter trends) {
        this.trends = trends;
        published.whenNew(task::wake);
        if (isDatabaseUp) record();
        dueAt = environment.nanoTime() + (isDatabaseUp && !isFailing ? RENEWAL.toNanos() : 0);
        task.start();
    }

    /** Waits a second at most, for the last counts and for a type that was first published just now. */
    public void close() {
        task.stop();
        try {
            if (hasNews() || (trends != null && !trends.isFailing())) task.awaitEnd(CLOSES_WITHIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean hasNews() {
        return !isFailing && published.all().size() > recordedTypes;
    }

    private final class Renewal implements BackgroundTask.Pass {

        @Override
        public Duration run() {
            var untilRecord = Duration.ofNanos(dueAt - environment.nanoTime());
            if (hasNews() || !untilRecord.isPositive()) {
                untilRecord = record();
                dueAt = environment.nanoTime() + untilRecord.toNanos();
            }
            var untilReport = trends == null ? untilRecord : trends.run();
            return untilReport.compareTo(untilRecord) < 0 ? untilReport : untilRecord;
        }

        @Override
        public void end(boolean interrupted) {
            if (hasNews()) record();
            if (trends != null) trends.end();
        }
    }

    /** Returns the time until the next attempt. */
    private Duration record() {
        var observed = published.all();
        try {
            records.record(source, description.queues(), description.publications(observed), description.steps());
            recordedTypes = observed.size();
            isFailing = false;
            hasWarned = false;
            return RENEWAL;
        } catch (UnavailableException e) {
            isFailing = true;
            log.debug("service not recorded yet, source={}: {}", source, e.getMessage()); // other parts log the outage
            return AFTER_OUTAGE;
        } catch (RuntimeException e) {
            isFailing = true;
            if (!hasWarned && !task.isStopping())
                log.warn(
                        "service not recorded, source={}; the doctor and the console may miss its queues. If a right"
                                + " is missing, see docs/operations/least-privileges.md: {}",
                        source,
                        e.toString());
            hasWarned = true;
            return RENEWAL;
        }
    }
}
