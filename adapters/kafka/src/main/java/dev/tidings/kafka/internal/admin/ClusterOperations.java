package dev.tidings.kafka.internal.admin;

import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.kafka.internal.KafkaOperations;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.cluster.Cluster;
import dev.tidings.kafka.internal.cluster.Lags;
import dev.tidings.kafka.internal.cluster.Losses;
import dev.tidings.kafka.internal.cluster.Supervisor;
import dev.tidings.kafka.internal.cluster.Survey;
import dev.tidings.kafka.internal.registry.Registry;
import dev.tidings.saga.Outcome;
import dev.tidings.spi.Topology;
import dev.tidings.spi.store.Failure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;

/** The operator's access to a cluster. It joins no group, and it creates and deletes no topic. */
public final class ClusterOperations implements KafkaOperations {
    private final Cluster cluster;
    private final Registry registry;
    private final OperatorRegistry places;
    private final Lags lags;
    private final Set<String> declaredTopics;

    /** @param declaredTopics a live view */
    public ClusterOperations(Cluster cluster, Set<String> declaredTopics, Supplier<List<BrokerNotes>> services) {
        this.places = new OperatorRegistry(cluster, services);
        this.cluster = cluster;
        this.registry = cluster.registry();
        this.lags = new Lags(cluster);
        this.declaredTopics = declaredTopics;
    }

    @Override
    public State read(Collection<String> queues) {
        return after(
                places::openAll,
                () -> survey(
                        queues.stream()
                                .flatMap(queue -> withDeadLetters(queue).stream())
                                .toList(),
                        declaredTopics));
    }

    @Override
    public State readAll() {
        return after(places::openAll, () -> survey(registry.queues(), registry.topics()));
    }

    private State survey(Collection<String> queues, Set<String> topics) {
        cluster.topics().lookUp(Survey.topicNames(cluster, queues, topics));
        return new Survey(cluster, lags, queues, topics).state();
    }

    @Override
    public Outcome clearLost(String queue) {
        return onQueue(queue, () -> {
            var losses =
                    new Losses(cluster, queue, lags.groupsOf(List.of(queue)).get(queue));
            var trouble = losses.trouble();
            if (trouble.isEmpty()) return refused("The queue " + queue + " has no lost records.");
            losses.clear();
            return done("Cleared for " + queue + ": " + trouble.get().reason() + ".");
        });
    }

    @Override
    public Outcome acceptPartitions(String name) {
        return after(places::openShared, () -> {
            cluster.topics().lookUp(List.of(name));
            var topic = cluster.topics().known(name);
            if (topic == null)
                return refused("Topic " + name + ": " + cluster.topics().whyAbsent(name) + ".");
            int recorded = registry.partitionsOf(topic);
            if (recorded == 0 || recorded == topic.size())
                return refused("The number of partitions of " + name + " has not changed.");
            var readers = registry.queues().stream()
                    .filter(queue -> registry.topicsOf(queue).contains(name)
                            || cluster.layout().topicOf(queue).equals(name))
                    .toList();
            var unread = unread(lags.groupsOf(readers), group -> group.recordsIn(name));
            if (unread != null)
                return refused(
                        unread + " New records could overtake them. Stop the publishers, and wait until all are read.");
            registry.acceptPartitions(topic);
            return done("Tidings now publishes to all " + topic.size() + " partitions of " + name + ".");
        });
    }

    @Override
    public Outcome unbind(Topology.Binding binding, boolean abandonsUnread) {
        var queue = binding.queue();
        var name = binding.exchange();
        return onQueue(queue, () -> {
            var bindings = registry.bindingsOf(queue);
            var patterns = bindings.getOrDefault(name, Set.of());
            if (!patterns.contains(binding.pattern()))
                return refused("The queue " + queue + " has no such binding. Its patterns by topic: " + bindings + ".");
            var objection =
                    objection(lags.groupsOf(List.of(queue)), group -> abandonsUnread ? 0 : group.recordsIn(name));
            if (objection != null) return refused(objection);
            if (patterns.size() == 1) {
                var topic = cluster.topics().known(name);
                if (topic != null)
                    Calls.awaitDeletion(cluster.admin()
                            .deleteConsumerGroupOffsets(queue, Set.copyOf(topic.partitions()))
                            .all());
            }
            registry.removeBinding(binding);
            return done("The queue " + queue + " no longer gets " + binding.pattern() + " from " + name + ".");
        });
    }

    @Override
    public Outcome removeQueue(String queue, boolean abandonsUnread) {
        return onQueue(queue, () -> {
            var groups = lags.groupsOf(withDeadLetters(queue));
            var objection = objection(groups, group -> abandonsUnread ? 0 : group.records());
            if (objection != null) return refused(objection);
            groups.forEach(cluster::removeQueue);
            var topics = groups.keySet().stream().map(cluster.layout()::topicOf).collect(Collectors.joining(" and "));
            return done("Removed the queue " + queue + ". You can now delete " + topics
                    + " with Kafka's tools, if they exist.");
        });
    }

    @Override
    public QueueAdmin queueAdmin() {
        cluster.state().started();
        return after(() -> places.openFor(queue -> true), () -> new KafkaQueueAdmin(cluster, new Supervisor(cluster)));
    }

    /** A member that still needs a binding would skip records until its instance has declared the binding again. */
    private static @Nullable String objection(Map<String, Lags.Group> groups, ToLongFunction<Lags.Group> records) {
        if (groups.values().stream().anyMatch(group -> group.members() > 0))
            return "The queue has consumers. Stop them, or pause the subscription.";
        var unread = unread(groups, records);
        return unread == null ? null : unread + " Handle them first, or add --abandon-unread.";
    }

    /** Returns null if all records are read. */
    private static @Nullable String unread(Map<String, Lags.Group> groups, ToLongFunction<Lags.Group> records) {
        var counts = new ArrayList<String>();
        groups.forEach((queue, group) -> {
            long count = records.applyAsLong(group);
            if (count > 0) counts.add(count + " in " + queue);
        });
        return counts.isEmpty() ? null : "Records are unread: " + String.join(", ", counts) + ".";
    }

    private static List<String> withDeadLetters(String queue) {
        return List.of(queue, queue + ".dlq");
    }

    private Outcome onQueue(String queue, Supplier<Outcome> decision) {
        return after(
                () -> places.openFor(queue::equals),
                () -> registry.hasQueue(queue) ? decision.get() : refused("The queue " + queue + " does not exist."));
    }

    private <T> T after(Runnable opening, Supplier<T> work) {
        try {
            opening.run();
            return work.get();
        } catch (KafkaException e) { // not as the cause: it may quote a password
            if (Calls.isOutage(e) || Calls.disablesAdmin(e)) cluster.discardAdmin();
            throw new Failure(
                    e instanceof AuthorizationException ? Failure.Kind.RIGHTS : Failure.Kind.CONNECTION,
                    Calls.reasonOf(e));
        }
    }

    private static Outcome done(String text) {
        return new Outcome(true, text);
    }

    private static Outcome refused(String text) {
        return new Outcome(false, text);
    }

    @Override
    public void close() {
        lags.close();
        cluster.close();
    }
}
