package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The POM runs this test a second time, with the version of the client that Spring Boot's parent chooses. */
class OlderClientTest {

    @Test
    void a_message_passes_with_this_version_of_the_client() throws Exception {
        try (var broker = PatientClient.builder(SharedBroker.started().uri()).build()) {
            broker.start();
            broker.declare(Topology.empty().queue("any.queue"))
                    .toCompletableFuture()
                    .get();
            var received = new CopyOnWriteArrayList<String>();
            broker.consume("any.queue", 1, delivery -> {
                received.add(new String(delivery.message().body(), java.nio.charset.StandardCharsets.UTF_8));
                delivery.ack();
            });

            var outcome = broker.publish(
                            new OutgoingMessage("", "any.queue", MessageProperties.none(), new byte[] {'h', 'i'}))
                    .toCompletableFuture()
                    .get();

            assertThat(outcome).isEqualTo(new PublishOutcome.Confirmed());
            await().until(() -> received.contains("hi"));
        }
    }
}
