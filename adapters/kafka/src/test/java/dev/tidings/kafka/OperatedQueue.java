package dev.tidings.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Trouble;
import dev.tidings.kafka.internal.KafkaOperations;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.spi.Broker;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** A service with one queue on a topic of one partition, and its operator. It has its own prefix. */
public final class OperatedQueue implements AutoCloseable {
    public final String prefix = "p" + UUID.randomUUID();
    public final String topic = prefix + "-bells";
    public final String queue = prefix + "-tower";
    public final Topology topology = Topology.empty()
            .exchange(topic)
            .orderedQueue(queue)
            .queue(queue + ".dlq")
            .bind(topic, "rung", queue);
    public final List<String> received = new CopyOnWriteArrayList<>();
    public final Admin admin = SharedKafka.admin();
    public Broker broker = started();
    public final KafkaOperations operator = ((KafkaOperations.Source) broker).operations();

    private Broker started() {
        var fresh = SharedKafka.builder().prefix(prefix).partitions(1).build();
        fresh.start();
        BrokerSteps.declared(fresh, topology);
        return fresh;
    }

    public void restart() {
        broker.close();
        broker = started();
    }

    /** The first letter of each text is its subject. */
    public void publish(String... texts) {
        for (var text : texts) publishTo(topic, "rung", text);
    }

    public void publishTo(String exchange, String key, String text) {
        assertThat(broker.publish(BrokerSteps.message(exchange, key, text), text.substring(0, 1), true)
                        .toCompletableFuture()
                        .join())
                .isInstanceOf(PublishOutcome.Confirmed.class);
    }

    public Broker.Consumption consume() {
        return broker.consume(queue, 10, delivery -> {
            received.add(new String(delivery.message().body(), UTF_8));
            delivery.ack();
        });
    }

    /** Consumes all records, and leaves the group. */
    public void drain() {
        var consumption = consume();
        awaitDepth(0, 1);
        consumption.close();
        awaitDepth(0, 0);
    }

    public void awaitDepth(long lag, int members) {
        await().untilAsserted(() ->
                assertThat(broker.depths(List.of(queue))).containsEntry(queue, new QueueDepth(lag, members)));
    }

    /** Waits until the instance and the operator report exactly these. */
    public void awaitTroubles(Trouble... troubles) {
        await().untilAsserted(() -> assertThat(broker.troubles()).containsExactly(troubles));
        assertThat(operator.readAll().troubles()).containsExactly(troubles);
    }

    public void set(String name, String value) {
        Calls.answer(admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
                .all());
    }

    /** Moves the beginning of a topic, as the retention does. */
    public void deleteBefore(String name, long offset) {
        Calls.answer(admin.deleteRecords(Map.of(new TopicPartition(name, 0), RecordsToDelete.beforeOffset(offset)))
                .all());
    }

    @Override
    public void close() {
        try (admin;
                operator) {
            broker.close();
        }
    }
}
