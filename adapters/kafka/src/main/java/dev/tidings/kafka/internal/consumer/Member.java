package dev.tidings.kafka.internal.consumer;

import static java.util.Objects.requireNonNull;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Checkpoint;
import dev.tidings.kafka.internal.client.ClientSettings;
import dev.tidings.kafka.internal.client.Interval;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.cluster.Cluster;
import dev.tidings.kafka.internal.cluster.Supervisor;
import dev.tidings.kafka.internal.records.Records;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One membership in the consumer group of a queue, for a fixed set of topics. Used by one thread. */
final class Member implements ConsumerRebalanceListener {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final Duration FOR_ACKS = Duration.ofSeconds(5);
    private static final Duration FOR_RUNNING_HANDLERS = Duration.ofMinutes(1);
    private static final Duration SHORT_POLL = Duration.ofMillis(10);
    private static final Duration SHORT_HAND_OVER = Duration.ofMillis(500);

    /** A fenced partition pauses only above this, because after a pause it must wait for the end of the running fetch. */
    private static final long FENCED_BYTES = 256 << 10;

    private final String queue;
    private final String ownTopic;
    private final Supplier<Topology> declared;
    private final boolean isOrdered;
    private final Map<String, Topic> topics = new HashMap<>();
    private final Dispatcher dispatcher;
    private final Cluster cluster;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final TopicGuard guard;
    private final Commits commits;
    private final Barrier barrier;
    private final MovedKeys movedKeys;
    private final MovedPublishers movedPublishers;
    private final Map<TopicPartition, Partition> owned = new HashMap<>();
    private final Interval positions = new Interval(Duration.ofSeconds(1));
    private boolean isWorking;

    Member(String queue, Supervisor supervisor, Set<Topic> sources, Dispatcher dispatcher, Cluster cluster) {
        this.queue = queue;
        this.movedPublishers = new MovedPublishers(queue);
        this.ownTopic = cluster.layout().topicOf(queue);
        this.declared = supervisor::wanted;
        this.isOrdered = declared.get().orderedQueues().contains(queue);
        this.dispatcher = dispatcher;
        this.cluster = cluster;
        for (var topic : sources) topics.put(topic.name(), topic);
        this.guard = new TopicGuard(cluster.topics(), sources);
        this.consumer = cluster.settings().newMember(queue, guard);
        this.commits = new Commits(queue, consumer, dispatcher, cluster, supervisor.keeper());
        this.barrier = new Barrier(
                queue,
                sources.stream().filter(each -> !each.name().equals(ownTopic)).toList(),
                dispatcher,
                cluster);
        this.movedKeys = new MovedKeys(queue, dispatcher, cluster);
        consumer.subscribe(topics.keySet(), this);
    }

    boolean reads(Set<Topic> sources) {
        return sources.equals(Set.copyOf(topics.values()));
    }

    /** Returns whether the group has admitted this member. */
    boolean isWorking() {
        return isWorking;
    }

    /** Fetches and commits once. After an exception, the caller must {@link #leave}. */
    void poll() {
        try {
            poll(consumer);
        } catch (OffsetOutOfRangeException e) {
            guard.check();
            unlessOutage(() -> skipLost(e));
        }
    }

    private void poll(KafkaConsumer<byte[], byte[]> source) {
        var fenced = dispatcher.read(
                () -> owned.values().stream().filter(Partition::isFenced).toList());
        accept(source, source.poll(throttle(source)));
        if (positions.isOver()) unlessOutage(() -> notePositions(source));
        commits.advance(owned.values());
        if (cluster.state().isConnected()) unlessOutage(() -> barrier.advance(fenced));
        if (cluster.state().isConnected()) unlessOutage(movedKeys::advance);
    }

