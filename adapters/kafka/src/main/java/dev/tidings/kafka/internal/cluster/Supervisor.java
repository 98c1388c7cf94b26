package dev.tidings.kafka.internal.cluster;

import static java.util.Objects.requireNonNull;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerRefusalException;
import dev.tidings.ConfigurationException;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.broker.CreatedQueues;
import dev.tidings.internal.broker.Removal;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Interval;
import dev.tidings.kafka.internal.client.Layout;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.registry.Registry;
import dev.tidings.kafka.internal.registry.RegistryTable;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the cluster, and makes its topics and the registry fit the wanted topology. Thread-safe. */
public final class Supervisor {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final String CONNECTION = "connection";
    private static final Duration BEAT = Duration.ofSeconds(1);
    private static final Duration SOON = Duration.ofMillis(100);
    private static final Duration FULL_LOOK = Duration.ofSeconds(5);

    /** An instance with other rights learns of a binding by its next full look. Until then, it skips the type. */
    private static final Duration UNTIL_OTHERS_KNOW = FULL_LOOK.plusSeconds(3);

    private final Cluster cluster;
    private final Registry registry;
    private final RegistryKeeper keeper;
    private final Starts starts;
    private final CreatedQueues created = new CreatedQueues();
    private final BackgroundTask task;
    private final List<Declaration> pending = new CopyOnWriteArrayList<>();
    private final Map<Topology.Binding, Instant> wantedSince = new ConcurrentHashMap<>();
    private final ReentrantLock changing = new ReentrantLock(true);
    private volatile Topology wanted = Topology.empty();

    private final Interval fullLook = new Interval(FULL_LOOK);
    private final Set<String> excused = new HashSet<>(); // only for the task's thread
    private long knownToOthersAt = System.nanoTime(); // likewise
    private boolean waitsForOthers; // likewise

    private record Declaration(Topology topology, CompletableFuture<Void> done) {}

    public Supervisor(Cluster cluster) {
        this.cluster = cluster;
        this.registry = cluster.registry();
        this.keeper = new RegistryKeeper(cluster);
        this.starts = new Starts(cluster, keeper);
        this.task = Calls.loop("tidings-kafka", this::pass);
    }

    static Duration readsRegistryWithin(Cluster cluster) {
        return (cluster.registryLog().isShared() ? BEAT : FULL_LOOK).plusSeconds(2);
    }

    public BackgroundTask task() {
        return task;
    }

    public RegistryKeeper keeper() {
        return keeper;
    }

    public Starts starts() {
        return starts;
    }

    public CreatedQueues created() {
        return created;
    }

    public boolean isDeclaring() {
        return !pending.isEmpty();
    }

    public Topology wanted() {
        return wanted;
    }

    /**
     * Returns whether only another version has bound the topic to this client's queue, and the user may not read it. The
     * queue goes on without it. It waits for a declared topic, because a saga's timeout must not overtake its event.
     */
    public boolean isForbiddenLeftover(String queue, String topic) {
        var topology = wanted;
        return cluster.topics().isUnreadable(topic)
                && topology.queues().contains(queue)
                && topology.bindings().stream()
                        .noneMatch(each ->
                                each.queue().equals(queue) && each.exchange().equals(topic));
    }

    public synchronized CompletionStage<Void> declare(Topology topology) {
        var declared = new CompletableFuture<Void>();
        for (var binding : topology.bindings()) wantedSince.putIfAbsent(binding, Instant.now());
        wanted = wanted.and(topology);
        pending.add(new Declaration(topology, declared));
        task.wake();
        return declared;
    }

    public synchronized void remove(Removal removal) {
        wanted = removal.applyTo(wanted);
        wantedSince.keySet().removeIf(removal::includes);
    }

    /** Runs a change of the registry while no repair runs, which could undo it. */
    public void exclusively(Runnable change) {
        changing.lock();
        try {
            change.run();
        } finally {
            changing.unlock();
        }
    }

    private Duration pass() {
        if (cluster.outage().lasts()) return BEAT;
        var asked = List.copyOf(pending); // before the topology is read
        try {
            cluster.producer().repair();
            if (fullLook.isOver() || !asked.isEmpty() || !cluster.state().isConnected() || !keeper.isComplete())
                exclusively(() -> {
                    var missing = repair(wanted);
                    if (!waitsForOthers) answer(asked, missing);
                });
            else if (cluster.registryLog().isShared()) cluster.registryLog().refresh();
            cluster.state().resolve(CONNECTION);
            return BEAT;
        } catch (UnknownTopicOrPartitionException e) { // the nodes learn of a new topic one after another
            return SOON;
        } catch (KafkaException | ConfigurationException e) {
            if (e instanceof KafkaException failure && keeper.evades(failure)) return SOON;
            var reason = Calls.reasonOf(e);
            if (e instanceof TimeoutException) {
                if (!cluster.state().isConnected()) cluster.discardAdmin();
                reason = "Kafka at " + cluster.settings().servers() + " does not answer: " + reason;
            }
            cluster.state().disconnected(reason);
            if (Calls.isOutage(e)) return BEAT;
            if (Calls.disablesAdmin(e)) cluster.discardAdmin();
            var condition = new BrokerCondition(CONNECTION, reason, remedyFor(e));
            cluster.state().report(condition);
            asked.forEach(declared -> refuse(declared, condition.toString()));
            return FULL_LOOK;
        }
    }

