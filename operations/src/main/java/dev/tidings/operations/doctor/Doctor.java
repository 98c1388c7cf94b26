package dev.tidings.operations.doctor;

import com.rabbitmq.client.Connection;
import dev.tidings.Pauses;
import dev.tidings.operations.access.BrokerAccess;
import dev.tidings.operations.access.DatabaseAccess;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.HttpEndpoint;
import dev.tidings.operations.access.ManagementPlugin;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.StoreInspection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** All checks: first on the database, because its inboxes name the queues, then on the broker. */
public final class Doctor {

    private static final int CLOSE_MILLIS = 2_000;

    private final EnvironmentVariables environment;
    private final Request request;
    private final InstantSource clock;
    private final Examination examination = new Examination();
    private final Map<String, WatchedQueue> queues = new LinkedHashMap<>();
    private final Set<String> paused = new HashSet<>();
    private final SharedQueues sharedQueues = new SharedQueues();

    /**
     * The options of the operator.
     *
     * @param schemas the schemas to check; empty for all
     * @param existingQueues queues whose arguments may differ from those of Tidings
     * @param services health endpoints
     * @param management RabbitMQ's management plug-in; null to skip its checks
     */
    public record Request(
            List<String> schemas,
            List<String> queues,
            Set<String> existingQueues,
            List<HttpEndpoint> services,
            @Nullable HttpEndpoint management,
            Duration maxAge) {

        public Request {
            schemas = List.copyOf(schemas);
            queues = List.copyOf(queues);
            existingQueues = Set.copyOf(existingQueues);
            services = List.copyOf(services);
        }
    }

    public Doctor(EnvironmentVariables environment, Request request, InstantSource clock) {
        this.environment = environment;
        this.request = request;
        this.clock = clock;
        for (var queue : request.queues()) queues.put(queue, new WatchedQueue(queue, true));
    }

    /** Runs the checks. Call it only once. */
    public Diagnosis diagnose() {
        var at = clock.instant();
        var database = database();
        var broker = broker(environment.brokerUri());
        lookAtServices(database);
        return new Diagnosis(at, broker, database, examination.findings());
    }

    private Part database() {
        if (environment.databaseUrl() == null)
            return new Part.NotLookedAt(EnvironmentVariables.DATABASE_URL + " is not set");
        try (var access = DatabaseAccess.of(environment)) {
            lookAt(access.reachable());
            return new Part.Seen(access.address());
        } catch (UnreachableException e) {
            return new Part.Unreachable(e);
        }
    }

    private void lookAt(DataSource database) {
        examination.run(List.of(
                new DatabaseVersion(database), new DatabaseDurability(database), new DatabaseClock(database, clock)));
        var there = examination.ask("database", () -> StoreInspection.schemas(database), List.<String>of());
        for (var schema : schemas(there)) lookAt(StoreInspection.of(database, schema), there);
        examination.run(sharedQueues);
    }

    /**
     * Returns the chosen schemas, or all that exist. If there are none, returns the default one, so that its tables are
     * reported as missing.
     */
    private List<String> schemas(List<String> there) {
        if (!request.schemas().isEmpty()) return request.schemas();
        return there.isEmpty() ? List.of(PostgresStore.DEFAULT_SCHEMA) : there;
    }

    private void lookAt(StoreInspection store, List<String> there) {
        if (!examination.run(new SchemaTables(store, there)).isEmpty()) return;
        var outbox = new OutboxReading(store.outbox());
        examination.run(List.of(
                new OutboxAge(store, outbox, request.maxAge()),
                new HeldRows(store, outbox),
                new LaneOwners(store, outbox),
                new InboxPartitions(store),
                new UnhandledMessages(store),
                new StuckSagas(store),
                new OverdueWork(store)));
        for (var queue : examination.ask("inbox of " + store.schema(), store::consumers, Set.<String>of())) {
            queues.putIfAbsent(queue, new WatchedQueue(queue, false));
            sharedQueues.consumed(queue, store.schema());
        }
        for (var pause :
                examination.ask("pauses of " + store.schema(), store.pauses()::list, List.<Pauses.Pause>of())) {
            paused.add(pause.queue());
            examination.run(new PausedQueue(pause, store.schema()));
        }
    }

    private void lookAtServices(Part database) {
        if (request.services().isEmpty() && database instanceof Part.Seen) examination.run(new UnaskedServices());
        for (var service : request.services()) examination.run(new ServiceHealth(service));
    }

    private Part broker(@Nullable String uri) {
        if (uri == null) return new Part.NotLookedAt(EnvironmentVariables.BROKER_URI + " is not set");
        try {
            var access = BrokerAccess.of(uri);
            var connection = access.connect();
            try {
                lookAt(connection);
                lookAtManagement(access);
            } finally {
                connection.abort(CLOSE_MILLIS);
            }
            return new Part.Seen(access.address());
        } catch (UnreachableException e) {
            return new Part.Unreachable(e);
        }
    }

    private void lookAtManagement(BrokerAccess access) {
        var address = request.management();
        var management = address == null ? null : new ManagementPlugin(address, access);
        if (management != null) examination.run(new QueueApplications(management, queues.keySet()));
        var known = new LinkedHashMap<>(queues);
        for (var queue : paused) known.putIfAbsent(queue, new WatchedQueue(queue, false));
        boolean wholeVhost = request.schemas().isEmpty() && request.queues().isEmpty();
        examination.run(new QueuePolicies(management, known.values(), wholeVhost));
    }

    private void lookAt(Connection connection) {
        examination.run(new BrokerVersion(connection));
        var probe = new QueueProbe(connection);
        for (var queue : queues.values()) {
            examination.run(new QueueTopology(probe, queue, request.existingQueues()));
            if (!paused.contains(queue.name())) examination.run(new QueueConsumers(probe, queue));
            examination.run(new DeadLetters(probe, queue));
        }
    }
}
