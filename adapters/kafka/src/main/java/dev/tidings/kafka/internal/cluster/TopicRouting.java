package dev.tidings.kafka.internal.cluster;

import dev.tidings.internal.broker.Routing;

/** Tells which topics drop records on purpose. Thread-safe. */
public record TopicRouting(Cluster cluster) implements Routing {

    @Override
    public boolean mayDrop(String topic) {
        return cluster.compaction().isCompacted(topic);
    }
}
