package dev.tidings.postgres.internal.inbox;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.MILLIS;

import dev.tidings.Message;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.store.InboxKey;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * The rows of a message in the inbox. The table's key contains a time, and copies of a message may have different ones.
 * So each copy also has a row at a time that follows from its id alone, where it collides with the others (ADR 6).
 */
final class InboxRows {

    private InboxRows() {}

    /** Returns the rows that a message inserts. It is one row if Tidings chose both id and time. */
    static List<InboxKey> of(InboxKey key) {
        var born = TimeOrderedIds.timeOf(key.id());
        if (key.time().equals(born)) return List.of(key);
        var times = new LinkedHashSet<Instant>();
        times.add(key.time()); // for the retention
        if (born != null) times.add(born);
        // The partition of another day may be dropped between the commits of two copies.
        if (born == null || !born.truncatedTo(DAYS).equals(key.time().truncatedTo(DAYS)))
            times.add(Message.UNKNOWN_TIME);
        return times.stream()
                .map(time -> new InboxKey(key.consumer(), key.source(), key.id(), time))
                .toList();
    }

    /**
     * Returns whether a lookup must search all partitions. An original need not, because each copy has its row. Ids of
     * earlier releases hold whole milliseconds, so a copy with a rounded time only looks like their original.
     */
    static boolean needsSearch(InboxKey key) {
        var time = key.time();
        return !time.equals(TimeOrderedIds.timeOf(key.id())) || time.equals(time.truncatedTo(MILLIS));
    }
}
