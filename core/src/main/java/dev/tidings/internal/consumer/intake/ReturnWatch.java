package dev.tidings.internal.consumer.intake;

import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.spi.Environment;
import dev.tidings.spi.store.Returns;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Asks the store which queues have messages that are due soon, so that idle queues share one query. It only saves work:
 * without a recent answer, each {@link ReturnReader} polls for itself. Thread-safe.
 */
public final class ReturnWatch {

    private static final Duration EVERY = ReturnReader.LONGEST_SLEEP;

    /** Lasts until the next answer, if that takes less than a second. */
    private static final Duration TRUSTED_FOR = EVERY.multipliedBy(2);

    private static final Duration LONGEST_AFTER_FAILURE = Duration.ofSeconds(5);

    private final Returns returns;
    private final List<ReturnReader> readers;
    private final Set<String> queues;
    private final BackgroundTask task;

    public ReturnWatch(Returns returns, List<ReturnReader> readers, Environment environment) {
        this.returns = returns;
        this.readers = List.copyOf(readers);
        this.queues = readers.stream().map(ReturnReader::queue).collect(toUnmodifiableSet());
        this.task = BackgroundTask.of(
                "tidings-retries", environment, new FailurePauses(EVERY, LONGEST_AFTER_FAILURE), this::look);
    }

    public void start() {
        if (!readers.isEmpty()) task.start();
    }

    public void stop() {
        task.stop();
    }

    private Duration look() throws SQLException {
        var due = returns.dueQueues(queues, EVERY);
        for (var reader : readers) {
            if (due.contains(reader.queue())) reader.somethingIsDue();
            else reader.nothingIsDue(TRUSTED_FOR);
        }
        return EVERY;
    }
}