    /**
     * Returns the time for the next poll. It pauses all partitions together: a fetch for the empty ones alone would wait
     * at the server, and hold up the next fetch of the others.
     */
    private Duration throttle(KafkaConsumer<?, ?> source) {
        dispatcher.awaitNeed(Commits.EVERY);
        boolean isFull = dispatcher.isFull();
        var assigned = source.assignment();
        var paused = dispatcher.read(() -> owned.values().stream()
                .filter(each -> isFull || (each.isFenced() && each.waitingBytes() > FENCED_BYTES))
                .map(Partition::id)
                .filter(assigned::contains)
                .collect(Collectors.toSet()));
        if (!paused.equals(source.paused())) {
            source.pause(paused);
            source.resume(
                    assigned.stream().filter(each -> !paused.contains(each)).toList());
        }
        if (commits.hasFailed()) return Commits.EVERY;
        if (isFull || dispatcher.any(Partition::isAtMark)) return Duration.ZERO;
        return dispatcher.any(each -> !each.isLeaving() && each.fetchedTo() > each.mark()) ? SHORT_POLL : Commits.EVERY;
    }

    private void accept(KafkaConsumer<?, ?> source, ConsumerRecords<byte[], byte[]> records) {
        if (!records.isEmpty()) guard.check();
        var filter = new BindingFilter(queue, cluster, declared.get());
        for (var id : records.partitions()) {
            var partition = requireNonNull(owned.get(id), "records of a partition that is not assigned");
            var all = records.records(id);
            if (isOrdered && !id.topic().equals(ownTopic)) movedKeys.fence(partition, all);
            var wanted = new ArrayList<Fetched>(all.size());
            long to = all.getLast().offset() + 1;
            for (var record : all) {
                var key = Records.routingKey(record);
                if (key == null) cluster.growth().metForeignRecord(partition.topic());
                if (key == null) movedPublishers.metForeignRecord(id.topic());
                var verdict =
                        id.topic().equals(ownTopic) ? BindingFilter.Verdict.DELIVER : filter.judge(id.topic(), key);
                if (verdict == BindingFilter.Verdict.DELIVER)
                    wanted.add(Fetched.of(record, key, partition.topic(), queue, ownTopic, cluster.isHosted()));
                if (verdict == BindingFilter.Verdict.SKIP && key != null) movedPublishers.skipped(record, key);
                if (verdict != BindingFilter.Verdict.UNKNOWN) continue;
                to = record.offset();
                source.seek(id, to);
                break;
            }
            fetched(partition, wanted, to);
        }
    }

    private void fetched(Partition partition, List<Fetched> records, long to) {
        dispatcher.change(() -> partition.fetched(records, to));
    }

    /** Passes offsets that bring no record, such as those of transactions' markers. */
    private void notePositions(KafkaConsumer<?, ?> source) {
        var assigned = source.assignment();
        owned.forEach((id, partition) -> {
            if (!assigned.contains(id)) return;
            long position = source.position(id, Commits.EVERY);
            fetched(partition, List.of(), position);
            if (dispatcher.read(partition::suspectsUnfetched))
                source.currentLag(id).ifPresent(lag -> dispatcher.change(() -> partition.endsAt(position + lag)));
        });
    }

    /** Notes each loss for the operator before it goes on. */
    private void skipLost(OffsetOutOfRangeException failure) {
        var beginnings = cluster.topics().beginnings(failure.partitions());
        failure.offsetOutOfRangePartitions().forEach((id, offset) -> {
            long beginning = requireNonNull(beginnings.get(id));
            cluster.registry().lost(queue, id, offset, Math.max(0, beginning - offset));
            if (offset < beginning) {
                log.error(
                        "Kafka has deleted unread records, queue={} partition={} count={}",
                        queue,
                        id,
                        beginning - offset);
                consumer.seek(id, beginning);
                return;
            }
            var divergent = failure instanceof LogTruncationException cut
                    ? cut.divergentOffsets().get(id)
                    : null;
            long again = divergent == null ? beginning : divergent.offset();
            log.error(
                    "Kafka has lost the end of a partition, queue={} partition={}; reading again from {}",
                    queue,
                    id,
                    again);
            var former = remove(List.of(id)).getFirst();
            own(
                    id,
                    Checkpoint.at(Math.min(
                            again, dispatcher.read(() -> former.checkpoint(0)).offset())));
        });
    }

