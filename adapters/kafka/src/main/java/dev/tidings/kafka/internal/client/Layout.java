package dev.tidings.kafka.internal.client;

import java.util.Map;
import java.util.TreeMap;

/** The names and the shapes of the topics. Services of different releases share the names. */
public record Layout(String prefix, String service, int partitions, boolean createsTopics) {
    private static final String HOUR = "3600000";

    /** A topic with the settings that it cannot do without. */
    public record Shape(String name, int partitions, Map<String, String> settings) {
        @Override
        public String toString() {
            return name + " (partitions: " + partitions + (settings.isEmpty() ? "" : ", " + new TreeMap<>(settings))
                    + ")";
        }
    }

    public Shape registry() {
        return new Shape(prefix + ".bindings", 1, Map.of("cleanup.policy", "compact"));
    }

    public Shape replies() {
        return new Shape(prefix + ".replies." + service, 1, Map.of("retention.ms", HOUR));
    }

    public Shape exchange(String name) {
        return new Shape(name, partitions, Map.of());
    }

    /** @param isBound whether most messages of the queue come from other topics */
    public Shape queue(String queue, boolean isBound) {
        if (isDeadLetters(queue))
            return new Shape(topicOf(queue), 1, Map.of("retention.ms", "-1", "retention.bytes", "-1"));
        return new Shape(topicOf(queue), isBound ? 1 : partitions, Map.of());
    }

    /** Returns the topic for messages straight to a queue. It has a prefix, because groups are often named like topics. */
    public String topicOf(String queue) {
        return prefix + ".queue." + queue;
    }

    public static boolean isDeadLetters(String queue) {
        return queue.endsWith(".dlq");
    }
}
