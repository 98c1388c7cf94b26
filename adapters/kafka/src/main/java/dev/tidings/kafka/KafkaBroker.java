package dev.tidings.kafka;

import dev.tidings.ConfigurationException;
import dev.tidings.kafka.internal.client.ClientSettings;
import dev.tidings.kafka.internal.client.Layout;
import dev.tidings.kafka.internal.cluster.Cluster;
import dev.tidings.spi.Broker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A factory for a {@link Broker} on Apache Kafka. An exchange is a topic, a queue is a consumer group, and the subject of
 * a message is the key of its record. The instances of a service share a queue by partition.
 *
 * <p>A wrapper of this broker must forward all its methods. Otherwise messages lose their keys, and so their order. The broker warns of that.
 */
public final class KafkaBroker {
    private KafkaBroker() {}

    /** Returns a broker with the default settings, which is not started yet. See {@link #builder}. */
    public static Broker of(String bootstrapServers, String service) {
        return builder(bootstrapServers, service).build();
    }

    /**
     * Returns the settings of a broker.
     *
     * @param bootstrapServers such as {@code kafka-1:9092,kafka-2:9092}
     * @param service the same for all instances. It names their clients, and the topic for the replies to their requests
     */
    public static Builder builder(String bootstrapServers, String service) {
        return new Builder(bootstrapServers, service);
    }

    /**
     * Settings of a broker. Each has a default. Tidings overrides a property that would break a guarantee, such as
     * {@code acks=1}, and logs that.
     */
    public static final class Builder {
        private final String service;
        private final Map<String, Object> common = new HashMap<>();
        private final Map<String, Object> producer = new HashMap<>();
        private final Map<String, Object> consumer = new HashMap<>();
        private final Map<String, Object> admin = new HashMap<>();
        private final Set<String> compactedTopics = new HashSet<>();
        private String prefix = "tidings";
        private int partitions = 6;
        private boolean createsTopics = true;

        private Builder(String bootstrapServers, String service) {
            if (bootstrapServers.isBlank() || service.isBlank())
                throw new ConfigurationException("Kafka needs its bootstrap servers and the name of the service.");
            this.service = service.replaceAll("[^A-Za-z0-9._-]", "-");
            common.put("bootstrap.servers", bootstrapServers);
            common.put("client.id", this.service);
        }

        /** Adds properties of all Kafka clients, such as those for TLS and SASL. */
        public Builder properties(Map<String, ?> properties) {
            common.putAll(properties);
            return this;
        }

        /** Adds properties of the producer. */
        public Builder producer(Map<String, ?> properties) {
            producer.putAll(properties);
            return this;
        }

        /**
         * Adds properties of the consumers. With {@code auto.offset.reset=earliest}, a new subscription also gets the
         * records from before its first start.
         */
        public Builder consumer(Map<String, ?> properties) {
            consumer.putAll(properties);
            return this;
        }

        /** Adds properties of the admin client. */
        public Builder admin(Map<String, ?> properties) {
            admin.putAll(properties);
            return this;
        }

        /** Sets the prefix of the topics of Tidings itself (default {@code tidings}). All services need the same. */
        public Builder prefix(String prefix) {
            if (!prefix.matches("[A-Za-z0-9._-]{1,100}"))
                throw new ConfigurationException(
                        "The prefix of topics must be 1 to 100 letters, digits, dots, dashes or underscores.");
            this.prefix = prefix;
            return this;
        }

        /** Sets the partitions of a new topic (default 6). At most so many instances share its messages. */
        public Builder partitions(int partitions) {
            if (partitions < 1)
                throw new ConfigurationException("A topic needs at least one partition, not " + partitions + ".");
            this.partitions = partitions;
            return this;
        }

        /** Sets whether Tidings creates missing topics (default true). Otherwise it reports them as refused. */
        public Builder createTopics(boolean createsTopics) {
            this.createsTopics = createsTopics;
            return this;
        }

        /**
         * Adds compacted topics of which this service needs only the latest record of each key (default none). Tidings
         * reports each other compacted topic of a subscription as {@code topic-compacted}.
         */
        public Builder compactedTopics(String... topics) {
            compactedTopics.addAll(List.of(topics));
            return this;
        }

        /** Returns the broker, which is not started yet. */
        public Broker build() {
            var cluster = cluster();
            cluster.compaction().allow(compactedTopics);
            return new KafkaClient(cluster);
        }

        Cluster cluster() {
            return new Cluster(
                    new ClientSettings(common, producer, consumer, admin),
                    new Layout(prefix, service, partitions, createsTopics));
        }
    }
}