    private String remedyFor(RuntimeException failure) {
        if (failure instanceof RegistryTable.Refused)
            return "Grant the service's role select, insert, update and delete on it.";
        return failure instanceof AuthorizationException
                ? rights()
                : "Correct this for Kafka at " + cluster.settings().servers() + ".";
    }

    /** Returns the missing topics. */
    private Map<String, BrokerCondition> repair(Topology topology) {
        var needs = needsOf(topology);
        var shapes = needs.topics();
        var shared = cluster.layout().registry().name();
        cluster.topics().lookAgain();
        // It knows topics by their ids. A new cluster would also give its id to another producer.
        if (cluster.topics().takeReplacement()) cluster.producer().discard();
        var missing = cluster.topics().provide(shapes);
        needs.optionalTopics().stream().filter(cluster.topics()::isMissing).forEach(missing::remove);
        if (!keeper.needsTopic()) missing.remove(shared);
        excuseForbidden(missing.keySet(), needs);
        missing.values().forEach(cluster.state()::report);
        var present = new HashMap<String, Topic>();
        for (var shape : shapes) {
            var topic = cluster.topics().known(shape.name());
            if (topic == null) continue;
            present.put(topic.name(), topic);
            cluster.state().resolve("topic " + topic.name());
        }
        present.remove(shared);
        if (!keeper.open()) {
            cluster.state().disconnected("the topic " + shared + " is missing");
            return missing;
        }
        for (var topic : present.values()) {
            if (!topology.exchanges().contains(topic.name())) continue;
            cluster.growth().record(topic);
            cluster.keyTypes().record(topic);
        }
        registry.addTopics(present.values());
        for (var queue : topology.queues()) if (isNew(queue)) created.add(queue);
        bind(topology);
        registry.addQueues(topology.queues().stream()
                .filter(queue -> !missing.containsKey(cluster.layout().topicOf(queue)))
                .toList());
        cluster.compaction().record(topology);
        keeper.copyLater();
        // Otherwise the relay could publish an event before the service's own queue is bound.
        if (topology.equals(wanted) && !waitsForOthers)
            cluster.state().connected(cluster.settings().servers());
        return missing;
    }

    /** A group with offsets or members belongs to another program, from which the queue takes over. */
    private boolean isNew(String queue) {
        if (Layout.isDeadLetters(queue) || registry.hasQueue(queue) || !keeper.isComplete()) return false;
        try {
            return cluster.committed(queue).isEmpty() && new Lags(cluster).membersOf(queue) == 0;
        } catch (AuthorizationException e) {
            return false;
        }
    }

    /** Removes the forbidden topics that no queue reads, unless others are missing too: a failed start lists them all. */
    private void excuseForbidden(Set<String> missing, Needs needs) {
        if (!missing.stream()
                .allMatch(
                        topic -> needs.mayLeaveAlone(topic) && cluster.topics().isHidden(topic))) return;
        for (var topic : missing) {
            cluster.state().resolve("topic " + topic);
            if (excused.add(topic))
                log.warn("no right on a declared topic, topic={}; to publish there, the user needs Write", topic);
        }
        missing.clear();
    }

    private Needs needsOf(Topology topology) {
        return new Needs(topology, cluster.layout(), keeper);
    }

    /** The patterns come before the start, so that no consumer reads a topic with only some of them. */
    private void bind(Topology topology) {
        boolean isNew = !topology.bindings().stream().allMatch(registry::hasBinding);
        registry.addBindings(topology.bindings());
        if (isNew && keeper.hasChangedPlace()) knownToOthersAt = System.nanoTime() + UNTIL_OTHERS_KNOW.toNanos();
        waitsForOthers = System.nanoTime() - knownToOthersAt < 0;
        var since = new HashMap<String, Map<String, Instant>>();
        for (var binding : topology.bindings())
            since.computeIfAbsent(binding.queue(), queue -> new HashMap<>())
                    .putIfAbsent(binding.exchange(), requireNonNull(wantedSince.get(binding)));
        starts.record(topology.queues(), since);
    }

    private void answer(List<Declaration> asked, Map<String, BrokerCondition> missing) {
        asked.forEach(declared -> {
            var own = new TreeMap<>(missing);
            own.keySet()
                    .retainAll(needsOf(declared.topology()).topics().stream()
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
        return needsOf(wanted).rights();
    }
}
