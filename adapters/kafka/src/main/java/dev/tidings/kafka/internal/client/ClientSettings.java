package dev.tidings.kafka.internal.client;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.broker.ReaderTags;
import dev.tidings.kafka.KafkaBroker;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The properties of Kafka's clients: defaults of Tidings, then the user's, then those that the promise needs. */
public final class ClientSettings {
    /** The longest wait for one answer of the cluster. */
    public static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Kafka's default refuses a body of 1 MiB, which Tidings allows. */
    static final int LARGEST_RECORD = 4 << 20;

    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final AtomicInteger CLIENTS = new AtomicInteger();
    private static final Pattern ADDRESS = Pattern.compile("([\\w.%:-]+)]?:(\\d{1,5})\\b");

    private final Map<String, Object> producer;
    private final Map<String, Object> consumer;
    private final Map<String, Object> admin;
    private final ReaderTags tags = new ReaderTags();
    private final boolean beginsWithOldest;

    public ClientSettings(
            Map<String, Object> common,
            Map<String, Object> producer,
            Map<String, Object> consumer,
            Map<String, Object> admin) {
        this.producer = merged(common, producer);
        this.consumer = merged(common, consumer);
        this.admin = merged(common, admin);
        this.beginsWithOldest = beginsWithOldest(textOf(this.consumer.getOrDefault("auto.offset.reset", "latest")));
        completeProducer();
        completeConsumer();
        this.admin.put("request.timeout.ms", (int) PATIENCE.toMillis() / 2); // leaves time to ask another node
        // Its own return to the bootstrap servers has no pause, and floods the log. Supervisor replaces the client.
        this.admin.putIfAbsent("metadata.recovery.strategy", "none");
        this.admin.put("default.api.timeout.ms", (int) PATIENCE.toMillis());
    }

    private static Map<String, Object> merged(Map<String, Object> common, Map<String, Object> own) {
        var all = new HashMap<String, Object>(Map.of("request.timeout.ms", (int) PATIENCE.toMillis()));
        all.putAll(common);
        all.putAll(own);
        return all;
    }

    private static boolean beginsWithOldest(String reset) {
        if (!Set.of("earliest", "latest", "none").contains(reset))
            throw new ConfigurationException(
                    "Tidings does not support auto.offset.reset=" + reset + ". Use earliest or latest.");
        return reset.equals("earliest");
    }

    private void completeProducer() {
        producer.putIfAbsent("linger.ms", 0); // the messages of a subject wait for each other's confirms
        producer.putIfAbsent("max.request.size", LARGEST_RECORD);
        producer.putIfAbsent("max.block.ms", PATIENCE.toMillis());
        producer.putIfAbsent(
                "delivery.timeout.ms", 2 * numberOf(producer, "request.timeout.ms") + numberOf(producer, "linger.ms"));
        if (textOf(producer.get("acks")).equals("-1")) producer.put("acks", "all");
        override(producer, "acks", "all", "a confirmed message could be lost");
        override(producer, "enable.idempotence", "true", "a retry could change the order");
        override(producer, "retries", null, "delivery.timeout.ms limits them");
        override(producer, "transactional.id", null, "the database's transaction decides");
        override(
                producer,
                "partitioner.class",
                null,
                "the subject alone chooses the partition. Other publishers of the same keys need the default partitioner");
        var inFlight = "max.in.flight.requests.per.connection";
        if (numberOf(producer, inFlight) > 5) override(producer, inFlight, "5", "a retry could change the order");
    }

    private static int numberOf(Map<String, Object> properties, String property) {
        try {
            return Integer.parseInt(textOf(properties.getOrDefault(property, 0)));
        } catch (NumberFormatException e) {
            throw new ConfigurationException("The Kafka property " + property + " must be a whole number.", e);
        }
    }

