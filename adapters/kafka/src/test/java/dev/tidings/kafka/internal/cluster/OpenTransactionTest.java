package dev.tidings.kafka.internal.cluster;

import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Trouble;
import dev.tidings.kafka.OperatedQueue;
import dev.tidings.kafka.SharedKafka;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.Received;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Another program leaves a transaction open, so consumers cannot read the records behind it. */
class OpenTransactionTest {
    private static final Duration OPEN_FOR = Duration.ofMinutes(2);

    private final OperatedQueue service = new OperatedQueue();
    private final KafkaProducer<byte[], byte[]> other =
            SharedKafka.producer(Map.of("transactional.id", service.prefix, "transaction.timeout.ms", 600_000));

    OpenTransactionTest() {
        other.initTransactions();
        other.beginTransaction();
        long written = Instant.now().minus(OPEN_FOR).toEpochMilli();
        Calls.answer(other.send(new ProducerRecord<>(service.topic, 0, written, null, "open".getBytes(UTF_8))));
    }

    @AfterEach
    void close() {
        other.close();
        service.close();
    }

    @Test
    void the_records_behind_it_count_as_unread_and_the_cause_shows() {
        service.publish(IntStream.range(0, 100).mapToObj(i -> "e" + i).toArray(String[]::new));
        var queues = List.of(service.queue);

        assertThat(service.broker.depths(queues)).containsValue(new QueueDepth(101, 0));
        assertThat(service.broker.ages(queues).get(service.queue)).isGreaterThanOrEqualTo(OPEN_FOR);
        assertThat(service.operator.removeQueue(service.queue, false).isDone()).isFalse();
        service.awaitTroubles(new Trouble(
                "transaction-open",
                service.queue,
                101,
                null,
                "another producer's open transaction holds back " + service.topic + "-0 from offset 0"));

        other.abortTransaction();
        service.awaitTroubles();
    }

    @Test
    void a_timeout_waits_for_the_event_behind_it() {
        service.publish("event");
        service.publishTo("", service.queue, "timeout");
        service.consume();
        await().until(() -> !service.admin
                .listConsumerGroupOffsets(service.queue)
                .partitionsToOffsetAndMetadata()
                .get()
                .isEmpty());
        await().during(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(service.received).isEmpty());
        other.abortTransaction();

        await().untilAsserted(() -> assertThat(service.received).containsExactly("event", "timeout"));
    }

    @Test
    void a_new_queue_gets_the_records_that_it_commits_later() {
        var queue = service.queue + "-new";
        var received = Received.unsettled();
        declared(service.broker, Topology.empty().bind(service.topic, "rung", queue));
        other.commitTransaction();
        service.broker.consume(queue, 10, received.andThen(Delivery::ack));

        await().until(() -> received.texts().contains("open"));
    }
}
