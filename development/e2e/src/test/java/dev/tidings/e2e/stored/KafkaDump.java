package dev.tidings.e2e.stored;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** A Kafka node whose topics, records and commits go to a file and back. The bindings are records of one topic. */
final class KafkaDump implements Transport.Server {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Serializer<String> TO_BYTES = (topic, text) -> text == null ? null : text.getBytes(ISO_8859_1);
    private static final Deserializer<String> TO_TEXT =
            (topic, bytes) -> bytes == null ? null : new String(bytes, ISO_8859_1);

    record Contents(List<Topic> topics, List<Stored> records, List<Commit> commits) {}

    record Topic(String name, String id, int partitions, Map<String, String> settings) {}

    record Commit(String group, String topic, int partition, long offset, String metadata) {}

    /** The texts have one character for each byte. */
    record Stored(
            String topic,
            int partition,
            long offset,
            long time,
            @Nullable String key,
            Map<String, String> headers,
            @Nullable String value) {

        static Stored of(ConsumerRecord<String, String> read) {
            var headers = new LinkedHashMap<String, String>();
            for (var header : read.headers()) headers.put(header.key(), new String(header.value(), ISO_8859_1));
            return new Stored(
                    read.topic(), read.partition(), read.offset(), read.timestamp(), read.key(), headers, read.value());
        }

        ProducerRecord<String, String> toSend() {
            var record = new ProducerRecord<String, String>(topic, partition, time, key, value);
            headers.forEach((name, text) -> record.headers().add(name, text.getBytes(ISO_8859_1)));
            return record;
        }
    }

    private final KafkaCluster cluster;
    private final Map<String, Object> client;
    private final Admin admin;
    private final Map<String, String> newIds = new TreeMap<>();

    KafkaDump(Path directory) {
        // The records grow older than any real retention.
        cluster = KafkaCluster.at(directory, FreePort::take)
                .settings(node -> Map.of("log.retention.ms", "-1", "auto.create.topics.enable", "false"))
                .start();
        client = Map.of("bootstrap.servers", address());
        admin = Admin.create(client);
    }

    @Override
    public String address() {
        return cluster.bootstrapServers();
    }

    @Override
    public void save(Path file) throws Exception {
        var topics = new ArrayList<Topic>();
        for (var name : new TreeSet<>(admin.listTopics().names().get())) topics.add(describe(name));
        var records = topics.stream().flatMap(topic -> read(topic).stream()).toList();
        var commits = new ArrayList<Commit>();
        for (var group : admin.listGroups().all().get())
            admin.listConsumerGroupOffsets(group.groupId())
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .forEach((at, commit) -> commits.add(new Commit(
                            group.groupId(), at.topic(), at.partition(), commit.offset(), commit.metadata())));
        JSON.writerWithDefaultPrettyPrinter().writeValue(file, new Contents(topics, records, commits));
    }

    private Topic describe(String name) throws Exception {
        var topic = requireNonNull(
                admin.describeTopics(List.of(name)).allTopicNames().get().get(name));
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        var settings = new TreeMap<String, String>();
        for (var config : admin.describeConfigs(List.of(resource)).all().get().values())
            for (var entry : config.entries())
                if (entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG) settings.put(entry.name(), entry.value());
        return new Topic(name, topic.topicId().toString(), topic.partitions().size(), settings);
    }

    private List<Stored> read(Topic topic) {
        var partitions = new ArrayList<TopicPartition>();
        for (int i = 0; i < topic.partitions(); i++) partitions.add(new TopicPartition(topic.name(), i));
        var records = new ArrayList<Stored>();
        try (var consumer = new KafkaConsumer<>(client, TO_TEXT, TO_TEXT)) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            consumer.endOffsets(partitions).forEach((partition, end) -> {
                while (consumer.position(partition) < end)
                    consumer.poll(Duration.ofMillis(100)).forEach(each -> records.add(Stored.of(each)));
            });
        }
        return records;
    }

    /** Kafka chooses the id of a topic. So the new id replaces the saved one in the bindings and the commits. */
    @Override
    public void restore(Path file) throws Exception {
        var text = Files.readString(file);
        for (var topic : JSON.readValue(text, Contents.class).topics()) {
            var shape = new NewTopic(topic.name(), topic.partitions(), (short) 1).configs(topic.settings());
            var id = admin.createTopics(List.of(shape)).topicId(topic.name()).get();
            newIds.put(topic.id(), id.toString());
        }
        var contents = JSON.readValue(withNewIds(text), Contents.class);
        try (var producer = new KafkaProducer<>(client, TO_BYTES, TO_BYTES)) {
            for (var each : contents.records())
                assertThat(producer.send(each.toSend()).get().offset()).isEqualTo(each.offset());
        }
        for (var each : contents.commits()) {
            var commit = Map.of(
                    new TopicPartition(each.topic(), each.partition()),
                    new OffsetAndMetadata(each.offset(), each.metadata()));
            admin.alterConsumerGroupOffsets(each.group(), commit).all().get();
        }
    }

    @Override
    public String withNewIds(String dump) {
        var text = dump;
        for (var id : newIds.entrySet()) text = text.replace(id.getKey(), id.getValue());
        return text;
    }

    @Override
    public void close() {
        try (cluster) {
            admin.close();
        }
    }
}
