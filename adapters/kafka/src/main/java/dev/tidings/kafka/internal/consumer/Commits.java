package dev.tidings.kafka.internal.consumer;

import dev.tidings.BrokerStatus;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Checkpoint;
import dev.tidings.kafka.internal.client.ClientSettings;
import dev.tidings.kafka.internal.client.Interval;
import dev.tidings.kafka.internal.cluster.Cluster;
import dev.tidings.kafka.internal.cluster.RegistryKeeper;
import dev.tidings.kafka.internal.registry.Registry;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits the checkpoints of a member's partitions, and keeps their marks ahead of the deliveries. Used by one thread. */
final class Commits {
    static final Duration EVERY = Duration.ofMillis(100);

    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final Duration COPY_EVERY = Duration.ofMinutes(5);

    /** A gap in the offsets must not make millions of records suspect after a crash. */
    private static final long MOST_PROGRESS = 20_000;

    private static final long RESERVE = 10_000;

    private final String queue;
    private final KafkaConsumer<?, ?> consumer;
    private final Dispatcher dispatcher;
    private final Cluster cluster;
    private final RegistryKeeper keeper;
    private final Interval round = new Interval(EVERY);
    private final Map<Partition, Committed> committed = new HashMap<>();
    private boolean hasFailed;

    /** @param next the partition's next offset at that time */
    private record Committed(Checkpoint checkpoint, long next, Interval copies) {}

    Commits(String queue, KafkaConsumer<?, ?> consumer, Dispatcher dispatcher, Cluster cluster, RegistryKeeper keeper) {
        this.queue = queue;
        this.consumer = consumer;
        this.dispatcher = dispatcher;
        this.cluster = cluster;
        this.keeper = keeper;
    }

    /** Returns whether the last commit has failed, so that the next one waits for its round. */
    boolean hasFailed() {
        return hasFailed;
    }

    /** Commits the changes if a round is over, or if deliveries wait for a mark. */
    void advance(Collection<Partition> partitions) {
        if (!round.isOver() && (hasFailed || !dispatcher.any(Partition::isAtMark))) return;
        commit(partitions, Math.max(1, dispatcher.prefetch()));
    }

    /** Sets the marks far ahead, for a time without commits. */
    void reserve(Collection<Partition> partitions) {
        commit(partitions, RESERVE / 2);
    }

    private void commit(Collection<Partition> partitions, long prefetch) {
        var changes = dispatcher.read(() -> changesOf(partitions, prefetch));
        var checkpoints = new HashMap<Partition, Checkpoint>();
        changes.forEach((partition, change) -> checkpoints.put(partition, change.checkpoint()));
        hasFailed = !isCommitted(checkpoints) || !isCopied(changes);
        if (hasFailed) return;
        committed.putAll(changes);
        dispatcher.change(() -> checkpoints.forEach((partition, checkpoint) -> partition.marked(checkpoint.mark())));
    }

    /** A partition delivers nothing before its first mark, which waits for this. */
    private boolean isCopied(Map<Partition, Committed> changes) {
        changes.forEach((partition, change) -> {
            if (change.copies().isOver()) copy(partition, change.checkpoint(), false);
        });
        try {
            if (!committed.keySet().containsAll(changes.keySet())) keeper.copyTakeOver(queue);
            return true;
        } catch (RetriableException e) {
            log.debug("cannot copy the offsets now, queue={}: {}", queue, Calls.reasonOf(e));
            return false;
        }
    }

    /** A mark leads by two prefetches, or by twice the progress of the last round. It never moves back. */
    private Map<Partition, Committed> changesOf(Collection<Partition> partitions, long prefetch) {
        var changes = new HashMap<Partition, Committed>();
        for (var partition : partitions) {
            var last = committed.get(partition);
            long next = partition.next();
            long lead = 2 * Math.max(prefetch, last == null ? 0 : Math.min(next - last.next(), MOST_PROGRESS));
            var checkpoint = partition.checkpoint(Math.max(partition.mark(), next + lead));
            if (last == null || !last.checkpoint().equals(checkpoint))
                changes.put(
                        partition,
                        new Committed(checkpoint, next, last == null ? new Interval(COPY_EVERY) : last.copies()));
        }
        return changes;
    }

    /** Commits the exact marks of closed partitions, so that the next owner suspects no record without cause. */
    void handOver(Collection<Partition> partitions) {
        var checkpoints = new HashMap<Partition, Checkpoint>();
        for (var partition : partitions) checkpoints.put(partition, dispatcher.read(() -> partition.checkpoint(0)));
        // Kafka would take the commit for a new topic of the same name.
        checkpoints.keySet().removeIf(partition -> cluster.topics().isGone(partition.topic()));
        if (isCommitted(checkpoints))
            checkpoints.forEach((partition, last) -> copy(partition, last, last.equals(Checkpoint.at(last.offset()))));
    }

    void forget(Collection<Partition> partitions) {
        partitions.forEach(committed::remove);
    }

    private boolean isCommitted(Map<Partition, Checkpoint> checkpoints) {
        if (checkpoints.isEmpty()) return true;
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        checkpoints.forEach(
                (partition, checkpoint) -> offsets.put(partition.id(), checkpoint.toCommit(partition.topic())));
        try {
            consumer.commitSync(offsets, ClientSettings.PATIENCE.dividedBy(2));
            return true;
        } catch (RebalanceInProgressException | CommitFailedException | RetriableException e) {
            log.debug("cannot commit now, queue={}: {}", queue, Calls.reasonOf(e));
            return false;
        }
    }

    private void copy(Partition partition, Checkpoint checkpoint, boolean isLast) {
        var copy = new Registry.Copy(checkpoint.offset(), Instant.now(), isLast);
        if (!(cluster.state().status() instanceof BrokerStatus.Disconnected))
            cluster.registry().copy(queue, partition.topic(), partition.id().partition(), copy);
    }
}
