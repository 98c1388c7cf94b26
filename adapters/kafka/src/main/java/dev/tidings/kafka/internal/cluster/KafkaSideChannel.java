package dev.tidings.kafka.internal.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.BrokerRefusalException;
import dev.tidings.TidingsException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.broker.SideChannel;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Layout;
import dev.tidings.kafka.internal.client.Topic;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;

/**
 * Asks and answers on topics with one partition. Only a sender creates a topic, so the topics of other programs get no
 * twin. Thread-safe.
 */
public record KafkaSideChannel(Cluster cluster) implements SideChannel {

    private static final Duration POLL = Duration.ofSeconds(1);

    /** Nobody reads old records, and an answer may have personal data. */
    private static final Map<String, String> SETTINGS = Map.of("retention.ms", "600000");

    private String topicOf(String exchange) {
        return exchange.equals(ASKS) ? cluster.layout().prefix() + ".asks" : exchange;
    }

    @Override
    public boolean send(String exchange, String key, byte[] body) {
        var topic = topicOf(exchange);
        try {
            provide(topic);
            if (cluster.topics().isUnwritable(topic))
                throw new BrokerRefusalException("the user may not write to the topic " + topic, null);
            Calls.answer(cluster.producer().send(new ProducerRecord<>(topic, 0, key.getBytes(UTF_8), body)));
            return true;
        } catch (RecordTooLargeException | RecordBatchTooLargeException e) {
            return false;
        } catch (KafkaException | IllegalStateException e) {
            throw failure(e);
        }
    }

    private void provide(String topic) {
        var missing = cluster.topics()
                .provide(List.of(new Layout.Shape(topic, 1, SETTINGS)))
                .get(topic);
        if (missing != null) throw new BrokerRefusalException(missing.about() + ": " + missing.reason(), null);
    }

    private static TidingsException failure(RuntimeException cause) {
        return cause instanceof AuthorizationException
                ? new BrokerRefusalException(Calls.reasonOf(cause), cause)
                : new UnavailableException(Calls.reasonOf(cause), cause);
    }

    @Override
    public String grants(Set<String> read, Set<String> written) {
        return "Grant Read on the topics " + read.stream().map(this::topicOf).toList() + ", and Write on "
                + written.stream().map(this::topicOf).toList()
                + ". Each has one partition. Create those that the service writes to, or grant Create on them.";
    }

    @Override
    public Listener listener(Set<String> exchanges, String key, BiConsumer<String, byte[]> receiver) {
        return new Reader(this, exchanges, key, receiver);
    }

    private static final class Reader implements Listener, BackgroundTask.Pass {

        private final KafkaSideChannel channel;
        private final Cluster cluster;
        private final Map<String, String> exchangesByTopic = new TreeMap<>();
        private final String key;
        private final BiConsumer<String, byte[]> receiver;
        private final BackgroundTask task;

        /** By the id of a topic. One that was missing at first is read from its beginning. */
        private final Map<String, Long> positions = new ConcurrentHashMap<>();

        private boolean hasBegun;

        // For the task's thread.
        private @Nullable KafkaConsumer<byte[], byte[]> consumer;
        private Map<String, Topic> assigned = Map.of();

        Reader(KafkaSideChannel channel, Set<String> exchanges, String key, BiConsumer<String, byte[]> receiver) {
            this.channel = channel;
            this.cluster = channel.cluster();
            for (var each : exchanges) exchangesByTopic.put(channel.topicOf(each), each);
            this.key = key;
            this.receiver = receiver;
            this.task = Calls.loop("tidings-healing", this);
        }

        @Override
        public boolean connect() {
            try {
                cluster.topics().lookUpOnce(exchangesByTopic.keySet());
                for (var topic : exchangesByTopic.keySet())
                    if (cluster.topics().isUnreadable(topic))
                        throw new BrokerRefusalException("the user may not read the topic " + topic, null);
                if (hasBegun) return true;
                if (exchangesByTopic.containsValue(ASKS)) channel.provide(channel.topicOf(ASKS));
                var topics = existing();
                cluster.topics()
                        .ends(partitionsOf(topics))
                        .forEach((partition, end) -> positions.put(
                                requireNonNull(topics.get(partition.topic())).id(), end));
                hasBegun = true;
                task.start();
                return true;
            } catch (KafkaException | IllegalStateException e) {
                throw failure(e);
            }
        }

        /** The supervisor looks for the missing topics every few seconds. */
        private Map<String, Topic> existing() {
            var topics = new HashMap<String, Topic>();
            for (var name : exchangesByTopic.keySet()) {
                var topic = cluster.topics().known(name);
                if (topic != null && !cluster.topics().isUnreadable(name)) topics.put(name, topic);
            }
            return topics;
        }

        private static List<TopicPartition> partitionsOf(Map<String, Topic> topics) {
            return topics.keySet().stream()
                    .map(name -> new TopicPartition(name, 0))
                    .toList();
        }

        @Override
        public Duration run() {
            var topics = existing();
            if (!topics.equals(assigned) || !cluster.state().isConnected()) failed();
            if (topics.isEmpty() || !cluster.state().isConnected()) return POLL;
            try {
                for (var record : consumerOf(topics).poll(POLL)) {
                    positions.put(requireNonNull(topics.get(record.topic())).id(), record.offset() + 1);
                    var to = record.key() == null ? "" : new String(record.key(), UTF_8);
                    if (record.value() != null && (to.equals(key) || to.equals(TO_ALL)))
                        receiver.accept(requireNonNull(exchangesByTopic.get(record.topic())), record.value());
                }
                return Duration.ZERO;
            } catch (KafkaException e) { // other parts report an outage, and connect() a missing right
                failed();
                return POLL;
            }
        }

        private KafkaConsumer<byte[], byte[]> consumerOf(Map<String, Topic> topics) {
            if (consumer != null) return consumer;
            var opened = cluster.settings().newReader("healing", Map.of("auto.offset.reset", "latest"));
            consumer = opened;
            assigned = topics;
            opened.assign(partitionsOf(topics));
            topics.forEach(
                    (name, topic) -> opened.seek(new TopicPartition(name, 0), positions.getOrDefault(topic.id(), 0L)));
            return opened;
        }

        @Override
        public void failed() {
            if (consumer != null) Calls.close(consumer, Duration.ZERO);
            consumer = null;
        }

        @Override
        public void end(boolean interrupted) {
            Thread.interrupted(); // Kafka's client does not close on an interrupted thread
            failed();
        }

        @Override
        public void close() {
            task.stop();
            task.interrupt();
        }
    }
}
