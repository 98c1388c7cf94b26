package dev.tidings.kafka;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.Trouble;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.internal.broker.HostedService;
import dev.tidings.internal.broker.LocalDelivery;
import dev.tidings.internal.broker.Prefetches;
import dev.tidings.internal.broker.Turns;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.kafka.internal.KafkaOperations;
import dev.tidings.kafka.internal.admin.ClusterOperations;
import dev.tidings.kafka.internal.admin.GroupMembers;
import dev.tidings.kafka.internal.admin.KafkaQueueAdmin;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.cluster.Cluster;
import dev.tidings.kafka.internal.cluster.KafkaSideChannel;
import dev.tidings.kafka.internal.cluster.Lags;
import dev.tidings.kafka.internal.cluster.Publishing;
import dev.tidings.kafka.internal.cluster.Supervisor;
import dev.tidings.kafka.internal.cluster.Survey;
import dev.tidings.kafka.internal.cluster.TopicRouting;
import dev.tidings.kafka.internal.consumer.GroupReader;
import dev.tidings.kafka.internal.consumer.QueueReader;
import dev.tidings.kafka.internal.consumer.TemporaryReader;
import dev.tidings.spi.Broker;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The broker that {@link KafkaBroker} describes. Its supervisor and the reader of each queue have a thread. */
final class KafkaClient implements Broker, HostedService.Host, KafkaOperations.Source {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final Set<Capability> CAPABILITIES = Set.of(Capability.KEYS);
    private static final Duration READERS_END_WITHIN = Duration.ofSeconds(7);

    private enum Phase {
        NEW,
        RUNNING,
        CLOSED
    }

    private final Cluster cluster;
    private final Supervisor supervisor;
    private final Publishing publishing;
    private final Lags lags;
    private final BrokerAdmin admin;
    private final Set<String> declaredQueues = ConcurrentHashMap.newKeySet();
    private final Set<String> declaredTopics = ConcurrentHashMap.newKeySet();
    private final List<QueueReader> readers = new CopyOnWriteArrayList<>();
    private final Map<String, QueueReader> groups = new HashMap<>(); // guarded by this
    private Phase phase = Phase.NEW; // guarded by this

    KafkaClient(Cluster cluster) {
        this.cluster = cluster;
        this.supervisor = new Supervisor(cluster);
        this.publishing = new Publishing(cluster);
        this.lags = new Lags(cluster, supervisor::isForbiddenLeftover);
        this.admin = new BrokerAdmin(
                new KafkaQueueAdmin(cluster, supervisor),
                new TopicRouting(cluster),
                cluster.settings().tags(),
                new GroupMembers(cluster),
                new Prefetches(),
                new Turns(),
                LocalDelivery.NEVER,
                cluster.keyTypes(),
                this,
                new KafkaSideChannel(cluster),
                supervisor.created());
    }

    @Override
    public Set<Capability> capabilities() {
        return CAPABILITIES;
    }

    @Override
    public String system() {
        return "kafka";
    }

    @Override
    public synchronized void start() {
        if (phase != Phase.NEW) return;
        phase = Phase.RUNNING;
        cluster.state().started();
        supervisor.task().start();
        readers.forEach(reader -> reader.task.start());
    }

    @Override
    public CompletionStage<Void> declare(Topology topology) {
        declaredQueues.addAll(topology.queues());
        declaredTopics.addAll(topology.exchanges());
        return supervisor.declare(topology);
    }

    @Override
    public CompletionStage<PublishOutcome> publish(OutgoingMessage message, @Nullable String key, boolean mustRoute) {
        return publishing.publish(message, key, mustRoute);
    }

    @Override
    public synchronized Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver) {
        return consumeWith(
                groups.computeIfAbsent(queue, name -> new GroupReader(name, cluster, supervisor)), prefetch, receiver);
    }

    @Override
    public synchronized Consumption consumeTemporary(
            String name, Set<Topology.Binding> bindings, int prefetch, TemporaryConsumer consumer) {
        return consumeWith(new TemporaryReader(name, bindings, consumer, cluster), prefetch, consumer::delivered);
    }

    private Consumption consumeWith(QueueReader reader, int prefetch, Consumer<Delivery> receiver) {
        if (phase == Phase.CLOSED) reader.stop();
        var consumption = reader.dispatcher.consume(prefetch, receiver);
        readers.removeIf(each -> each.task.isStopping());
        if (!readers.contains(reader)) readers.add(reader);
        if (phase == Phase.RUNNING) reader.task.start();
        reader.task.wake();
        return consumption;
    }

    @Override
    public Map<String, QueueDepth> depths(Collection<String> queues) {
        if (!cluster.state().isConnected()) return Map.of();
        var depths = lags.depths(queues);
        for (var reader : readers) {
            var depth = reader instanceof TemporaryReader temporary && queues.contains(reader.queue)
                    ? temporary.depth()
                    : null;
            if (depth != null) depths.put(reader.queue, depth);
        }
        return depths;
    }

    @Override
    public Map<String, Duration> ages(Collection<String> queues) {
        return cluster.state().isConnected() ? lags.ages(queues) : Map.of();
    }

    @Override
    public List<Trouble> troubles() {
        if (!cluster.state().isConnected()) return List.of();
        try {
            var troubles = new Survey(cluster, lags, declaredQueues, declaredTopics).troubles();
            return troubles.stream().filter(this::concernsThisClient).toList();
        } catch (KafkaException e) {
            log.debug("cannot look for troubles: {}", Calls.reasonOf(e));
            return List.of();
        }
    }

    /** Only a subscriber can say that compaction is meant, so a client that never read the queue is not asked to. */
    private synchronized boolean concernsThisClient(Trouble trouble) {
        return !TroubleKind.TOPIC_COMPACTED.is(trouble) || groups.containsKey(trouble.name());
    }

    @Override
    public String servers() {
        return cluster.settings().servers();
    }

    @Override
    public KafkaOperations operations(Supplier<List<BrokerNotes>> services) {
        return new ClusterOperations(new Cluster(cluster.settings(), cluster.layout()), declaredTopics, services);
    }

    @Override
    public BrokerAdmin admin() {
        return admin;
    }

    @Override
    public void serve(HostedService service) {
        supervisor.keeper().serve(service);
    }

    @Override
    public int heldConnections() {
        return 0;
    }

    @Override
    public boolean takesMessages() {
        return status() instanceof BrokerStatus.Connected;
    }

    @Override
    public BrokerStatus status() {
        return cluster.state().status();
    }

    @Override
    public List<BrokerCondition> conditions() {
        return cluster.state().conditions();
    }

    @Override
    public void close() {
        synchronized (this) {
            if (phase == Phase.CLOSED) return;
            phase = Phase.CLOSED;
        }
        boolean wasConnected = cluster.state().isConnected();
        long deadline = System.nanoTime() + (wasConnected ? READERS_END_WITHIN.toNanos() : 0);
        cluster.state().stopped();
        supervisor.task().stop();
        var ending = List.copyOf(readers);
        ending.forEach(QueueReader::stop);
        try {
            for (var reader : ending)
                if (!reader.task.awaitEnd(Duration.ofNanos(deadline - System.nanoTime()))) reader.task.interrupt();
            if (wasConnected) supervisor.keeper().copyLast();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        supervisor.task().interrupt();
        lags.close();
        try {
            cluster.close();
        } catch (InterruptException e) {
            Thread.currentThread().interrupt();
        }
    }
}
