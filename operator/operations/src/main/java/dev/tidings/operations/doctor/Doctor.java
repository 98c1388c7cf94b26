package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.BrokerAccess;
import dev.tidings.operations.access.DatabaseAccess;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.HttpEndpoint;
import dev.tidings.operations.access.KafkaAccess;
import dev.tidings.operations.access.ManagementPlugin;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.doctor.PostgresInspection.Place;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** All checks: first on the database, because its inboxes name the queues, then on the broker. */
public final class Doctor {

    private final EnvironmentVariables environment;
    private final Request request;
    private final InstantSource clock;
    private final Examination examination = new Examination();
    private final DatabaseChecks databaseChecks;
    private List<Service> services = List.of();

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

    /** Runs the checks. Call it only once. */
    public Diagnosis diagnose() {
        var at = clock.instant();
        if (environment.databaseUrl() == null)
            return diagnose(at, new Part.NotLookedAt(EnvironmentVariables.DATABASE_URL + " is not set"), List.of());
        try (var access = DatabaseAccess.of(environment)) {
            var source = access.reachable();
            lookAt(source);
            return diagnose(at, new Part.Seen(access.address()), queuesIn(access.address(), source));
        } catch (UnreachableException e) {
            return diagnose(at, new Part.Unreachable(e), List.of());
        }
    }

    private Diagnosis diagnose(Instant at, Part database, List<Place> found) {
        var broker = broker(found);
        lookAtServices(database);
        return new Diagnosis(at, broker, database, examination.findings());
    }

    private List<Place> queuesIn(String address, DataSource source) {
        if (environment.brokerUri() != null || environment.kafkaServers() != null) return List.of();
        var schemas = examination.ask("queues", () -> QueueSchema.namesIn(source), List.<String>of());
        return schemas.isEmpty()
                ? List.of()
                : List.of(new Place(address, source, schemas, environment::withoutSecrets));
    }

    private void lookAt(DataSource database) {
        databaseChecks.lookAtServer(database, clock);
        var there = examination.ask("database", () -> StoreInspection.schemas(database), List.<String>of());
        services = schemas(there).stream()
                .map(schema -> new Service(schema, database, schema))
                .toList();
        if (request.management() != null) databaseChecks.sharedQueues().expectManagement();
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

    /** @param found the queues in the services' database, which count only if the environment names no broker */
    private Part broker(List<Place> found) {
        var uri = environment.brokerUri();
        var shared = environment.ofQueues();
        try {
            if (uri != null) return rabbit(BrokerAccess.of(uri));
            if (environment.kafkaServers() != null)
                return inspect(KafkaInspection.of(
                        KafkaAccess.of(environment).with(() -> services),
                        request.schemas().isEmpty()));
            if (shared != null) return sharedDatabase(shared);
            return inspect(new PostgresInspection(() -> found, request.schemas()));
        } catch (UnreachableException e) {
            return new Part.Unreachable(e);
        }
    }

    private Part rabbit(BrokerAccess access) throws UnreachableException {
        var seen = inspect(RabbitInspection.comparing(access, request.existingQueues()));
        lookAtManagement(access, databaseChecks.queues(request.queues()));
        return seen;
    }

    private Part sharedDatabase(EnvironmentVariables shared) throws UnreachableException {
        try (var access = DatabaseAccess.of(shared)) {
            var place = new Place(access.address(), access.reachable(), List.of(), shared::aboutQueues);
            return inspect(new PostgresInspection(() -> List.of(place), request.schemas()));
        } catch (UnreachableException e) {
            throw e.reworded(shared::aboutQueues);
        }
    }

    private Part inspect(BrokerInspection broker) throws UnreachableException {
        try (broker) {
            if (!broker.isKnown()) return new Part.NotLookedAt(EnvironmentVariables.BROKER_URI + " is not set");
            examination.add(broker.read(databaseChecks.queues(request.queues())).findings());
            return new Part.Seen(broker.address());
        }
    }

    private void lookAtManagement(BrokerAccess access, List<WatchedQueue> queues) {
        var address = request.management();
        var management = address == null ? null : new ManagementPlugin(address, access);
        var known = new LinkedHashMap<String, WatchedQueue>();
        for (var queue : queues) known.put(queue.name(), queue);
        if (management != null)
            examination.run(new QueueApplications(
                    management, known.keySet(), databaseChecks.sharedQueues().storesOfInstances()));
        for (var queue : databaseChecks.paused()) known.putIfAbsent(queue, new WatchedQueue(queue, false));
        boolean wholeVhost = request.schemas().isEmpty() && request.queues().isEmpty();
        examination.run(new QueuePolicies(management, known.values(), wholeVhost));
    }
}
