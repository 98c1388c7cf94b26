package dev.tidings.postgres.internal.queues;

import static java.util.Objects.requireNonNull;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.Trouble;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.broker.DeclaredTypes;
import dev.tidings.internal.broker.HostedService;
import dev.tidings.internal.broker.PlainSideChannel;
import dev.tidings.internal.broker.PrefetchWindow;
import dev.tidings.internal.broker.Prefetches;
import dev.tidings.internal.broker.Routing;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.spi.Broker;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The broker that {@link PostgresBroker} describes. Its writer, its reader and its heartbeat each have a thread. */
public final class BrokerClient implements Broker {

    private static final Logger log = LoggerFactory.getLogger(PostgresBroker.class);

    /** For each of the three threads. */
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(3);

    private final Database database;
    private final BrokerStatements statements;
    private final BrokerState state = new BrokerState();
    private final Prefetches prefetches = new Prefetches();
    private final BrokerReader reader;
    private final BrokerWriter writer;
    private final List<BackgroundTask> tasks;
    private final BrokerAdmin admin;

    public BrokerClient(Database database, BrokerTables tables) {
        this.database = database;
        this.statements = new BrokerStatements(tables.schema());
        this.reader = new BrokerReader(database, statements, state);
        this.writer = new BrokerWriter(database, statements, state, reader);
        this.tasks = List.of(writer.task(), reader.task(), new BrokerHeartbeat(tables, state, reader, writer).task());
        this.admin = new BrokerAdmin(
                new PostgresQueueAdmin(database, statements, reader.topology()),
                new OneDatabase(),
                reader.tags(),
                new PostgresQueueReaders(database, statements, this),
                prefetches,
                reader.turns(),
                writer,
                DeclaredTypes.IGNORED,
                HostedService.Host.INDIFFERENT,
                new PlainSideChannel(this),
                reader.topology().created());
    }

    @Override
    public String system() {
        return "postgresql";
    }

    @Override
    public int heldConnections() {
        return 1;
    }

    @Override
    public void start() {
        state.start();
        tasks.forEach(BackgroundTask::start);
    }

    @Override
    public CompletionStage<Void> declare(Topology topology) {
        var declared = reader.topology().add(topology);
        reader.task().wake();
        return declared;
    }

    @Override
    public CompletionStage<PublishOutcome> publish(OutgoingMessage message, @Nullable String key, boolean mustRoute) {
        return writer.publish(message);
    }

    @Override
    public Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver) {
        return reader.add(new BrokerConsumption(
                queue, prefetches.windowOf(queue, prefetch), receiver, null, reader.task()::wake));
    }

    @Override
    public Consumption consumeTemporary(
            String name, Set<Topology.Binding> bindings, int prefetch, TemporaryConsumer consumer) {
        var temporary = new BrokerConsumption.Temporary(Set.copyOf(bindings), consumer);
        return reader.add(new BrokerConsumption(
                name, PrefetchWindow.fixed(prefetch), consumer::delivered, temporary, reader.task()::wake));
    }

    @Override
    public Map<String, QueueDepth> depths(Collection<String> queues) {
        var depths = new HashMap<String, QueueDepth>();
        inspect(queues, (name, depth) -> depths.put(name, depth.counts()));
        return depths;
    }

    @Override
    public Map<String, Duration> ages(Collection<String> queues) {
        var ages = new HashMap<String, Duration>();
        inspect(queues, (name, depth) -> {
            if (depth.age() != null) ages.put(name, depth.age());
        });
        return ages;
    }

    private void inspect(Collection<String> queues, BiConsumer<String, BrokerStatements.Depth> found) {
        if (queues.isEmpty() || state.connected() == null) return;
        var names = new HashMap<String, String>(); // by address
        for (var queue : queues) names.put(queue, queue);
        for (var consumer : reader.consumers())
            if (names.remove(consumer.name()) != null) names.put(consumer.address(), consumer.name());
        try {
            for (var depth : database.call(connection -> statements.depths(connection, names.keySet())))
                found.accept(requireNonNull(names.get(depth.queue())), depth);
        } catch (SQLException e) {
            log.debug("cannot read the depths of queues: {}", e.toString());
        }
    }

    @Override
    public List<Trouble> troubles() {
        if (state.connected() == null) return List.of();
        try {
            return database.call(statements::oldSnapshot);
        } catch (SQLException e) {
            log.debug("cannot look for an old snapshot: {}", e.toString());
            return List.of();
        }
    }

    @Override
    public BrokerAdmin admin() {
        return admin;
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.QUEUE_ORDER, Capability.SHARED_MESSAGES, Capability.REDELIVERY_ON_DISCONNECT);
    }

    /** By default each service keeps its queues in its own database, where no other service finds them. */
    private final class OneDatabase implements Routing {

        @Override
        public String location() {
            return database.ask(statements::identity);
        }

        @Override
        public String advice() {
            return "A subscriber with another database gets messages only if both services keep their queues in one: set"
                    + " tidings.broker.postgres.url, or in plain Java the DataSource of PostgresBroker.";
        }
    }

    @Override
    public BrokerStatus status() {
        return state.status();
    }

    @Override
    public boolean takesMessages() {
        return state.connected() != null;
    }

    @Override
    public List<BrokerCondition> conditions() {
        return state.conditions();
    }

    @Override
    public void close() {
        if (!state.close()) return;
        for (var task : tasks) {
            task.stop();
            try {
                if (!task.awaitEnd(ENDS_WITHIN)) task.interrupt();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        writer.failed();
        var session = state.session();
        if (session != null) session.end();
    }
}
