package dev.tidings.kafka.internal.consumer;

import static java.util.Objects.requireNonNull;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Checkpoint;
import dev.tidings.kafka.internal.client.Interval;
import dev.tidings.kafka.internal.client.Layout;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.cluster.Cluster;
import dev.tidings.kafka.internal.records.Records;
import dev.tidings.kafka.internal.registry.Registry;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A temporary queue: reads all partitions of its topics from their ends, without a group. */
public final class TemporaryReader extends QueueReader {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    private final Set<Topology.Binding> bindings;
    private final TemporaryConsumer receiver;
    private final Layout.Shape replies;
    private final Interval looks = new Interval(Duration.ofSeconds(1));
    private final Interval renewals = new Interval(Registry.RENEWAL);
    private final Map<TopicPartition, Partition> partitions = new HashMap<>();
    private volatile @Nullable Reading reading;

    private record Reading(String address, Set<Topic> topics, KafkaConsumer<byte[], byte[]> consumer) {}

    public TemporaryReader(String name, Set<Topology.Binding> bindings, TemporaryConsumer receiver, Cluster cluster) {
        super(name, cluster);
        this.bindings = Set.copyOf(bindings);
        this.receiver = receiver;
        this.replies = cluster.layout().replies();
    }

    /** Returns the fetched records that wait; null while the queue does not exist. */
    public @Nullable QueueDepth depth() {
        return reading == null ? null : new QueueDepth(dispatcher.waiting(), 1);
    }

    @Override
    Duration fetch() {
        if (dispatcher.prefetch() == 0) {
            if (!dispatcher.any(Partition::isBusy)) stop();
            return SOON;
        }
        if (cluster.outage().isTotal()) return SOON;
        var current = reading;
        if (current == null) return cluster.state().isConnected() ? begin() : SOON;
        if (looks.isOver() && !current.topics().equals(topics())) {
            leave();
            return Duration.ZERO;
        }
        if (cluster.state().isConnected() && renewals.isOver()) renew(current.address());
        dispatcher.awaitNeed(SOON);
        if (!dispatcher.isFull()) accept(current.consumer().poll(SOON), current.address());
        return Duration.ZERO;
    }

    private Set<Topic> topics() {
        return cluster.topics()
                .existing(Stream.concat(
                                Stream.of(replies.name())
                                        .filter(name -> bindings.isEmpty()
                                                || !cluster.topics().isUnreadable(name)),
                                bindings.stream().map(Topology.Binding::exchange))
                        .distinct()
                        .toList());
    }

    private Duration begin() {
        try {
            if (!hasTopics()) return Duration.ofSeconds(1);
        } catch (UnknownTopicOrPartitionException e) {
            return SOON;
        }
        var topics = topics();
        var ends = cluster.topics().stableEnds(Topic.partitionsOf(topics));
        var address = queue + ".tmp-"
                + Long.toUnsignedString(ThreadLocalRandom.current().nextLong() >>> 14, 32);
        cluster.registry().renewTemporary(address, replies.name(), bindings);
        var consumer = cluster.settings().newReader(queue, Map.of());
        reading = new Reading(address, topics, consumer);
        consumer.assign(ends.keySet());
        ends.forEach(consumer::seek);
        for (var topic : topics)
            for (var id : topic.partitions()) {
                var partition = new Partition(topic, id.partition(), Checkpoint.at(0));
                partition.marked(Long.MAX_VALUE); // nobody takes it over
                partitions.put(id, partition);
                dispatcher.add(partition);
            }
        resolve();
        receiver.created(address);
        return Duration.ZERO;
    }

    /** A broadcast works without the topic for replies. */
    private boolean hasTopics() {
        var noReplies = cluster.topics().provide(List.of(replies)).get(replies.name());
        if (noReplies != null && bindings.isEmpty()) {
            report(noReplies.about() + ": " + noReplies.reason(), noReplies.remedy());
            return false;
        }
        for (var binding : bindings) {
            var topic = binding.exchange();
            if (cluster.topics().find(topic) != null) continue;
            report("topic " + topic + ": " + cluster.topics().whyAbsent(topic), "Provide the topic.");
            return false;
        }
        return true;
    }

    private void renew(String address) {
        try {
            cluster.registry().renewTemporary(address, replies.name(), bindings);
        } catch (RetriableException e) {
            log.debug("cannot renew {}: {}", address, Calls.reasonOf(e));
        }
    }

    private void accept(ConsumerRecords<byte[], byte[]> records, String address) {
        for (var id : records.partitions()) {
            var partition = requireNonNull(partitions.get(id));
            var all = records.records(id);
            var wanted = all.stream()
                    .filter(record -> isWanted(record, address))
                    .map(record -> Fetched.of(
                            record,
                            Records.routingKey(record),
                            partition.topic(),
                            queue,
                            replies.name(),
                            cluster.isHosted()))
                    .toList();
            dispatcher.change(() -> partition.fetched(wanted, all.getLast().offset() + 1));
        }
    }

    private boolean isWanted(ConsumerRecord<byte[], byte[]> record, String address) {
        var key = Records.routingKey(record);
        if (record.topic().equals(replies.name())) return address.equals(key);
        return key == null
                || bindings.stream()
                        .anyMatch(each ->
                                each.exchange().equals(record.topic()) && Registry.matches(each.pattern(), key));
    }

    @Override
    void leave() {
        var former = reading;
        if (former == null) return;
        reading = null;
        dispatcher.remove(partitions.values());
        partitions.clear();
        receiver.lost(former.address());
        try {
            cluster.registry().endTemporary(former.address());
        } finally {
            Calls.close(former.consumer(), Duration.ZERO);
        }
    }

    @Override
    String rights() {
        return "Grant Read on the topic " + replies.name() + " and on the topics of the subscription.";
    }
}
