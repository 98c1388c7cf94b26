package dev.tidings.internal.cursor;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The store's record of the {@link QueueCursors}. Each call is a transaction of its own. Thread-safe. */
public interface CursorRecords {

    /** The store keeps the report of an instance for this time, also after its end. */
    Duration REPORTS_LAST = Duration.ofMinutes(5);

    /** Stores how far an instance has read its queues, and then reads as {@link #read} does. */
    Snapshot report(String instance, List<Progress> queues) throws SQLException;

    Snapshot read() throws SQLException;

    /**
     * Replaces the state of a queue. It refuses on another server, which may lack what the caller has looked up.
     *
     * @param revision the one that the caller has read; 0 for a new queue
     * @return false if the revision or the server is another one
     */
    boolean write(Stored next, long revision, String server) throws SQLException;

    /** @param revision random, so that a database that goes back in time does not repeat one */
    record Stored(QueueCursors state, long revision, Instant holdsTimersUntil) {}

    /** @param server changes with each restart, failover and restore of the database */
    record Snapshot(Instant now, String server, List<Stored> queues, List<Report> reports) {

        public @Nullable Stored of(String queue) {
            return queues.stream()
                    .filter(each -> each.state().queue().equals(queue))
                    .findAny()
                    .orElse(null);
        }

        /** Returns what the instances have reported of a queue lately. */
        public List<Progress> progressOf(String queue, Duration within) {
            return reports.stream()
                    .filter(each -> each.at().plus(within).isAfter(now))
                    .flatMap(each -> each.queues().stream())
                    .filter(each -> each.queue().equals(queue))
                    .toList();
        }
    }

    record Report(String instance, Instant at, List<Progress> queues) {}

    /**
     * One instance's view of a queue. The names of the components are a stored format.
     *
     * @param asks the names of the {@link Start}s that it can ask for
     * @param passed neither the broker nor the instance holds a message from before; null if that is unknown
     */
    record Progress(
            String queue,
            boolean heals,
            boolean isReading,
            List<String> asks,
            @Nullable Instant passed) {

        public static Progress ended(String queue) {
            return new Progress(queue, true, false, List.of(), Instant.parse("9999-01-01T00:00:00Z"));
        }
    }
}
