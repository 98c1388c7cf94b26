package dev.tidings.e2e.moving;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.acme.Order;
import dev.tidings.Backoff;
import dev.tidings.EventClass;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A new topic that Tidings shares with other programs, for one test. */
final class SharedTopic implements AfterEachCallback {

    private final String name;
    private final BlockingQueue<Message<?>> handled = new LinkedBlockingQueue<>();
    private final List<Tidings> started = new ArrayList<>();
    private final int partitions;

    SharedTopic(int partitions) {
        this("shared-" + UUID.randomUUID(), partitions);
    }

    SharedTopic(String name, int partitions) {
        this.name = name;
        this.partitions = partitions;
    }

    static Map<String, Object> settings() {
        return Map.of("bootstrap.servers", SharedKafka.servers());
    }

    String name() {
        return name;
    }

    Subscription subscription() {
        return Subscription.of(name + ".reader").concurrency(1).retry(Backoff.none());
    }

    EventClass<Order> orders() {
        return EventClass.of(Order.class, "order.placed").exchange(name);
    }

    Tidings start(UnaryOperator<Tidings.Builder> more) {
        return start("reader", more);
    }

    Tidings start(String service, UnaryOperator<Tidings.Builder> more) {
        var tidings = more.apply(Tidings.builder()
                        .startTimeout(Patience.OF_CONTRACTS)
                        .source("urn:test:" + service)
                        .broker(KafkaBroker.builder(SharedKafka.servers(), service)
                                .partitions(partitions)
                                .build())
                        .store(InMemoryStore.create())
                        .format(CloudEventsJson.format()))
                .build();
        started.add(tidings);
        tidings.start();
        return tidings;
    }

    /** Starts an application that knows the orders of this topic. */
    Tidings read(Subscription subscription) {
        return start(application -> application.event(orders()).subscribe(subscription));
    }

    <T> MessageHandler<T> handler() {
        return (message, tx) -> handled.add(message);
    }

    Message<?> next() {
        return await().until(handled::poll, Objects::nonNull);
    }

    static List<DeadLetter> deadLetters(Tidings tidings, int count) {
        return await().until(() -> tidings.deadLetters().list(UnhandledFilter.ALL, 0, 100), all -> all.size() == count);
    }

    ProducerRecord<byte[], byte[]> record(@Nullable String key, @Nullable String value) {
        return new ProducerRecord<>(
                name, key == null ? null : key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8));
    }

    void send(ProducerRecord<byte[], byte[]> record) throws Exception {
        try (var producer = new KafkaProducer<>(settings(), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(record).get();
        }
    }

    /** Reads the topic from its beginning. */
    <K, V> List<ConsumerRecord<K, V>> records(int count, Deserializer<K> keys, Deserializer<V> values) {
        var records = new ArrayList<ConsumerRecord<K, V>>();
        try (var consumer = new KafkaConsumer<>(settings(), keys, values)) {
            consumer.assign(consumer.partitionsFor(name).stream()
                    .map(each -> new TopicPartition(name, each.partition()))
                    .toList());
            consumer.seekToBeginning(consumer.assignment());
            await().until(() -> {
                consumer.poll(Duration.ofMillis(50)).forEach(records::add);
                return records.size() == count;
            });
        }
        return records;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        started.forEach(Tidings::close);
    }
}
