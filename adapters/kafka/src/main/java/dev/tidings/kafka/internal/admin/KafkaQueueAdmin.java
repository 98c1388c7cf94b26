package dev.tidings.kafka.internal.admin;

import dev.tidings.BrokerRefusalException;
import dev.tidings.BrokerStatus;
import dev.tidings.TidingsException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.internal.broker.Removal;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Checkpoint;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.cluster.Cluster;
import dev.tidings.kafka.internal.cluster.Lags;
import dev.tidings.kafka.internal.cluster.Supervisor;
import dev.tidings.kafka.internal.registry.Registry;
import dev.tidings.kafka.internal.registry.StoredForm;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology.Binding;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.jspecify.annotations.Nullable;

/** Changes the registry and the offsets of groups. Only {@link #delete} needs more rights than a service has. */
public final class KafkaQueueAdmin implements QueueAdmin {
    private final Cluster cluster;
    private final Registry registry;
    private final Lags lags;
    private final Supervisor supervisor;

    private record Target(String queue, String topic) {}

    public KafkaQueueAdmin(Cluster cluster, Supervisor supervisor) {
        this.cluster = cluster;
        this.registry = cluster.registry();
        // An operator must be able to unbind a topic whose right is gone.
        this.lags = new Lags(cluster, (queue, topic) -> cluster.topics().isHidden(topic));
        this.supervisor = supervisor;
    }

    @Override
    public @Nullable QueueDepth depthOf(String queue) {
        try {
            refresh();
            var group = lags.groupsOf(List.of(queue)).get(queue);
            return group == null ? null : group.depth();
        } catch (KafkaException e) {
            throw failure("read the queue " + queue, "Read on the group " + queue + " and on its topics", e);
        }
    }

    /** Asks only the group, because the registry may be in the store. */
    @Override
    public boolean hasConsumers(String queue) {
        try {
            return lags.membersOf(queue) > 0;
        } catch (KafkaException e) {
            throw failure("read the group " + queue, "Read on the group " + queue, e);
        }
    }

    /** The registry lacks the groups of other programs. */
    @Override
    public boolean isInUse(String queue) {
        try {
            return QueueAdmin.super.isInUse(queue)
                    || (!registry.hasQueue(queue) && !cluster.committed(queue).isEmpty());
        } catch (KafkaException e) {
            throw failure("read the group " + queue, "Read on the group " + queue, e);
        }
    }

    @Override
    public String claim(String queue, String owner) {
        try {
            refresh();
            var recorded = cluster.registryLog().get(StoredForm.OWNERS, queue);
            if (recorded != null && !recorded.isEmpty()) return recorded;
            cluster.registryLog().put(StoredForm.OWNERS, Map.of(queue, owner));
            return owner;
        } catch (KafkaException e) {
            throw failure("record the owner of the queue " + queue, "Read on the group " + queue, e);
        }
    }

    @Override
    public void disown(String queue, String owner) {
        try {
            cluster.registryLog().put(StoredForm.OWNERS, Map.of(queue, ""));
        } catch (KafkaException e) {
            throw failure("change the owner of the queue " + queue, "Read on the group " + queue, e);
        }
    }

    @Override
    public void requireLossless() {
        cluster.compaction().requireMeant();
    }

    @Override
    public boolean movesBacklog() {
        return true;
    }

    @Override
    public void rebind(Set<Binding> removed, Set<Binding> added) {
        var removal = Removal.ofRebind(removed, added);
        var targets = added.stream().collect(Collectors.groupingBy(each -> new Target(each.queue(), each.exchange())));
        try {
            supervisor.exclusively(() -> {
                refresh();
                targets.forEach((target, bindings) -> position(target, bindings, removal.bindings()));
                registry.addQueues(queuesOf(added.stream()));
                registry.addBindings(added);
                supervisor.remove(removal);
                removal.bindings().forEach(registry::removeBinding);
            });
        } catch (KafkaException e) {
            var queues = queuesOf(Stream.concat(removed.stream(), added.stream()));
            throw failure(
                    "change the bindings of " + queues,
                    "Read on the groups " + queues + " and on the topics that move",
                    e);
        }
    }

