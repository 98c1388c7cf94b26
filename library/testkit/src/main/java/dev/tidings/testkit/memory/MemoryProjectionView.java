package dev.tidings.testkit.memory;

import static java.util.Comparator.comparing;

import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.eventstore.Projections;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.SwitchResult;
import dev.tidings.internal.store.ProjectionLog.Parked;
import dev.tidings.testkit.memory.MemoryProjections.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What an operator sees of the projections in memory, and can do with them. Guarded by the database. */
final class MemoryProjectionView implements Projections {

    private final MemoryDatabase database;
    private final MemoryEvents events;
    private final MemoryProjections log;
    private final Map<String, Entry> entries;

    MemoryProjectionView(
            MemoryDatabase database, MemoryEvents events, MemoryProjections log, Map<String, Entry> entries) {
        this.database = database;
        this.events = events;
        this.log = log;
        this.entries = entries;
    }

    @Override
    public boolean retry(String projection, StreamId stream) {
        return log.guarded(() -> {
            var entry = entries.get(projection);
            if (entry == null) return false;
            boolean isParked = false;
            for (var row : entry.shards)
                isParked |= row.parked.computeIfPresent(
                                stream, (id, left) -> new Parked(requested(left.stream()), left.awaited(), 0))
                        != null;
            return isParked;
        });
    }

    private static ParkedStream requested(ParkedStream left) {
        return new ParkedStream(left.stream(), left.version(), left.why(), true);
    }

    @Override
    public List<ProjectionStatus> list() {
        return log.guarded(() -> {
            var all = new ArrayList<ProjectionStatus>();
            entries.forEach((name, entry) -> {
                if (!entry.isRetired)
                    all.add(new ProjectionStatus(
                            name, entry.isLive, events.lastPosition(), shards(entry), sorted(entry.parked())));
            });
            return all;
        });
    }

    private List<ProjectionStatus.Shard> shards(Entry entry) {
        var now = database.now();
        var shards = new ArrayList<ProjectionStatus.Shard>();
        for (var row : entry.shards) {
            var missing =
                    events.timesAfter(row.position, event -> true).findFirst().orElse(null);
            shards.add(new ProjectionStatus.Shard(
                    shards.size(),
                    row.position,
                    missing == null || missing.isAfter(now) ? Duration.ZERO : Duration.between(missing, now),
                    row.expiresAt.isAfter(now) ? row.owner : null));
        }
        return shards;
    }

    private static List<ParkedStream> sorted(Stream<ParkedStream> parked) {
        return parked.sorted(comparing(each -> each.stream().toString())).toList();
    }

    @Override
    public SwitchResult switchTo(String projection, Differences differences, Duration atMost) {
        return new MemorySwitch(database, events, entries, projection).run(atMost);
    }

    @Override
    public boolean retire(String projection) {
        return log.guarded(() -> {
            var entry = entries.get(projection);
            var now = database.now();
            if (entry == null || entry.isRetired || entry.shards.stream().anyMatch(row -> row.expiresAt.isAfter(now)))
                return false;
            entry.isRetired = true;
            return true;
        });
    }
}
