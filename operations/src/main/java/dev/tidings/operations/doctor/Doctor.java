package dev.tidings.operations.doctor;

import com.rabbitmq.client.Connection;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.Service;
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
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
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
    private final DatabaseChecks databaseChecks;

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
        this.databaseChecks = new DatabaseChecks(examination, request.maxAge(), Tables.Bounds.COMMAND);
    }

    /** Checks one database and its services, at a cost that does not grow with their tables. */
    public static Checkup examine(DataSource database, List<Service> services) {
        var examination = new Examination();
        var checks = new DatabaseChecks(examination, TroubleKind.LATE_AFTER, Tables.Bounds.CONSOLE);
        var there = examination.ask("database", () -> StoreInspection.schemas(database), List.<String>of());
        if (examination.findings().isEmpty()) {
            checks.lookAtServer(database, InstantSource.system());
            checks.lookAt(services, there);
        }
        return new Checkup(examination.findings(), checks.queues(List.of()));
    }

    /** Checks the broker and these queues. It only asks for the queues, and does not compare their arguments. */
    public static List<Finding> examine(Connection broker, Collection<WatchedQueue> queues) {
        var examination = new Examination();
        examination.run(new BrokerVersion(broker));
        lookAt(queues, new QueueProbe(broker, false), Set.of(), examination);
        return examination.findings();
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
        databaseChecks.lookAtServer(database, clock);
        var there = examination.ask("database", () -> StoreInspection.schemas(database), List.<String>of());
        var services = schemas(there).stream()
                .map(schema -> new Service(schema, database, schema))
                .toList();
        databaseChecks.lookAt(services, there);
    }

    /**
     * Returns the chosen schemas, or all that exist. If there are none, returns the default one, so that its tables are
     * reported as missing.
     */
    private List<String> schemas(List<String> there) {
        if (!request.schemas().isEmpty()) return request.schemas();
        return there.isEmpty() ? List.of(PostgresStore.DEFAULT_SCHEMA) : there;
    }

    private void lookAtServices(Part database) {
        if (request.services().isEmpty() && database instanceof Part.Seen) examination.run(new UnaskedServices());
        for (var service : request.services()) examination.runInsteadOfNotes(new ServiceHealth(service));
    }

    private Part broker(@Nullable String uri) {
        if (uri == null) return new Part.NotLookedAt(EnvironmentVariables.BROKER_URI + " is not set");
        try {
            var access = BrokerAccess.of(uri);
            var connection = access.connect();
            try {
                var queues = databaseChecks.queues(request.queues());
                examination.run(new BrokerVersion(connection));
                lookAt(queues, new QueueProbe(connection, true), request.existingQueues(), examination);
                lookAtManagement(access, queues);
            } finally {
                connection.abort(CLOSE_MILLIS);
            }
            return new Part.Seen(access.address());
        } catch (UnreachableException e) {
            return new Part.Unreachable(e);
        }
    }

    private void lookAtManagement(BrokerAccess access, List<WatchedQueue> queues) {
        var address = request.management();
        var management = address == null ? null : new ManagementPlugin(address, access);
        var known = new LinkedHashMap<String, WatchedQueue>();
        for (var queue : queues) known.put(queue.name(), queue);
        if (management != null) examination.run(new QueueApplications(management, known.keySet()));
        for (var queue : databaseChecks.paused()) known.putIfAbsent(queue, new WatchedQueue(queue, false));
        boolean wholeVhost = request.schemas().isEmpty() && request.queues().isEmpty();
        examination.run(new QueuePolicies(management, known.values(), wholeVhost));
    }

    private static void lookAt(
            Collection<WatchedQueue> queues, QueueProbe probe, Set<String> existing, Examination examination) {
        for (var queue : queues) {
            var ofService = examination.of(queue.service());
            ofService.run(new QueueTopology(probe, queue, existing));
            if (!queue.isPaused()) ofService.run(new QueueConsumers(probe, queue));
            ofService.run(new DeadLetters(probe, queue));
        }
    }
}
