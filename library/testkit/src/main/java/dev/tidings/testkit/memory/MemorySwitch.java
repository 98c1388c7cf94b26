package dev.tidings.testkit.memory;

import dev.tidings.eventstore.SwitchResult;
import dev.tidings.eventstore.SwitchResult.NotReady;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The switch of a projection to another version. There are no tables to compare, but both versions halt at the same
 * event, so that exactly one of them publishes the messages of each event. For one switch.
 */
final class MemorySwitch {

    private static final Duration PAUSE = Duration.ofMillis(5);

    private final MemoryDatabase database;
    private final MemoryEvents events;
    private final Map<String, MemoryProjections.Entry> entries;
    private final String wanted;

    MemorySwitch(
            MemoryDatabase database, MemoryEvents events, Map<String, MemoryProjections.Entry> entries, String wanted) {
        this.database = database;
        this.events = events;
        this.entries = entries;
        this.wanted = wanted;
    }

    SwitchResult run(Duration atMost) {
        database.lock();
        try {
            var next = entries.get(wanted);
            if (next == null || next.isRetired) return new NotReady("No projection " + wanted + " has run.");
            if (next.isLive) return new NotReady(wanted + " is live already.");
            var family = entries.values().stream()
                    .filter(each -> each.registration.family().equals(next.registration.family()))
                    .toList();
            if (family.stream().anyMatch(each -> each.haltsAt != MemoryProjections.Entry.NO_HALT))
                return new NotReady("Another switch of the projection is under way. Try again.");
            var both = family.stream()
                    .filter(each -> each.equals(next) || (each.isLive && !each.isRetired))
                    .toList();
            var obstacle = halt(both, atMost);
            if (obstacle != null) return new NotReady(obstacle);
            for (var each : family) each.isLive = each.equals(next);
            return new SwitchResult.Switched();
        } finally {
            database.unlock();
        }
    }

    /** Returns null when both versions are at the same event, and otherwise the reason why they are not. */
    private @Nullable String halt(List<MemoryProjections.Entry> both, Duration atMost) {
        long furthest = both.stream()
                .flatMap(each -> each.shards.stream())
                .mapToLong(row -> row.position)
                .max()
                .orElse(0);
        long halt = events.next(furthest, Set.of(), 1).upTo();
        long began = System.nanoTime();
        try {
            for (var each : both) each.haltsAt = halt;
            while (true) {
                if (both.stream().anyMatch(MemoryProjections.Entry::hasParked))
                    return "A version of " + wanted + " has parked streams. Retry them first.";
                var late = late(both, halt);
                boolean isOver = Duration.ofNanos(System.nanoTime() - began).compareTo(atMost) > 0;
                if (late == null || isOver || Thread.currentThread().isInterrupted()) return late;
                pause();
            }
        } finally {
            for (var each : both) each.haltsAt = MemoryProjections.Entry.NO_HALT;
        }
    }

    private static @Nullable String late(List<MemoryProjections.Entry> both, long halt) {
        for (var each : both)
            for (var row : each.shards) {
                if (row.holder != null)
                    return "A batch of the projection is still running. Try again when it has ended.";
                if (row.position != halt)
                    return each.registration.projection() + " has not reached position " + halt
                            + " in time. Check that an instance runs it.";
            }
        return null;
    }

    private void pause() {
        database.unlock();
        try {
            LockSupport.parkNanos(PAUSE.toNanos());
        } finally {
            database.lock();
        }
    }
}
