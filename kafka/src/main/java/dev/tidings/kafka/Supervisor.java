package dev.tidings.kafka;

import static java.util.Objects.requireNonNull;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerRefusalException;
import dev.tidings.ConfigurationException;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.change.Removal;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the cluster, and makes its topics and the registry fit the wanted topology. Thread-safe. */
final class Supervisor {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final String CONNECTION = "connection";
    private static final Duration BEAT = Duration.ofSeconds(1);
    private static final Duration SOON = Duration.ofMillis(100);
    private static final Duration FULL_LOOK = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final Registry registry;
    private final BackgroundTask task;
    private final List<Declaration> pending = new CopyOnWriteArrayList<>();
    private final Map<Topology.Binding, Instant> wantedSince = new ConcurrentHashMap<>();
    private final ReentrantLock changing = new ReentrantLock(true);
    private volatile Topology wanted = Topology.empty();

    // Only the task's thread uses these.
    private final Interval fullLook = new Interval(FULL_LOOK);
    private @Nullable String registryId;

    private record Declaration(Topology topology, CompletableFuture<Void> done) {}

    Supervisor(Cluster cluster) {
        this.cluster = cluster;
        this.registry = cluster.registry();
        this.task = Calls.loop("tidings-kafka", this::pass);
    }

    BackgroundTask task() {
        return task;
    }

    boolean isDeclaring() {
        return !pending.isEmpty();
    }

    boolean isOrdered(String queue) {
        return wanted.orderedQueues().contains(queue);
    }

    /**
     * Returns whether only another version has bound the topic to this client's queue, and the user may not read it. The
     * queue goes on without it. It waits for a declared topic, because a saga's timeout must not overtake its event.
     */
    boolean isForbiddenLeftover(String queue, String topic) {
        var topology = wanted;
        return cluster.topics().isUnreadable(topic)
                && topology.queues().contains(queue)
                && topology.bindings().stream()
                        .noneMatch(each ->
                                each.queue().equals(queue) && each.exchange().equals(topic));
    }

    synchronized CompletionStage<Void> declare(Topology topology) {
        var declared = new CompletableFuture<Void>();
        for (var binding : topology.bindings()) wantedSince.putIfAbsent(binding, Instant.now());
        wanted = wanted.and(topology);
        pending.add(new Declaration(topology, declared));
        task.wake();
        return declared;
    }

    synchronized void remove(Removal removal) {
        wanted = removal.applyTo(wanted);
        wantedSince.keySet().removeIf(removal::includes);
    }

    /** Runs a change of the registry while no repair runs, which could undo it. */
    void exclusively(Runnable change) {
        changing.lock();
        try {
            change.run();
        } finally {
            changing.unlock();
        }
    }

    private Duration pass() {
        var asked = List.copyOf(pending); // before the topology is read
        try {
            if (fullLook.isOver() || !asked.isEmpty() || !cluster.state().isConnected())
                exclusively(() -> answer(asked, repair(wanted)));
            else cluster.registryLog().refresh();
            cluster.state().resolve(CONNECTION);
            return BEAT;
        } catch (UnknownTopicOrPartitionException e) { // the nodes learn of a new topic one after another
            return SOON;
        } catch (KafkaException | ConfigurationException e) {
            var reason = Calls.reasonOf(e);
            if (e instanceof TimeoutException) {
                if (!cluster.state().isConnected()) cluster.discardAdmin();
                reason = "Kafka at " + cluster.settings().servers() + " does not answer: " + reason;
            }
            cluster.state().disconnected(reason);
            if (Calls.isOutage(e)) return BEAT;
            var condition = new BrokerCondition(
                    CONNECTION,
                    reason,
                    e instanceof AuthorizationException
                            ? rights()
                            : "Correct this for Kafka at " + cluster.settings().servers() + ".");
            cluster.state().report(condition);
            asked.forEach(declared -> refuse(declared, condition.toString()));
            return FULL_LOOK;
        }
    }

    /** Returns the missing topics. */
    private Map<String, BrokerCondition> repair(Topology topology) {
        var shapes = shapesOf(topology);
        cluster.topics().lookAgain();
        var missing = cluster.topics().provide(shapes);
        missing.keySet().removeAll(optionalTopics(topology));
        missing.values().forEach(cluster.state()::report);
        var present = new HashMap<String, Topic>();
        for (var shape : shapes) {
            var topic = cluster.topics().known(shape.name());
            if (topic == null) continue;
            present.put(topic.name(), topic);
            cluster.state().resolve("topic " + topic.name());
        }
        var own = present.remove(cluster.layout().registry().name());
        if (own == null) {
            cluster.state()
                    .disconnected("the topic " + cluster.layout().registry().name() + " is missing");
            return missing;
        }
        open(own);
        registry.addTopics(present.values());
        bind(topology, present);
        registry.addQueues(topology.queues().stream()
                .filter(queue -> !missing.containsKey(cluster.layout().topicOf(queue)))
                .toList());
        // Otherwise the relay could publish an event before the service's own queue is bound.
        if (topology.equals(wanted))
            cluster.state().connected(cluster.settings().servers());
        return missing;
    }

