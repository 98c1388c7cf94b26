package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.Service;
import dev.tidings.operations.subscription.RecordedQueue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/** The checks of one database and its services. Not thread-safe. */
final class DatabaseChecks {

    private final Examination examination;
    private final Duration maxAge;
    private final Tables.Bounds bounds;
    private final Map<String, String> consumed = new LinkedHashMap<>();
    private final Map<String, WatchedQueue.Use> uses = new HashMap<>();
    private final SharedQueues sharedQueues = new SharedQueues();

    DatabaseChecks(Examination examination, Duration maxAge, Tables.Bounds bounds) {
        this.examination = examination;
        this.maxAge = maxAge;
        this.bounds = bounds;
    }

    void lookAtServer(DataSource database, InstantSource clock) {
        examination.run(List.of(
                new DatabaseVersion(database), new DatabaseDurability(database), new DatabaseClock(database, clock)));
    }

    /** @param there the schemas of this database with the tables of Tidings */
    void lookAt(List<Service> services, List<String> there) {
        for (var service : services) lookAt(service, there, examination.of(service.name()));
        examination.run(sharedQueues);
    }

    private void lookAt(Service service, List<String> there, Examination ofService) {
        var store = service.store();
        if (ofService.run(new SchemaTables(store, there)).stream()
                .anyMatch(each -> each.severity() != Finding.Severity.NOTE)) return;
        ofService.run(new SchemaChecks(new Tables(service, bounds), maxAge).all());
        List<RecordedQueue> recorded = ofService.ask(
                "queues of " + store.schema(),
                () -> RecordedQueue.isReadable(service) ? RecordedQueue.all(service) : List.of(),
                List.of());
        boolean hasMover = recorded.stream().anyMatch(each -> each.isMoving() && each.isDeclared());
        for (var each : recorded)
            uses.merge(
                    each.name(),
                    WatchedQueue.Use.of(each, hasMover),
                    (one, other) -> one.compareTo(other) < 0 ? one : other);
        for (var queue : ofService.ask("inbox of " + store.schema(), store::consumers, Set.<String>of())) {
            consumed.putIfAbsent(queue, service.name());
            sharedQueues.consumed(queue, service);
        }
    }

    SharedQueues sharedQueues() {
        return sharedQueues;
    }

    Set<String> paused() {
        return subjectsOf(TroubleKind.QUEUE_PAUSED);
    }

    private Set<String> subjectsOf(TroubleKind kind) {
        return examination.findings().stream()
                .filter(each -> each.kind() == kind)
                .map(Finding::subject)
                .collect(Collectors.toSet());
    }

    /** Returns the queues that the operator has named, and then those that the services know. */
    List<WatchedQueue> queues(List<String> given) {
        var names = new LinkedHashSet<>(given);
        names.addAll(consumed.keySet());
        var paused = paused();
        var late = subjectsOf(TroubleKind.QUEUE_LATE);
        return names.stream()
                .map(name -> new WatchedQueue(
                        name,
                        given.contains(name),
                        consumed.getOrDefault(name, ""),
                        paused.contains(name),
                        late.contains(name),
                        uses.getOrDefault(name, WatchedQueue.Use.UNRECORDED)))
                .toList();
    }
}
