package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import org.junit.jupiter.api.Test;

class FirstPublishTest {

    @Test
    void a_publish_succeeds_from_the_moment_at_which_its_queue_is_declared() throws Exception {
        try (var broker = PatientClient.builder(SharedBroker.started().uri()).build()) {
            var message = new OutgoingMessage("", "first.queue", MessageProperties.none(), new byte[1]);
            var outcome = broker.declare(Topology.empty().queue("first.queue"))
                    .thenCompose(declared -> broker.publish(message, null, true));

            broker.start();

            assertThat(outcome.toCompletableFuture().get()).isEqualTo(new PublishOutcome.Confirmed());
        }
    }
}
