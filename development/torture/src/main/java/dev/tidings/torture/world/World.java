package dev.tidings.torture.world;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.process.KillableProcess;
import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.proxy.Protocol;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Broker, databases and processes of a run, on loopback. They share nothing with other programs on the machine. */
public final class World implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(World.class);

    /** If all nodes are killed sooner after a quorum queue is created, the queue never gets a leader again. */
    private static final Duration UNTIL_QUEUES_ARE_SETTLED = Duration.ofSeconds(4);

    private final WorldSettings settings;
    private final QueueServer queues;
    private final Databases databases;
    private final List<FaultProxy> proxies = new ArrayList<>();
    private final List<WorkerProcess> producers = new ArrayList<>();
    private final List<WorkerProcess> consumers = new ArrayList<>();
    private final Traffic traffic = new Traffic();
    private final List<Violation> violations = new CopyOnWriteArrayList<>();
    private @Nullable Population population;

    private World(WorldSettings settings, QueueServer queues, Databases databases) {
        this.settings = settings;
        this.queues = queues;
        this.databases = databases;
    }

    /** Starts broker nodes and databases, but no processes. */
    public static World start(WorldSettings settings) throws IOException {
        var logs = settings.directory();
        var producers = new DatabaseProcess(logs.resolve("producers"), FreePort.take(), logs, "database-1");
        var consumers = new DatabaseProcess(logs.resolve("consumers"), FreePort.take(), logs, "database-2");
        producers.start();
        consumers.start();
        QueueServer queues = switch (settings.transport()) {
            case RABBITMQ -> new Brokers(settings.nodes());
            case POSTGRES -> new QueueDatabase(logs);
            case KAFKA -> new KafkaServers(settings);
        };
        return new World(settings, queues, new Databases(producers, consumers));
    }

    public WorldSettings settings() {
        return settings;
    }

    public boolean uses(Transport transport) {
        return settings.transport() == transport;
    }

    public QueueServer queues() {
        return queues;
    }

    /** Requires the transport RabbitMQ. */
    public Brokers brokers() {
        return (Brokers) queues;
    }

    /** Requires the transport PostgreSQL. */
    public QueueDatabase queueDatabase() {
        return (QueueDatabase) queues;
    }

    /** Requires the transport Kafka. */
    public KafkaServers kafka() {
        return (KafkaServers) queues;
    }

    public Databases databases() {
        return databases;
    }

    /** Returns the queues of the current processes. */
    public Targets targets() {
        return population().targets();
    }

    public Population population() {
        return requireNonNull(population, "call begin() first");
    }

    /** Notes a violation that only a fault can see. */
    public void found(Violation violation) {
        violations.add(violation);
    }

    public List<Violation> violations() {
        return List.copyOf(violations);
    }

    public Traffic traffic() {
        return traffic;
    }

    public List<WorkerProcess> producers() {
        return List.copyOf(producers);
    }

    public List<WorkerProcess> consumers() {
        return List.copyOf(consumers);
    }

    public List<WorkerProcess> workers() {
        return Stream.concat(producers.stream(), consumers.stream()).toList();
    }

    /** Empties tables and queues, and starts these processes. Returns when they work and can be killed safely. */
    public void begin(Population population) throws IOException, SQLException, TimeoutException {
        end();
        this.population = population;
        violations.clear();
        queues.prepare(population);
        population.prepare(databases);
        for (var settler : population.producers(settings)) producers.add(worker(settler, databases.producers()));
        for (var settler : population.consumers(settings)) consumers.add(worker(settler, databases.consumers()));
        for (var worker : workers()) worker.start();
        await().atMost(Duration.ofMinutes(4)).until(() -> queues.hasAllQueues(population.queues(settings.transport())));
        long created = System.nanoTime();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> System.nanoTime() - created > UNTIL_QUEUES_ARE_SETTLED.toNanos());
    }

    private WorkerProcess worker(Population.Settler settler, DatabaseProcess database) throws IOException {
        var name = settler.name();
        var toBroker = keep(queues.proxy(name + " → broker", workers().size()));
        var toDatabase = keep(new FaultProxy(name + " → database", database::port, Protocol.POSTGRES));
        var uri = queues.uriThrough(toBroker);
        int port = settler.listens() ? FreePort.take() : 0;
        var launch = settler.home().launch(new Population.Surroundings(uri, database, toDatabase.port()), port);
        var process = new KillableProcess(
                name, settings.directory(), launch.environment(), launch.words().toArray(String[]::new));
        return new WorkerProcess(name, port, toBroker, toDatabase, process);
    }

    private FaultProxy keep(FaultProxy proxy) {
        proxies.add(proxy);
        return proxy;
    }

    public List<FaultProxy> proxies() {
        return List.copyOf(proxies);
    }

    /** Restarts processes that died without a fault, as an orchestrator does. */
    public void startWhatDied() {
        for (var worker : workers())
            try {
                worker.startIfDied();
            } catch (IOException e) {
                log.warn("restart of {} failed: {}", worker, e.toString());
            }
    }

    /** Stops the processes, but not broker and databases. */
    public void end() throws IOException {
        for (var worker : workers()) worker.close();
        for (var proxy : proxies) proxy.close();
        producers.clear();
        consumers.clear();
        proxies.clear();
    }

    @Override
    public void close() throws IOException {
        end();
        queues.close();
        databases.close();
    }
}
