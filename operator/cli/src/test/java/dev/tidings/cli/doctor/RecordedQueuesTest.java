package dev.tidings.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.cli.Parts;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.saga.Saga;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
@Tag("release-large")
class RecordedQueuesTest {

    @EventType("mayfly.hatched")
    record Hatched(String name) {}

    record Life(String name) {}

    @Test
    void the_doctor_knows_the_queues_of_a_service_that_ended_at_once_until_they_are_retired(Parts parts)
            throws Exception {
        var schema = parts.freshSchema();
        try (var service = Tidings.builder()
                .source("urn:mayfly")
                .broker(RabbitBroker.builder(parts.broker().uri()).build())
                .store(PostgresStore.of(parts.dataSource(), schema))
                .format(CloudEventsJson.format())
                .subscribe(Subscription.of("mayfly.queue").on(Hatched.class, (message, tx) -> {}))
                .saga(Saga.named("mayfly", 1, Life.class)
                        .startedBy(Hatched.class, Hatched::name, hatched -> new Life(hatched.name()))
                        .local("fly", (life, tx) -> life))
                .startTimeout(Duration.ofMinutes(5))
                .build()) {
            service.start();
        }
        var factory = new ConnectionFactory();
        factory.setUri(parts.broker().uri());
        try (var connection = factory.newConnection("tests")) {
            var channel = connection.createChannel();
            channel.confirmSelect();
            for (int i = 0; i < 100; i++) channel.basicPublish("mayfly.events", "mayfly.hatched", null, new byte[1]);
            channel.waitForConfirmsOrDie();

            assertThat(parts.operator().doctor("--schema", schema).findings("queue-unconsumed"))
                    .containsExactlyInAnyOrder(
                            "error queue-unconsumed queue mayfly.queue: no consumer; waiting messages: 100",
                            "error queue-unconsumed queue saga.mayfly: no consumer; waiting messages: 100");

            for (var queue : List.of("mayfly.queue", "saga.mayfly", "saga.mayfly.1.replies")) {
                channel.queueDelete(queue);
                channel.queueDelete(queue + ".dlq");
                assertThat(parts.atDatabase()
                                .run("contracts", "retire", queue, "--schema", schema)
                                .exitCode())
                        .isZero();
            }
        }
        assertThat(parts.operator().doctor("--schema", schema).findings("queue-missing"))
                .isEmpty();
    }
}
