package dev.tidings.kafka;

import static org.awaitility.Awaitility.await;

import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.kafkaserver.KafkaNode;
import dev.tidings.spi.Broker;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** One node for all tests of this JVM. It ends with the JVM. */
public final class SharedKafka implements BrokerFixture {
    private static @Nullable KafkaCluster cluster;

    private final UnaryOperator<KafkaBroker.Builder> settings;

    public SharedKafka(UnaryOperator<KafkaBroker.Builder> settings) {
        this.settings = settings;
    }

    static synchronized KafkaCluster cluster() {
        if (cluster == null)
            cluster = KafkaCluster.at(Path.of("target", "kafka-" + UUID.randomUUID()), FreePort::take)
                    .settings(id -> Map.of(
                            "group.consumer.heartbeat.interval.ms",
                            "500",
                            "group.consumer.min.heartbeat.interval.ms",
                            "500"))
                    .start();
        return cluster;
    }

    public static KafkaBroker.Builder builder() {
        return KafkaBroker.builder(cluster().bootstrapServers(), "test");
    }

    public static Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", cluster().bootstrapServers()));
    }

    /** Returns the producer of another program. */
    public static KafkaProducer<byte[], byte[]> producer(Map<String, Object> more) {
        var all = new HashMap<>(more);
        all.put("bootstrap.servers", cluster().bootstrapServers());
        return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Reads a topic from its beginning. */
    public static List<ConsumerRecord<byte[], byte[]>> records(String topic, int count) {
        var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        var settings = Map.<String, Object>of(
                "bootstrap.servers",
                cluster().bootstrapServers(),
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                10);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(new Topic(topic, "", consumer.partitionsFor(topic).size()).partitions());
            await().until(() -> {
                consumer.poll(Duration.ofMillis(50)).forEach(records::add);
                return records.size() == count;
            });
        }
        return records;
    }

    @Override
    public Broker connect() {
        return settings.apply(builder()).build();
    }

    @Override
    public void dropConnections() {
        stop();
        start();
    }

    @Override
    public void stop() {
        cluster().nodes().forEach(KafkaNode::stop);
    }

    @Override
    public void start() {
        cluster().start();
    }
}
