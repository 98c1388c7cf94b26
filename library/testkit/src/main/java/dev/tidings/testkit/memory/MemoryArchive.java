package dev.tidings.testkit.memory;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ArchiveSettings;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.testkit.memory.MemoryUnhandledRow.State;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The archive in memory. Guarded by the database. */
final class MemoryArchive implements ArchiveRecords {

    /** The archive turns off when no instance has had the setting for this time. */
    private static final Duration STAYS_ON = Duration.ofMinutes(10);

    private final MemoryDatabase database;
    private final MemoryLanes lanes;
    private final MemoryUnhandled unhandled;
    private final Map<String, Instant> reports = new HashMap<>();
    private final Set<String> queues = new HashSet<>();
    private final Map<Object, Archived> messages = new LinkedHashMap<>();
    private @Nullable Duration retention;

    MemoryArchive(MemoryDatabase database, MemoryLanes lanes, MemoryUnhandled unhandled) {
        this.database = database;
        this.lanes = lanes;
        this.unhandled = unhandled;
    }

    private record Archived(PendingMessage message, Instant sentAt) {}

    @Override
    public boolean report(String instance, URI source, ArchiveSettings settings, List<Queue> own) {
        return database.guarded(() -> {
            reports.put(instance, database.now());
            retention = settings.retention();
            for (var each : own) queues.add(each.name());
            return reports.keySet().containsAll(lanes.living().keySet());
        });
    }

    /** Keeps nothing, because only the operator's audit reads it, in PostgreSQL. */
    @Override
    public void locate(Routing.@Nullable Identity broker, Map<String, Boolean> binds) {}

    @Override
    public OptionalInt upkeep() {
        return database.guarded(() -> {
            if (retention == null) return OptionalInt.empty();
            var cutoff = database.now().minus(retention).truncatedTo(ChronoUnit.HOURS);
            int before = messages.size();
            messages.values().removeIf(each -> each.sentAt().isBefore(cutoff));
            if (!isOn()) queues.clear();
            if (!isOn() && messages.isEmpty()) retention = null;
            return OptionalInt.of(before - messages.size());
        });
    }

    private boolean isOn() {
        return reports.values().stream().anyMatch(at -> at.plus(STAYS_ON).isAfter(database.now()));
    }

    @Override
    public Set<String> queuesInRepair() {
        return database.guarded(() -> unhandled
                .rows(UnhandledFilter.ALL.reason("repaired"))
                .filter(row -> row.state == State.RETRY && queues.contains(row.queue()))
                .map(MemoryUnhandledRow::queue)
                .collect(Collectors.toSet()));
    }

    @Override
    public void add(List<Direct> sent) {
        database.change(() -> {
            for (var each : sent) messages.putIfAbsent(each.number(), new Archived(each.message(), database.now()));
        });
    }

    /** Copies a row that has left the outbox. */
    void sent(MemoryRow row) {
        if (isOn())
            messages.put(new OutboxRecord.Key(row.lane(), row.id()), new Archived(row.pending(), database.now()));
    }
}
