package dev.tidings.internal.description;

import dev.tidings.UnavailableException;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.publish.PublishedTypes;
import dev.tidings.spi.Environment;
import dev.tidings.spi.store.ServiceRecords;
import java.net.URI;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what a service consists of: at its start, when it first publishes a type, and every minute. A failure never
 * stops the service, because only operators read the record. Thread-safe.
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
    private final BackgroundTask task;
    private volatile int recordedTypes;
    private volatile boolean isFailing;

    // The start uses these, and then only the task.
    private boolean isFresh;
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
        this.task = BackgroundTask.of(
                "tidings-description", environment, new FailurePauses(AFTER_OUTAGE, RENEWAL), new Renewal());
    }

    /**
     * Records before it returns, because the process may end at any moment after its start.
     *
     * @param isDatabaseUp if false, the start does not wait for the database again
     */
    public void start(boolean isDatabaseUp) {
        published.whenNew(task::wake);
        if (isDatabaseUp) record();
        isFresh = isDatabaseUp && !isFailing;
        task.start();
    }

    /** Waits a second at most, and only for a type that was first published just now. */
    public void close() {
        task.stop();
        try {
            if (hasNews()) task.awaitEnd(CLOSES_WITHIN);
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
            if (!isFresh) return record();
            isFresh = false;
            return RENEWAL;
        }

        @Override
        public void end(boolean interrupted) {
            if (hasNews()) record();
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
