package dev.tidings.postgres.internal.monitoring;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Work that should continue by itself, but does not. Collecting it takes longer if more work waits.
 *
 * @param sagas sagas that have been due for more than a minute
 * @param failing sagas that failed at least {@link dev.tidings.internal.store.TroubleRecords#FAILURES} times in a row, by
 *     definition
 * @param scheduled scheduled messages that have been due for more than a minute
 * @param blocked subjects that wait for a dead letter, by queue
 * @param daysLeft days whose inbox partition should have been dropped more than a day ago
 */
public record Standstill(
        Overdue sagas, List<Failing> failing, Overdue scheduled, List<Blocked> blocked, List<LocalDate> daysLeft) {

    public Standstill {
        failing = List.copyOf(failing);
        blocked = List.copyOf(blocked);
        daysLeft = List.copyOf(daysLeft);
    }

    /**
     * Overdue work of one kind.
     *
     * @param longest the longest delay; null if nothing is overdue
     */
    public record Overdue(long count, @Nullable Duration longest) {}

    /**
     * The sagas of one definition that fail again and again.
     *
     * @param saga the definition's name
     * @param latest the saga that failed last
     * @param why the reason of that failure
     */
    public record Failing(String saga, long count, UUID latest, String why) {}

    /**
     * The blocked subjects of one queue.
     *
     * @param waiting number of messages behind the dead letters
     */
    public record Blocked(String queue, long subjects, long waiting) {}
}
