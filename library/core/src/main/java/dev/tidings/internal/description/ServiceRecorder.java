package dev.tidings.internal.description;

import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.publish.PublishedTypes;
import dev.tidings.internal.store.ServiceRecords;
import dev.tidings.spi.Environment;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what a service consists of: at its start, when it first publishes a type, and every minute. A failure never
 * stops the service, because only operators read the record.
 */
public final class ServiceRecorder implements Chore {

    private static final Logger log = LoggerFactory.getLogger(ServiceRecorder.class);

    private static final Duration RENEWAL = Duration.ofMinutes(1);
    private static final Duration AFTER_OUTAGE = Duration.ofSeconds(2);

    private final ServiceRecords records;
    private final URI source;
    private final ServiceDescription description;
    private final PublishedTypes published;
    private final Environment environment;
    private final Comparison comparison;
    private int recordedTypes;
    private boolean isFailing;
    private long dueAt;
    private boolean hasWarned;

    /** How far the instance has compared its queues with the record. Any thread may ask. */
    public interface Comparison {

        /** Until then, lasting queues are left out. A recorded queue without bindings counts as one whose work has moved. */
        boolean isCompared();

        /** Until then, the bindings of the queue are left out, because a recorded binding counts as bound. */
        boolean isSettled(String queue);
    }

    public ServiceRecorder(
            ServiceRecords records,
            URI source,
            ServiceDescription description,
            PublishedTypes published,
            Comparison comparison,
            Environment environment) {
        this.records = records;
        this.source = source;
        this.description = description;
        this.published = published;
        this.comparison = comparison;
        this.environment = environment;
    }

    /**
     * Records before it returns, because the process may end at any moment after its start.
     *
     * @param isDatabaseUp if false, the start does not wait for the database again
     */
    public void start(boolean isDatabaseUp) {
        if (isDatabaseUp) record();
        dueAt = environment.nanoTime() + (isDatabaseUp && !isFailing ? RENEWAL.toNanos() : 0);
    }

    private List<ServiceRecords.Queue> settledQueues() {
        return description.queues().stream()
                .filter(each -> !each.isLasting() || comparison.isCompared())
                .map(each -> !each.isLasting() || comparison.isSettled(each.name())
                        ? each
                        : new ServiceRecords.Queue(each.name(), each.saga(), true, List.of()))
                .toList();
    }

    private boolean hasNews() {
        return !isFailing && published.all().size() > recordedTypes;
    }

    @Override
    public Duration run() {
        var untilRecord = Duration.ofNanos(dueAt - environment.nanoTime());
        if (hasNews() || !untilRecord.isPositive()) {
            untilRecord = record();
            dueAt = environment.nanoTime() + untilRecord.toNanos();
        }
        return untilRecord;
    }

    @Override
    public void end() {
        hasWarned = true; // the pool may be closed by now
        if (hasNews()) record();
    }

    /** Returns the time until the next attempt. */
    private Duration record() {
        var observed = published.all();
        try {
            records.record(source, settledQueues(), description.publications(observed), description.steps());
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
            if (!hasWarned)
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