    private List<Layout.Shape> shapesOf(Topology topology) {
        var layout = cluster.layout();
        var bound = boundQueues(topology);
        var shapes = new ArrayList<>(List.of(layout.registry()));
        for (var exchange : topology.exchanges()) shapes.add(layout.exchange(exchange));
        for (var queue : topology.queues()) shapes.add(layout.queue(queue, bound.contains(queue)));
        return shapes;
    }

    /** Nothing is usually sent straight to a bound queue, except for the signals of a saga. */
    private List<String> optionalTopics(Topology topology) {
        return boundQueues(topology).stream()
                .filter(queue -> !(queue.startsWith("saga.") && isOrdered(queue)))
                .map(cluster.layout()::topicOf)
                .filter(cluster.topics()::isMissing)
                .toList();
    }

    private static Set<String> boundQueues(Topology topology) {
        return topology.bindings().stream().map(Topology.Binding::queue).collect(Collectors.toSet());
    }

    private void open(Topic topic) {
        if (!topic.id().equals(registryId)) {
            var policy = cluster.topics().setting(topic.name(), "cleanup.policy");
            if (policy != null && !policy.equals("compact"))
                throw new ConfigurationException("the topic " + topic.name() + " needs cleanup.policy=compact, because "
                        + policy + " would drop bindings");
            if (registryId != null) cluster.registryLog().restore();
            registryId = topic.id();
        }
        cluster.registryLog().refresh();
    }

    /** The patterns come before the start, so that no consumer reads a topic with only some of them. */
    private void bind(Topology topology, Map<String, Topic> present) {
        registry.addBindings(topology.bindings());
        for (var binding : topology.bindings()) {
            var topic = present.get(binding.exchange());
            if (topic == null) continue;
            var startedOn = registry.startedOn(binding.queue(), topic.name());
            if (startedOn == null) start(binding.queue(), topic, requireNonNull(wantedSince.get(binding)));
            else if (!startedOn.equals(topic.id())) startAgain(binding.queue(), topic);
        }
    }

    /** Takes the offsets before it looks again. So if several instances write, each start precedes the first write. */
    void start(String queue, Topic topic, Instant since) {
        var offsets = cluster.settings().beginsWithOldest()
                ? cluster.topics().beginnings(topic.partitions())
                : cluster.topics().after(since, topic.partitions());
        cluster.registryLog().refresh();
        if (registry.startedOn(queue, topic.name()) == null) registry.start(queue, topic, offsets);
    }

    private void startAgain(String queue, Topic topic) {
        log.error(
                "topic was deleted and created again, queue={} topic={}; its unread records are lost",
                queue,
                topic.name());
        registry.lost(queue, topic.partitions().getFirst(), -1, 0);
        registry.start(queue, topic, Map.of());
    }

    private void answer(List<Declaration> asked, Map<String, BrokerCondition> missing) {
        asked.forEach(declared -> {
            var own = new TreeMap<>(missing);
            own.keySet()
                    .retainAll(shapesOf(declared.topology()).stream()
                            .map(Layout.Shape::name)
                            .toList());
            if (own.isEmpty()) {
                pending.remove(declared);
                declared.done().complete(null);
            } else {
                log.warn("topics are missing. {}", rights());
                refuse(
                        declared,
                        own.values().stream()
                                .map(BrokerCondition::toString)
                                .collect(Collectors.joining("\n  ", "these topics:\n  ", "\n" + rights())));
            }
        });
    }

    private void refuse(Declaration declared, String what) {
        pending.remove(declared);
        declared.done().completeExceptionally(new BrokerRefusalException("Kafka refuses " + what, null));
    }

    private String rights() {
        var topology = wanted;
        var read = new TreeSet<>(
                topology.bindings().stream().map(Topology.Binding::exchange).toList());
        var groups = topology.queues().stream()
                .filter(queue -> !Layout.isDeadLetters(queue))
                .sorted()
                .toList();
        return "The user needs Read and Write on the topics " + cluster.layout().prefix() + ".*, "
                + (groups.isEmpty() ? "" : "Read on the topics " + read + " and the groups " + groups + ", ")
                + "Describe on " + new TreeSet<>(topology.exchanges())
                + ", and Write where it publishes. A broadcast needs Read on its topic, and requests need the topic "
                + cluster.layout().replies() + ". Alerts need DescribeConfigs on all these topics.";
    }
}