    private void completeConsumer() {
        consumer.putIfAbsent("fetch.max.bytes", 2 << 20);
        int fetchWait = numberOf(consumer, "fetch.max.wait.ms");
        if (fetchWait >= numberOf(consumer, "request.timeout.ms")) // each fetch of an idle topic would time out
        consumer.put("request.timeout.ms", fetchWait + (int) PATIENCE.toMillis());
        consumer.putIfAbsent(
                "fetch.max.wait.ms",
                Math.min(fetchWaitOf(clientVersion()), numberOf(consumer, "request.timeout.ms") / 2));
        // Otherwise client 3.9 never finds nodes that all have new addresses.
        consumer.putIfAbsent("metadata.recovery.strategy", "rebootstrap");
        consumer.put("auto.offset.reset", "none");
        consumer.put("allow.auto.create.topics", false);
        override(consumer, "enable.auto.commit", "false", "a crash could lose messages");
        override(consumer, "isolation.level", "read_committed", "aborted records would take effect");
        override(consumer, "group.instance.id", null, "a static member would get no new topic or partition");
        override(consumer, "group.id", null, "each subscription is the group with the name of its queue");
        if (textOf(consumer.get("group.protocol")).equals("consumer")) return; // the server has the further settings
        consumer.putIfAbsent("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
        if (consumer.putIfAbsent("heartbeat.interval.ms", 1_000) == null)
            consumer.putIfAbsent("session.timeout.ms", 10_000);
    }

    /**
     * Returns a little more than Kafka's 500 ms, to make up for the frequent heartbeats. Clients before 4.1 need a short
     * wait: while a poll leaves records behind, they fetch the empty partitions alone, and a backlog waits (KAFKA-10518).
     */
    private static int fetchWaitOf(String clientVersion) {
        return clientVersion.matches("(4\\.[1-9]|[5-9]\\.)[\\d.]*") ? 600 : 100; // a vendor's numbers have a suffix
    }

    /** Returns an empty text if it is unknown. The client has no public API for this. */
    private static String clientVersion() {
        var properties = new Properties();
        try (var file = KafkaConsumer.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            if (file != null) properties.load(file);
        } catch (IOException e) {
            log.debug("cannot read the version of Kafka's client", e);
        }
        return properties.getProperty("version", "").strip();
    }

    private static void override(Map<String, Object> properties, String name, @Nullable String value, String why) {
        var given = value == null ? properties.remove(name) : properties.put(name, value);
        if (given != null && !textOf(given).equals(value))
            log.warn("Tidings ignores the Kafka property {}={}, because {}", name, given, why);
    }

    private static String textOf(@Nullable Object value) {
        return String.valueOf(value).strip().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a new subscription also reads the records from before its declaration. */
    public boolean beginsWithOldest() {
        return beginsWithOldest;
    }

    public ReaderTags tags() {
        return tags;
    }

    public String servers() {
        return String.valueOf(admin.get("bootstrap.servers"));
    }

    /** Returns the bootstrap servers, without malformed ones. */
    public List<InetSocketAddress> addresses() {
        return ADDRESS.matcher(servers())
                .results()
                .filter(found -> Integer.parseInt(found.group(2)) <= 0xFFFF)
                .map(found -> InetSocketAddress.createUnresolved(found.group(1), Integer.parseInt(found.group(2))))
                .toList();
    }

    public Admin newAdmin() {
        return Admin.create(named(admin, "admin"));
    }

    KafkaProducer<byte[], byte[]> newProducer() {
        return new KafkaProducer<>(named(producer, "producer"), new ByteArraySerializer(), new ByteArraySerializer());
    }

    public KafkaConsumer<byte[], byte[]> newMember(String group) {
        return newMember(group, new ByteArrayDeserializer());
    }

    public KafkaConsumer<byte[], byte[]> newMember(String group, Deserializer<byte[]> keys) {
        var all = named(
                consumer, group + tags.of(group).map(tag -> "-" + tag.text()).orElse(""));
        all.put("group.id", group);
        return new KafkaConsumer<>(all, keys, new ByteArrayDeserializer());
    }

    /** Returns a consumer without a group. */
    public KafkaConsumer<byte[], byte[]> newReader(String role, Map<String, Object> more) {
        return newReader(role, more, new ByteArrayDeserializer());
    }

    public KafkaConsumer<byte[], byte[]> newReader(String role, Map<String, Object> more, Deserializer<byte[]> keys) {
        var all = named(consumer, role);
        all.keySet().removeIf(name -> name.startsWith("group."));
        all.putAll(more);
        return new KafkaConsumer<>(all, keys, new ByteArrayDeserializer());
    }

    /** The id must be unique in the JVM, because it names the client's MBeans. */
    private static Map<String, Object> named(Map<String, Object> properties, String role) {
        var all = new HashMap<>(properties);
        all.put("client.id", all.get("client.id") + "-" + role + "-" + CLIENTS.incrementAndGet());
        return all;
    }
}
