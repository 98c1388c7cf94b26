package dev.tidings.testkit.memory;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The retry times of rows with the same obstacle, one row at a time. */
final class MemoryLine {

    static final Duration APART = Duration.ofMinutes(1);

    private final Instant now;
    private final @Nullable Instant next;
    private final Instant last;
    private int turn;

    private MemoryLine(List<Instant> times, Instant now) {
        this.now = now;
        this.next = times.isEmpty() ? null : times.getFirst();
        this.last = times.isEmpty() ? now : times.getLast();
    }

    /** @param waiting rows that wait for a retry, the next one first */
    static MemoryLine of(Stream<MemoryRow> waiting, Instant now) {
        return new MemoryLine(waiting.map(MemoryRow::triedAt).toList(), now);
    }

    /**
     * Returns the retry time of one more row: after its own delay if no other row is due by then, otherwise after the
     * last row.
     */
    Instant place(Duration delay) {
        turn++;
        var own = now.plus(delay);
        boolean another = turn > 1 || (next != null && !next.isAfter(own));
        return another ? last.plus(APART.multipliedBy(turn)) : own;
    }
}
