package dev.tidings.internal.cursor;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * How far a queue has each message of one exchange in one archive. The names of the components are a stored format.
 *
 * @param publishers the sources of the archive's service
 * @param positions by pattern, in the time of the publisher's database
 */
public record Cursor(
        String exchange, UUID archive, List<String> publishers, Map<String, Instant> positions, Heard heard) {

    /**
     * The last answer. Its times are those of the queue's own database.
     *
     * @param offsetMillis how far the publisher's clock is ahead
     * @param archiveBegins the archive has each message from this time on
     * @param isBehind whether the answer has named a message that the queue lacks, or has had more to list
     * @param lacking the messages that wait for a person's consent, because their handlers have run before
     */
    public record Heard(
            Instant at,
            long offsetMillis,
            Instant archiveBegins,
            boolean isBehind,
            long lacking,
            @Nullable Gap gap) {

        Heard accepted() {
            var known = gap == null ? null : new Gap(gap.from(), gap.until(), false);
            return new Heard(at, offsetMillis, archiveBegins, isBehind, 0, known);
        }
    }

    /**
     * A time whose messages the archive has deleted before the queue has checked them.
     *
     * @param isLoss whether the queue has also gone back or vanished then
     */
    public record Gap(Instant from, Instant until, boolean isLoss) {}

    /** Returns the time up to which the queue has each message that it is owed. */
    public Instant completeUntil() {
        return Collections.min(positions.values()).minusMillis(heard.offsetMillis());
    }

    /** Returns the same for one binding; null if the publisher has not answered for it. */
    public @Nullable Instant completeUntil(Start start) {
        var position = start.exchange().equals(exchange) ? positions.get(start.pattern()) : null;
        return position == null ? null : position.minusMillis(heard.offsetMillis());
    }

    /** Returns the count for the trouble {@code messages-missing}. A gap counts as one. */
    public long missing() {
        var gap = heard.gap();
        return heard.lacking() + (gap != null && gap.isLoss() ? 1 : 0);
    }

    public Cursor at(Map<String, Instant> others) {
        return new Cursor(exchange, archive, publishers, others, heard);
    }

    /** Returns this cursor after a person's decision, at the given time at the latest. */
    public Cursor acceptedAt(Instant latest) {
        var limit = latest.plusMillis(heard.offsetMillis()).truncatedTo(ChronoUnit.MICROS); // as an answer repeats it
        var lowered = new TreeMap<>(positions);
        lowered.replaceAll((pattern, position) -> position.isAfter(limit) ? limit : position);
        return new Cursor(exchange, archive, publishers, lowered, heard.accepted());
    }
}