    private void unlessOutage(Runnable step) {
        try {
            step.run();
        } catch (RetriableException e) {
            log.debug("Kafka does not answer, queue={}: {}", queue, Calls.reasonOf(e));
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
        isWorking = true;
        // A second round may follow. It waits for the slow handlers of other members, and allows no commit.
        if (isOrdered) commits.reserve(owned.values());
        if (assigned.isEmpty()) return;
        guard.check();
        var committed = consumer.committed(Set.copyOf(assigned), ClientSettings.PATIENCE);
        for (var id : assigned) {
            var checkpoint = cluster.registry().checkpoint(queue, topicOf(id), id.partition(), committed.get(id));
            own(id, checkpoint == null ? withoutCommit(id) : checkpoint);
        }
    }

    private Checkpoint withoutCommit(TopicPartition id) {
        long offset = cluster.registry().fallback(queue, topicOf(id), id.partition());
        if (cluster.registry().hasCopy(queue, topicOf(id), id.partition()))
            log.warn(
                    "the group's offset has expired or was deleted, queue={} partition={}; going on from its copy {}",
                    queue,
                    id,
                    offset);
        return Checkpoint.at(offset);
    }

    private Topic topicOf(TopicPartition id) {
        return requireNonNull(topics.get(id.topic()));
    }

    private void own(TopicPartition id, Checkpoint start) {
        remove(List.of(id));
        var partition = new Partition(topicOf(id), id.partition(), start);
        if (isOrdered && id.topic().equals(ownTopic) && topics.size() > 1) partition.fence(start.offset());
        consumer.seek(id, start.offset());
        owned.put(id, partition);
        dispatcher.add(partition);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
        var leaving = revoked.stream().map(owned::get).filter(Objects::nonNull).toList();
        awaitAcks(leaving, FOR_ACKS);
        dispatcher.close(leaving);
        if (isOrdered) awaitAcks(leaving, FOR_RUNNING_HANDLERS);
        commits.handOver(remove(revoked));
    }

    private void awaitAcks(List<Partition> leaving, Duration atMost) {
        long deadline = System.nanoTime() + atMost.toNanos();
        if (!dispatcher.drain(leaving, SHORT_HAND_OVER)) return;
        var staying = owned.values().stream().filter(each -> !each.isLeaving()).toList();
        if (!staying.isEmpty())
            serve(staying, () -> System.nanoTime() - deadline < 0 && dispatcher.drain(leaving, Duration.ZERO));
        dispatcher.drain(leaving, Duration.ofNanos(deadline - System.nanoTime()));
    }

    /** Within a rebalance's callback, the member can commit but not poll. So a consumer without a group fetches for it. */
    private void serve(List<Partition> staying, BooleanSupplier goesOn) {
        try {
            var standIn = cluster.settings().newReader(queue + "-stand-in", Map.of(), guard);
            try {
                standIn.assign(staying.stream().map(Partition::id).toList());
                seek(standIn, staying);
                while (goesOn.getAsBoolean()) poll(standIn);
            } finally {
                Calls.close(standIn, Duration.ZERO);
            }
        } catch (KafkaException e) { // if it lasts, the member meets it too
            log.debug("cannot fetch during a rebalance, queue={}: {}", queue, Calls.reasonOf(e));
        }
        seek(consumer, staying);
    }

    private void seek(KafkaConsumer<?, ?> source, List<Partition> partitions) {
        for (var partition : partitions) source.seek(partition.id(), dispatcher.read(partition::fetchedTo));
    }

    /** Others may own them already, so nothing is committed. */
    @Override
    public void onPartitionsLost(Collection<TopicPartition> lost) {
        remove(lost);
    }

    private List<Partition> remove(Collection<TopicPartition> ids) {
        var partitions =
                ids.stream().map(owned::remove).filter(Objects::nonNull).toList();
        dispatcher.remove(partitions);
        commits.forget(partitions);
        return partitions;
    }

    void leave() {
        try {
            onPartitionsRevoked(List.copyOf(owned.keySet()));
        } catch (KafkaException e) {
            log.debug("left without a commit, queue={}: {}", queue, Calls.reasonOf(e));
        } finally {
            Calls.close(consumer, Duration.ofSeconds(2));
        }
    }
}
