package dev.tidings.testkit.memory;

import dev.tidings.Pauses;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.internal.store.Route;
import dev.tidings.internal.store.ServicePast;
import dev.tidings.testkit.memory.MemoryUnhandledRow.State;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The decisions about renames and moves, and the moves of stored messages, in memory. Guarded by the database. */
final class MemoryChanges implements ChangeRecords {

    private static final int PAGE = 2_000;

    private final MemoryDatabase database;
    private final MemoryServices services;
    private final MemoryUnhandled unhandled;
    private final MemoryInbox inbox;
    private final Pauses pauses;
    private @Nullable String owner;
    private long revision;
    private String transport = "";

    MemoryChanges(
            MemoryDatabase database,
            MemoryServices services,
            MemoryUnhandled unhandled,
            MemoryInbox inbox,
            Pauses pauses) {
        this.database = database;
        this.services = services;
        this.unhandled = unhandled;
        this.inbox = inbox;
        this.pauses = pauses;
    }

    @Override
    public @Nullable String claim(String application) {
        return database.guarded(() -> {
            if (owner == null) owner = application;
            return owner.equals(application) ? null : owner;
        });
    }

    @Override
    public ServicePast read(String instance) {
        var paused = pauses.list().stream().map(Pauses.Pause::queue).collect(Collectors.toSet());
        return database.guarded(() -> {
            services.renew(instance);
            var routes = services.routes();
            var running = services.instances();
            return new ServicePast(
                    revision,
                    transport,
                    routes,
                    services.links(),
                    running.stream()
                            .filter(each -> each.name().equals(instance))
                            .findAny()
                            .orElse(null),
                    running.stream()
                            .filter(each -> !each.name().equals(instance))
                            .toList(),
                    new ServicePast.Queues(services.lastingQueues(), paused, Set.of(), storedTypes(routes)));
        });
    }

    /** Returns the types of the waiting messages, for the queues that a change concerns. */
    private Map<String, Set<String>> storedTypes(List<ServicePast.Recorded> routes) {
        var changed = new HashSet<String>();
        for (var each : routes) if (!each.isUsed()) changed.add(each.route().queue());
        for (var link : services.links().all()) changed.addAll(List.of(link.queue(), link.former()));
        var types = new HashMap<String, Set<String>>();
        unhandled
                .rows(UnhandledFilter.ALL)
                .filter(row -> changed.contains(row.queue()) && row.state != State.DISCARDED)
                .forEach(row -> types.computeIfAbsent(row.queue(), queue -> new HashSet<>())
                        .add(Objects.requireNonNullElse(row.message.type(), "")));
        return types;
    }

    @Override
    public boolean write(long readRevision, Decision decision) {
        return database.guarded(() -> {
            if (readRevision != revision) return false;
            revision++;
            transport = decision.instance().transport();
            services.write(decision);
            for (var queue : Route.queuesOf(decision.step().left())) if (!services.isBound(queue)) inbox.retire(queue);
            return true;
        });
    }

    @Override
    public void withdraw(String instance) {
        database.change(() -> services.withdraw(instance));
    }

    @Override
    public List<Stored> stored(String queue, long afterId) {
        return database.guarded(() -> unhandled
                .rows(UnhandledFilter.ALL)
                .filter(row -> row.queue().equals(queue) && row.id > afterId)
                .limit(PAGE)
                .map(row -> new Stored(
                        row.id,
                        row.message.type(),
                        row.message.incoming().exchange(),
                        row.message.incoming().routingKey()))
                .toList());
    }

    @Override
    public void handOver(List<Long> ids, String heir) {
        database.change(() -> rows(ids).forEach(row -> unhandled.handOver(row, heir)));
    }

    @Override
    public void copy(List<Long> ids, String heir) {
        database.change(() -> rows(ids).forEach(row -> unhandled.copy(row, heir)));
    }

    private List<MemoryUnhandledRow> rows(List<Long> ids) {
        return ids.stream().sorted().flatMap(id -> unhandled.row(id).stream()).toList();
    }

    /** Finds nothing, because only the operator's tools drop bindings, in PostgreSQL. */
    @Override
    public int sweep() {
        return 0;
    }
}
