package dev.tidings.rabbitmq;

import com.rabbitmq.client.Connection;
import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.Trouble;
import dev.tidings.internal.background.AllSteps;
import dev.tidings.internal.broker.CreatedQueues;
import dev.tidings.internal.broker.DeclaredTypes;
import dev.tidings.internal.broker.HostedService;
import dev.tidings.internal.broker.LocalDelivery;
import dev.tidings.internal.broker.PrefetchWindow;
import dev.tidings.internal.broker.Prefetches;
import dev.tidings.internal.broker.QueueReaders;
import dev.tidings.internal.broker.ReaderTags;
import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.broker.Turns;
import dev.tidings.spi.Broker;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.Environment;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A broker client with two connections: one publishes, the other consumes. Each declares the topology before it does
 * anything else.
 */
final class AmqpBroker implements Broker {

    /** How long {@link #close()} waits for confirms. Remaining publishes are then unknown. */
    private static final Duration OPEN_CONFIRMS = Duration.ofSeconds(3);

    /** RabbitMQ 3 may not tell a consumer if its queue is replaced at once. */
    private static final long LOOKS_FOR_QUEUES_EVERY = Duration.ofSeconds(30).toNanos();

    private final Conditions conditions = new Conditions();
    private final Semaphore turnToDeclare = new Semaphore(1, true);
    private final ReaderTags tags = new ReaderTags();
    private final Prefetches prefetches = new Prefetches();
    private final Turns turns = new Turns();
    private final TopologyMode mode;
    private final CreatedQueues created = new CreatedQueues();
    private final ExistingParts existing;
    private final @Nullable Integer priority;
    private final ConnectionSupervisor publishing;
    private final ConnectionSupervisor consuming;
    private final PublishingSide publishingSide;
    private final ConsumingSide consumingSide;
    private final BrokerAdmin admin;
    private volatile boolean closed;

    AmqpBroker(
            Function<String, Connector> connectors,
            TopologyMode topology,
            ExistingParts existing,
            PublishingSide.Limits limits,
            @Nullable Integer priority) {
        var environment = Environment.system();
        this.mode = topology;
        this.existing = existing;
        this.priority = priority;
        this.publishingSide = new PublishingSide(
                new DeclaredTopology(topology, existing, conditions, turnToDeclare, created, turns),
                limits,
                this::publishingStatus,
                this::publishingEnded,
                environment);
        this.consumingSide = new ConsumingSide(topology);
        var connector = connectors.apply("publishing");
        this.publishing = new ConnectionSupervisor("publishing", connector, publishingSide, conditions, environment);
        this.consuming = new ConnectionSupervisor(
                "consuming", connectors.apply("consuming"), consumingSide, conditions, environment);
        var routing = new Bindings(topology, existing);
        var queues = new RabbitQueueAdmin(
                this::connection, topology, existing, List.of(publishingSide.topology(), consumingSide.topology));
        this.admin = new BrokerAdmin(
                queues,
                routing,
                tags,
                QueueReaders.UNKNOWN,
                prefetches,
                turns,
                LocalDelivery.NEVER,
                DeclaredTypes.IGNORED,
                HostedService.Host.INDIFFERENT,
                new RabbitSideChannel(publishing::connection, topology),
                created);
    }

    private BrokerStatus publishingStatus() {
        return publishing.status();
    }

    private void publishingEnded(boolean byAMessage) {
        if (byAMessage) publishing.nudge();
        else publishing.ended();
    }

    @Override
    public void start() {
        publishing.start();
        consumingSide.startIfWanted();
    }

    @Override
    public CompletionStage<Void> declare(Topology topology) {
        existing.report(topology);
        // Only a declaration shows whether a queue has a single active consumer.
        for (var queue : topology.orderedQueues())
            if (mode != TopologyMode.DECLARE || existing.queues().contains(queue)) turns.require(queue);
        var declared = publishingSide.topology().add(topology).copy(); // callers must not share a timeout
        var unused = consumingSide.topology.add(topology); // the publishing side's answer is enough
        publishing.nudge();
        consuming.nudge();
        return declared;
    }

    @Override
    public CompletionStage<PublishOutcome> publish(OutgoingMessage message, @Nullable String key, boolean mustRoute) {
        return publishingSide.publish(message, priority);
    }

