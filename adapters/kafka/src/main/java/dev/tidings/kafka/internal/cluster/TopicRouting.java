package dev.tidings.kafka.internal.cluster;

import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.subscription.Reach;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.registry.Registry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Tells from the registry whether a queue of Tidings reads an event. Other consumers are unknown. Thread-safe. */
public final class TopicRouting implements Routing {

    /** Each confirm asks, and the registry decodes its entries for each question. */
    private static final long COPY_LASTS = Duration.ofMillis(250).toNanos();

    private final Cluster cluster;
    private final Map<String, Patterns> byTopic = new ConcurrentHashMap<>();

    private record Patterns(List<String> all, long readAt) {}

    public TopicRouting(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public boolean isLog() {
        return true;
    }

    @Override
    public Reach reachOf(String topic, String routingKey) {
        if (!cluster.registryLog().isShared()) return Reach.UNKNOWN;
        var patterns = byTopic.get(topic);
        if (patterns == null || System.nanoTime() - patterns.readAt() > COPY_LASTS) {
            patterns = new Patterns(cluster.registry().patternsOn(topic), System.nanoTime());
            byTopic.put(topic, patterns);
        }
        if (patterns.all().contains(routingKey)) return Reach.QUEUE;
        for (var pattern : patterns.all()) if (Registry.matches(pattern, routingKey)) return Reach.QUEUE;
        return Reach.NO_QUEUE;
    }

    @Override
    public boolean mayDrop(String topic) {
        return cluster.compaction().isCompacted(topic);
    }

    /** Images of Kafka come with a fixed id of the cluster, but the id of a topic is random. */
    @Override
    public @Nullable Identity identity() {
        try {
            var registry = cluster.topics().known(cluster.layout().registry().name());
            if (registry == null || !cluster.registryLog().isShared()) return null;
            return new Identity(
                    "kafka " + Calls.answer(cluster.admin().describeCluster().clusterId()), registry.id());
        } catch (KafkaException | IllegalStateException e) {
            LoggerFactory.getLogger(KafkaBroker.class).debug("id of the cluster not read: {}", e.toString());
            return null;
        }
    }

    @Override
    public void refresh() {
        try {
            cluster.registryLog().refresh();
            byTopic.clear();
        } catch (KafkaException | IllegalStateException e) {
            LoggerFactory.getLogger(KafkaBroker.class).debug("bindings not read: {}", e.toString());
        }
    }
}
