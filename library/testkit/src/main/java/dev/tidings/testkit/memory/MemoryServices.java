package dev.tidings.testkit.memory;

import dev.tidings.internal.store.ChangeRecords.Decision;
import dev.tidings.internal.store.ChangeRecords.Entry;
import dev.tidings.internal.store.ChangeRecords.Step;
import dev.tidings.internal.store.Links;
import dev.tidings.internal.store.Route;
import dev.tidings.internal.store.ServicePast;
import dev.tidings.internal.store.ServiceRecords;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The queues and bindings that instances have declared, in memory. Guarded by the database. */
final class MemoryServices implements ServiceRecords {

    private static final Duration DECLARATION_LASTS = Duration.ofSeconds(25);
    private static final Duration ONE_RENEWAL = Duration.ofMinutes(2);

    private final MemoryDatabase database;
    private final MemoryLanes lanes;
    private final Map<QueueId, QueueRow> queues = new LinkedHashMap<>();
    private final Map<BindingId, BindingRow> bindings = new LinkedHashMap<>();
    private final Map<String, Declaration> declarations = new LinkedHashMap<>();
    private final Set<Links.Link> links = new HashSet<>();

    MemoryServices(MemoryDatabase database, MemoryLanes lanes) {
        this.database = database;
        this.lanes = lanes;
    }

    private record QueueId(String source, String queue) {}

    private record QueueRow(boolean isOfSaga, boolean isLasting, Instant seenAt) {}

    private record BindingId(String source, Route route) {}

    private static final class BindingRow {
        private Instant seenAt = Instant.MIN;
        private @Nullable Entry entry;
        private boolean isLeaving;
        private boolean isCopied;
    }

    private record Declaration(ServicePast.Instance instance, String source, Set<Route> routes, Instant seenAt) {

        Declaration renewed(Instant now) {
            return new Declaration(instance, source, routes, now);
        }

        Declaration atRest() {
            var resting = new ServicePast.Instance(
                    instance.name(), instance.transport(), instance.queues(), instance.held(), false);
            return new Declaration(resting, source, routes, seenAt);
        }
    }

    /** Keeps no publications and steps, because only the operator's tools read them, in PostgreSQL. */
    @Override
    public void record(URI source, List<Queue> declared, List<Publication> publications, List<SagaStep> steps) {
        database.change(() -> {
            for (var queue : declared) {
                queues.merge(
                        new QueueId(source.toString(), queue.name()),
                        new QueueRow(queue.saga() != null, queue.isLasting(), database.now()),
                        (known, row) ->
                                new QueueRow(row.isOfSaga(), known.isLasting() || row.isLasting(), row.seenAt()));
                for (var each : queue.bindings())
                    renew(source.toString(), new Route(queue.name(), each.type(), each.exchange(), each.routingKey()));
            }
        });
    }

    private BindingRow renew(String source, Route route) {
        var row = bindings.computeIfAbsent(new BindingId(source, route), id -> new BindingRow());
        row.seenAt = database.now();
        return row;
    }

    void renew(String instance) {
        declarations.computeIfPresent(instance, (name, declaration) -> declaration.renewed(database.now()));
    }

    void withdraw(String instance) {
        declarations.remove(instance);
    }

    void write(Decision decision) {
        var now = database.now();
        var instance = decision.instance();
        if (instance.isMoving()) declarations.replaceAll((name, other) -> other.atRest());
        declarations.put(instance.name(), new Declaration(instance, decision.source(), decision.declared(), now));
        for (var entry : decision.recorded()) {
            queues.merge(
                    new QueueId(decision.source(), entry.route().queue()),
                    new QueueRow(entry.saga() != null, true, now),
                    (known, row) -> new QueueRow(known.isOfSaga(), true, known.seenAt()));
            renew(decision.source(), entry.route()).entry = entry;
        }
        advance(decision.step());
    }

    private void advance(Step step) {
        links.addAll(step.links());
        bindings.forEach((id, row) -> {
            row.isLeaving |= step.leaving().contains(id.route());
            row.isCopied |= step.copied().contains(id.route());
        });
        bindings.keySet().removeIf(id -> step.left().contains(id.route()));
    }

    Links links() {
        return new Links(Set.copyOf(links));
    }

    boolean isBound(String queue) {
        return bindings.keySet().stream().anyMatch(id -> id.route().isOn(queue));
    }

    Set<String> lastingQueues() {
        var lasting = new HashSet<String>();
        queues.forEach((id, row) -> {
            if (row.isLasting()) lasting.add(id.queue());
        });
        return lasting;
    }

    List<ServicePast.Instance> instances() {
        return running().stream().map(Declaration::instance).toList();
    }

    private List<Declaration> running() {
        var relays = lanes.living().keySet();
        return declarations.values().stream()
                .filter(each -> relays.contains(each.instance().name())
                        || each.seenAt().plus(DECLARATION_LASTS).isAfter(database.now()))
                .toList();
    }

    /** Returns the bindings of lasting queues, by the rules of {@code service_bindings} in PostgreSQL. */
    List<ServicePast.Recorded> routes() {
        var running = running();
        var all = new ArrayList<ServicePast.Recorded>();
        bindings.forEach((id, row) -> {
            var queue = queues.get(new QueueId(id.source(), id.route().queue()));
            if (queue != null && queue.isLasting()) all.add(recorded(id, row, queue, running));
        });
        all.sort(Comparator.comparing(
                ServicePast.Recorded::route,
                Comparator.comparing(Route::queue)
                        .thenComparing(Route::type)
                        .thenComparing(Route::exchange)
                        .thenComparing(Route::key)));
        return all;
    }

    private ServicePast.Recorded recorded(BindingId id, BindingRow row, QueueRow queue, List<Declaration> running) {
        var route = id.route();
        var declaring =
                running.stream().filter(each -> each.routes().contains(route)).toList();
        boolean isAtRest = running.stream()
                .noneMatch(each -> each.source().equals(id.source())
                        || each.instance().queues().contains(route.queue()));
        var entry = row.entry;
        return new ServicePast.Recorded(
                route,
                id.source(),
                entry == null ? Set.of() : entry.origins(),
                entry == null || entry.renamedFrom() == null ? "" : entry.renamedFrom(),
                queue.isOfSaga(),
                row.isLeaving,
                row.isCopied,
                declaring.stream().anyMatch(each -> !each.instance().held().contains(route.queue())),
                !declaring.isEmpty() || (isAtRest && isOfLastVersion(id.source(), row)),
                true);
    }

    private boolean isOfLastVersion(String source, BindingRow row) {
        return queues.entrySet().stream()
                .filter(each -> each.getKey().source().equals(source))
                .allMatch(each ->
                        row.seenAt.plus(ONE_RENEWAL).isAfter(each.getValue().seenAt()));
    }

    /** Returns the routes of the running instances. */
    Stream<Route> declaredRoutes() {
        return running().stream().flatMap(each -> each.routes().stream());
    }
}
