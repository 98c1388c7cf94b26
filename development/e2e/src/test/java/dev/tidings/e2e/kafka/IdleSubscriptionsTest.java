package dev.tidings.e2e.kafka;

import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.memory.InMemoryStore;
import dev.tidings.testkit.rabbit.FreePort;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The cost of a service with 30 subscriptions that have nothing to do. */
@Tag("release-large")
class IdleSubscriptionsTest {
    private static final int SUBSCRIPTIONS = 30;
    private static final Duration WINDOW = Duration.ofSeconds(20);

    @EventType("nap.ended")
    record Ended(String nap) {}

    private final KafkaCluster cluster = KafkaCluster.at(
                    Path.of("target", "kafka-" + UUID.randomUUID()), FreePort::take)
            .start();
    private final AtomicInteger handled = new AtomicInteger();
    private final Tidings tidings = service();

    @AfterEach
    void close() {
        try (cluster) {
            tidings.close();
        }
    }

    @Test
    void they_make_little_more_requests_than_plain_consumers() throws JMException {
        var plain =
                IntStream.range(0, SUBSCRIPTIONS).mapToObj(this::plainConsumer).toList();
        try {
            reachAll();
            eventually().until(() -> poll(plain));
            double own = requestsOf("sleeper");
            double theirs = requestsOf("plain");
            eventually().during(WINDOW).until(() -> poll(plain));
            own = requestsOf("sleeper") - own;
            theirs = requestsOf("plain") - theirs;

            System.out.printf("requests in %s: %.0f, plain %.0f%n", WINDOW, own, theirs);
            assertThat(own).isBetween(1.0, 1.3 * theirs);
        } finally {
            plain.forEach(KafkaConsumer::close);
        }
    }

    @Test
    void the_log_falls_silent_while_kafka_is_down_and_all_go_on_afterwards() {
        reachAll();
        var times = new ConcurrentLinkedQueue<Instant>();
        var counter = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent line) {
                times.add(line.getInstant());
            }
        };
        var root = (Logger) LoggerFactory.getLogger("ROOT");
        var clients = (Logger) LoggerFactory.getLogger("org.apache.kafka");
        var level = clients.getLevel();
        counter.start();
        root.addAppender(counter);
        clients.setLevel(Level.INFO);
        try {
            cluster.close();
            await().until(() -> times.size() > SUBSCRIPTIONS);
            await().untilAsserted(() -> {
                var from = Instant.now().minus(WINDOW);
                assertThat(times.stream().filter(from::isBefore).count()).isLessThan(3);
            });
            System.out.printf("lines until the silence: %d%n", times.size());
        } finally {
            clients.setLevel(level);
            root.detachAppender(counter);
        }
        cluster.start();
        reachAll();
    }

    private Tidings service() {
        var builder = Tidings.builder()
                .source("urn:test:sleeper")
                .broker(KafkaBroker.of(cluster.bootstrapServers(), "sleeper"))
                .store(InMemoryStore.create())
                .format(CloudEventsJson.format())
                .startTimeout(Patience.OF_CONTRACTS);
        for (int i = 0; i < SUBSCRIPTIONS; i++)
            builder.subscribe(Subscription.of("naps-" + i).on(Ended.class, (message, tx) -> handled.incrementAndGet()));
        var service = builder.build();
        service.start();
        return service;
    }

    private void reachAll() {
        handled.set(0);
        tidings.inTransaction(tx -> tx.publish(new Ended("noon")));
        await().until(() -> handled.get() == SUBSCRIPTIONS);
    }

    /** Commits nothing while it is idle, as with Spring Kafka. */
    private KafkaConsumer<byte[], byte[]> plainConsumer(int number) {
        var consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "group.id",
                        "plain-" + number,
                        "enable.auto.commit",
                        false),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.subscribe(List.of("nap.events"));
        return consumer;
    }

    /** Returns whether all have partitions. */
    private static boolean poll(List<KafkaConsumer<byte[], byte[]>> consumers) {
        consumers.forEach(each -> each.poll(Duration.ZERO));
        return consumers.stream().noneMatch(each -> each.assignment().isEmpty());
    }

    private static double requestsOf(String client) throws JMException {
        var server = ManagementFactory.getPlatformMBeanServer();
        double sum = 0;
        for (var type : List.of("consumer", "producer", "admin-client"))
            for (var name : server.queryNames(
                    new ObjectName("kafka.*:type=" + type + "-metrics,client-id=*" + client + "*"), null))
                sum += (Double) server.getAttribute(name, "request-total");
        return sum;
    }
}