    @Override
    public Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver) {
        return read(queue, prefetch, receiver, null);
    }

    @Override
    public Consumption consumeTemporary(
            String name, Set<Topology.Binding> bindings, int prefetch, TemporaryConsumer consumer) {
        return read(name, prefetch, consumer::delivered, new TemporaryQueue(name, bindings, consumer));
    }

    private Consumption read(
            String queue, int prefetch, Consumer<Delivery> receiver, @Nullable TemporaryQueue temporary) {
        if (prefetch < 1 || prefetch > 65_535)
            throw new IllegalArgumentException("prefetch must be 1 to 65535: " + prefetch);
        var wanted = prefetches.windowOf(queue, prefetch);
        // A foreign queue may have a single active consumer, whose replacement would hand it to another instance.
        boolean isOwn = mode == TopologyMode.DECLARE && !existing.queues().contains(queue);
        var consumer = new QueueReader(
                queue,
                isOwn ? wanted : PrefetchWindow.fixed(prefetch),
                receiver,
                consuming::nudge,
                consumingSide.clock,
                conditions,
                temporary);
        tags.of(queue).ifPresent(consumer::show);
        consumingSide.readers.add(consumer);
        consumingSide.startIfWanted();
        consuming.nudge();
        return new Reading(consumer);
    }

    private final class Reading implements Consumption {

        private final QueueReader reader;

        Reading(QueueReader reader) {
            this.reader = reader;
        }

        @Override
        public void close() {
            consumingSide.readers.remove(reader);
            reader.cancel();
        }

        @Override
        public void giveBack() {
            consumingSide.readers.remove(reader);
            reader.giveBack();
        }
    }

    /** Prefers the consuming connection, because alarms do not block it. */
    private Optional<Connection> connection() {
        return Optional.ofNullable(consuming.connection()).or(() -> Optional.ofNullable(publishing.connection()));
    }

    @Override
    public Map<String, QueueDepth> depths(Collection<String> queues) {
        var connection = connection().orElse(null);
        if (connection == null || queues.isEmpty()) return Map.of();
        var addresses = new HashMap<String, String>();
        for (var reader : consumingSide.readers) addresses.put(reader.queue(), reader.address());
        return QueueDepths.ask(connection, queues, queue -> addresses.getOrDefault(queue, queue));
    }

    @Override
    public BrokerAdmin admin() {
        return admin;
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.QUEUE_ORDER, Capability.SHARED_MESSAGES, Capability.REDELIVERY_ON_DISCONNECT);
    }

    @Override
    public String system() {
        return "rabbitmq";
    }

    @Override
    public int heldConnections() {
        return 0;
    }

    @Override
    public Map<String, Duration> ages(Collection<String> queues) {
        return Map.of();
    }

    @Override
    public List<Trouble> troubles() {
        return List.of();
    }

    @Override
    public BrokerStatus status() {
        if (closed) return new BrokerStatus.Stopped();
        if (!consumingSide.readers.isEmpty() && consuming.status() instanceof BrokerStatus.Disconnected down)
            return down;
        return publishing.status();
    }

    @Override
    public List<BrokerCondition> conditions() {
        return closed ? List.of() : conditions.lasting();
    }

    @Override
    public boolean takesMessages() {
        return !closed && publishing.status() instanceof BrokerStatus.Connected;
    }

    @Override
    public void close() {
        closed = true;
        AllSteps.run(List.of(
                consuming::close,
                consumingSide.clock::shutdown,
                () -> publishingSide.stop(OPEN_CONFIRMS),
                publishing::close,
                publishingSide::end));
    }

    /** The wanted state of the consuming connection: the topology and a channel for each reader. */
    private final class ConsumingSide implements ConnectionSupervisor.Wanted {

        private final DeclaredTopology topology;
        private final ConcurrentLinkedQueue<QueueReader> readers = new ConcurrentLinkedQueue<>();
        private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("tidings-acks").factory());
        private long lookedAt = System.nanoTime();

        ConsumingSide(TopologyMode mode) {
            this.topology = new DeclaredTopology(mode, existing, conditions, turnToDeclare, created, turns);
        }

        @Override
        public void leave() {
            readers.forEach(QueueReader::sendAcks);
        }

        /** Starts the consuming connection. An application that only publishes does not need it. */
        void startIfWanted() {
            if (!readers.isEmpty() && !(publishing.status() instanceof BrokerStatus.Stopped)) consuming.start();
        }

        @Override
        public void mend(Connection connection) throws IOException, TimeoutException {
            if (System.nanoTime() - lookedAt >= LOOKS_FOR_QUEUES_EVERY) {
                lookedAt = System.nanoTime();
                for (var reader : readers) reader.reopenIfForgotten(connection);
            }
            for (var reader : readers) if (reader.hasLostChannel()) topology.forget(reader.queue()); // perhaps deleted
            topology.declareOn(connection);
            for (var reader : readers) {
                if (!mayConsume(reader.queue())) continue;
                // The next pass declares the missing queue before it reads from it.
                if (reader.readOn(connection, topology.isOrdered(reader.queue()), turns.isTaken(reader.queue())))
                    continue;
                if (reader.isTemporary()) topology.forget(); // one of its exchanges is missing
                else topology.forget(reader.queue());
            }
        }

        private boolean mayConsume(String queue) {
            return !turns.areNeeded(queue) || turns.isTaken(queue);
        }

        @Override
        public long untilRetry(long now) {
            long wait = Math.min(topology.untilRetry(now), Math.max(0, lookedAt + LOOKS_FOR_QUEUES_EVERY - now));
            for (var reader : readers) if (mayConsume(reader.queue())) wait = Math.min(wait, reader.untilRetry(now));
            return wait;
        }

        @Override
        public void lost() {
            topology.forget();
        }
    }

    /** AMQP does not tell the bindings of a queue. */
    private record Bindings(TopologyMode mode, ExistingParts existing) implements Routing {

        @Override
        public boolean binds(String queue) {
            return mode == TopologyMode.DECLARE
                    && (!existing.queues().contains(queue)
                            || existing.exchanges().isEmpty());
        }
    }
}