    /** Sets where a group reads a topic. This precedes its new bindings, so a repeat after a crash loses nothing. */
    private void position(Target target, List<Binding> added, Set<Binding> removed) {
        var queue = target.queue();
        cluster.topics().lookUp(List.of(target.topic()));
        for (var topic : cluster.topics().existing(List.of(target.topic()))) {
            var heirs = added.stream()
                    .filter(each -> sourcesOf(each, removed).findAny().isPresent())
                    .toList();
            if (heirs.isEmpty()) supervisor.starts().begin(queue, topic, Instant.now());
            else if (lags.membersOf(queue) == 0)
                inherit(queue, topic, queuesOf(heirs.stream().flatMap(each -> sourcesOf(each, removed))));
            else if (!heirs.stream().allMatch(this::isInEffect))
                throw new UnavailableException(
                        "Cannot set the offsets of the queue " + queue + " while it has consumers.");
        }
    }

    private Stream<Binding> sourcesOf(Binding added, Set<Binding> removed) {
        return removed.stream()
                .filter(each -> each.exchange().equals(added.exchange())
                        && !each.queue().equals(added.queue()))
                .filter(each -> new KeyPattern(each.pattern()).overlaps(added.pattern()))
                .filter(this::isInEffect);
    }

    private boolean isInEffect(Binding binding) {
        return registry.hasBinding(binding) && registry.startedOn(binding.queue(), binding.exchange()) != null;
    }

    private void inherit(String queue, Topic topic, Set<String> sources) {
        boolean hasStart = registry.startedOn(queue, topic.name()) != null;
        var groups = new HashSet<>(sources);
        if (hasStart) groups.add(queue);
        var commits = new HashMap<TopicPartition, OffsetAndMetadata>();
        var offsets = new HashMap<TopicPartition, Long>();
        earliestOf(groups, topic).forEach((id, checkpoint) -> {
            commits.put(id, checkpoint.toCommit(topic));
            offsets.put(id, checkpoint.offset());
        });
        Calls.answer(cluster.admin().alterConsumerGroupOffsets(queue, commits).all());
        if (!hasStart) registry.start(queue, topic, offsets);
        offsets.forEach((id, offset) -> registry.moveCopy(queue, topic, id.partition(), offset));
    }

    private Map<TopicPartition, Checkpoint> earliestOf(Set<String> groups, Topic topic) {
        var earliest = new HashMap<TopicPartition, Checkpoint>();
        for (var group : groups) {
            var committed = cluster.committed(group);
            for (var id : topic.partitions())
                earliest.merge(
                        id, registry.position(group, topic, id.partition(), committed.get(id)), Checkpoint::merge);
        }
        return earliest;
    }

    private static Set<String> queuesOf(Stream<Binding> bindings) {
        return bindings.map(Binding::queue).collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void delete(String queue) {
        try {
            supervisor.exclusively(() -> {
                refresh();
                var group = lags.groupsOf(List.of(queue)).get(queue);
                if (group != null && group.members() > 0) throw Removal.hasConsumers(queue);
                supervisor.remove(Removal.ofQueue(queue));
                if (group != null) cluster.removeQueue(queue, group);
            });
        } catch (GroupNotEmptyException e) {
            throw Removal.hasConsumers(queue);
        } catch (KafkaException e) {
            throw failure("delete the queue " + queue, "Delete on the group " + queue, e);
        }
    }

    private void refresh() {
        if (cluster.state().status() instanceof BrokerStatus.Stopped)
            throw new UnavailableException("The client of Kafka is stopped.");
        if (!supervisor.keeper().isComplete())
            throw new UnavailableException("The client of Kafka has not read its bindings yet.");
        if (cluster.outage().isTotal()) throw new UnavailableException("No server of Kafka answers.");
        cluster.registryLog().refresh();
    }

    /** The failure is not the cause, because it may quote a password. */
    private TidingsException failure(String action, String rights, KafkaException failure) {
        var text = "Cannot " + action + ": " + Calls.reasonOf(failure) + ".";
        // Kafka answers "unknown member" if a consumer has just joined the group.
        if (Calls.isOutage(failure) || failure instanceof UnknownMemberIdException)
            return new UnavailableException(text);
        var remedy = failure instanceof AuthorizationException
                ? " Grant " + rights
                        + (cluster.registryLog().isShared()
                                ? ", and Read and Write on the topic "
                                        + cluster.layout().registry().name()
                                : "")
                        + "."
                : " Correct this for Kafka at " + cluster.settings().servers() + ".";
        return new BrokerRefusalException(text + remedy, null);
    }
}
