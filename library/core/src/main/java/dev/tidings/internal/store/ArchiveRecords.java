package dev.tidings.internal.store;

import dev.tidings.Ordering;
import dev.tidings.internal.broker.Routing;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The store's archive. Each call is a transaction of its own. Thread-safe. */
public interface ArchiveRecords {

    /** Keeps the archive on. Returns whether all running instances have stable ids. */
    boolean report(String instance, URI source, ArchiveSettings settings, List<Queue> queues);

    /**
     * Stores where this instance runs. It follows a report.
     *
     * @param binds by queue, whether Tidings makes its bindings
     */
    void locate(Routing.@Nullable Identity broker, Map<String, Boolean> binds);

    /** Deletes some old messages, and returns their number. Empty if the archive is off and has none. */
    OptionalInt upkeep();

    /** Returns the queues with repaired messages that wait for their first attempt, or are in it. */
    Set<String> queuesInRepair();

    /** Adds messages that have bypassed the outbox. A repeated call adds none twice. */
    void add(List<Direct> messages);

    /** The meaning of a queue's entries in the inbox. */
    enum Evidence {
        INBOX,
        RECEIPTS,
        NONE
    }

    record Queue(String name, Evidence evidence, Ordering ordering, boolean takesLists, Progress progress) {}

    /**
     * @param behind no message on the broker or in this instance is older; null if that is unknown
     * @param consumers the consumers that may hold messages which the broker does not count
     */
    record Progress(boolean isBound, @Nullable Duration behind, int consumers) {
        public static final Progress UNKNOWN = new Progress(false, null, 0);
    }

    /** @param number rises with each message of the instance */
    record Direct(PendingMessage message, boolean isPromised, Instant sentAt, long number) {}
}
