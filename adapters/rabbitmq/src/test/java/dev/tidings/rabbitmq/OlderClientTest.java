package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.Names;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The POM runs this test once more, with the version of the client that the oldest Spring Boot chooses. */
@Tag("release-versions")
class OlderClientTest {

    /** The sizes are below and above the first limit of a frame, and above the agreed one. */
    @ParameterizedTest
    @ValueSource(ints = {2, 9_000, 1 << 20})
    @Tag("sample")
    void a_message_passes_with_this_version_of_the_client(int bytes) throws Exception {
        var queue = Names.fresh().queue();
        try (var broker = PatientClient.builder(SharedBroker.started().uri()).build()) {
            broker.start();
            broker.declare(Topology.empty().orderedQueue(queue))
                    .toCompletableFuture()
                    .get();
            var received = new CopyOnWriteArrayList<Integer>();
            broker.consume(queue, 1, delivery -> {
                received.add(delivery.message().body().length);
                delivery.ack();
            });

            var outcome = broker.publish(
                            new OutgoingMessage("", queue, MessageProperties.none(), new byte[bytes]), null, true)
                    .toCompletableFuture()
                    .get();

            assertThat(outcome).isEqualTo(new PublishOutcome.Confirmed());
            await().until(() -> received.contains(bytes));
        }
    }

    @Test
    @Tag("sample")
    void a_connection_can_be_cut_with_this_version_of_the_client() throws Exception {
        var address = "amqp://127.0.0.1:" + SharedBroker.started().port() + "?connection_timeout=120000";
        var connection = new Connector(RabbitAddress.parse(address), "test", null).connect(() -> false);

        Gathering.of(connection).cut();

        await().until(() -> !connection.isOpen());
    }
}
