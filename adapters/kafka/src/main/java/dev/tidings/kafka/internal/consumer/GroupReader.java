package dev.tidings.kafka.internal.consumer;

import dev.tidings.BrokerCondition;
import dev.tidings.kafka.internal.client.Interval;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.cluster.Cluster;
import dev.tidings.kafka.internal.cluster.Supervisor;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Keeps this instance in the group of a queue while it consumes. Otherwise the other instances get its partitions. */
public final class GroupReader extends QueueReader {
    /** For so long, the unsettled deliveries of a closed consumption keep the partitions here. */
    private static final Duration LONGEST_STAY = Duration.ofMinutes(1);

    /** A missing right on a topic shows only at the first fetch or commit. */
    private static final Duration PROVEN_AFTER = Duration.ofSeconds(1);

    private final Supervisor supervisor;
    private final Interval looks = new Interval(Duration.ofMillis(500));
    private @Nullable Member member;
    private long consumedAt;
    private long unprovenAt;

    public GroupReader(String queue, Cluster cluster, Supervisor supervisor) {
        super(queue, cluster);
        this.supervisor = supervisor;
    }

    @Override
    Duration fetch() {
        if (cluster.outage().isTotal()) { // a member has a thread of its own that would go on connecting
            leave();
            return SOON;
        }
        long now = System.nanoTime();
        if (dispatcher.prefetch() > 0) consumedAt = now;
        else if (!dispatcher.any(Partition::isBusy) || now - consumedAt > LONGEST_STAY.toNanos()) {
            leave();
            resolve();
            cluster.state().resolve(aboutLeftovers());
            return Duration.ofHours(1); // the next consumption wakes it
        }
        if (cluster.state().isConnected() && (member == null || looks.isOver())) follow();
        var current = member;
        if (current == null) return SOON;
        if (!current.isWorking()) unprovenAt = now;
        current.poll();
        if (now - unprovenAt > PROVEN_AFTER.toNanos()) resolve();
        return Duration.ZERO;
    }

    /** Joins anew when a topic is bound, replaced or enlarged. */
    private void follow() {
        boolean isDeclaring = supervisor.isDeclaring();
        var sources = cluster.registry().hasQueue(queue)
                ? cluster.sourcesOf(queue, supervisor::isForbiddenLeftover)
                : Set.<Topic>of();
        reportLeftovers();
        boolean mayRead = supervisor.starts().areRecorded(queue, sources);
        if (mayRead && member != null && member.reads(sources)) return;
        leave();
        if (!mayRead) return;
        if (!sources.isEmpty()) member = new Member(queue, supervisor, sources, dispatcher, cluster);
        else if (!isDeclaring) report("the queue has no topic", "Declare the queue, and provide its topics.");
    }

    private void reportLeftovers() {
        var topics = cluster.registry().topicsOf(queue).stream()
                .filter(topic -> supervisor.isForbiddenLeftover(queue, topic))
                .toList();
        if (topics.isEmpty()) cluster.state().resolve(aboutLeftovers());
        else
            cluster.state()
                    .report(new BrokerCondition(
                            aboutLeftovers(),
                            "another version has bound the topics " + topics
                                    + ", which the user may not read; the other topics go on",
                            "Grant Read on them. If no version handles them any more, run: tidings queues unbind "
                                    + queue));
    }

    private String aboutLeftovers() {
        return "bindings of " + queue;
    }

    @Override
    void leave() {
        var former = member;
        member = null;
        if (former != null) former.leave();
    }

    @Override
    String rights() {
        var topics = new TreeSet<>(cluster.registry().topicsOf(queue));
        var own = cluster.layout().topicOf(queue);
        if (cluster.registry().hasTopic(own)) topics.add(own);
        return "Grant Read on the group " + queue + " and on the topics " + topics + ".";
    }
}
