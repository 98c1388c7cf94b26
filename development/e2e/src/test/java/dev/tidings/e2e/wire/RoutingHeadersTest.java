package dev.tidings.e2e.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.BrokerStatus;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.EmailSent;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** RabbitMQ also routes a message by its headers CC and BCC. */
@Tag("rabbitmq")
@Tag("faults")
class RoutingHeadersTest {

    private static final String QUEUE = "carbon.queue";
    private static final String OTHER = "carbon.other.queue";

    @Test
    void a_dead_letter_goes_only_to_the_dead_letter_queue() throws Exception {
        var uri = RabbitNode.shared().uri();
        var factory = new ConnectionFactory();
        factory.setUri(uri);
        try (var connection = factory.newConnection();
                var channel = connection.createChannel();
                var tidings = Tidings.builder()
                        .source("urn:tidings:test")
                        .broker(RabbitBroker.builder(uri).build())
                        .format(CloudEventsJson.format())
                        .subscribe(Subscription.of(QUEUE).on(EmailSent.class, (message, tx) -> {}))
                        .build()) {
            tidings.start();
            await().until(() -> tidings.status() instanceof BrokerStatus.Connected);
            channel.queueDeclare(OTHER, false, true, true, null);
            var headers = Map.<String, Object>of("CC", List.of(QUEUE, OTHER), "BCC", List.of(OTHER));

            channel.basicPublish(
                    "", QUEUE, new BasicProperties.Builder().headers(headers).build(), new byte[] {'{'});

            await().until(() -> channel.messageCount(QUEUE + ".dlq") > 0);
            tidings.stopConsuming();
            assertThat(channel.messageCount(OTHER))
                    .as("only the publisher's own copy")
                    .isOne();
            assertThat(channel.basicGet(QUEUE + ".dlq", true)
                            .getProps()
                            .getHeaders()
                            .get("tidings-dead-letter-origin-cc"))
                    .hasToString(List.of(QUEUE, OTHER).toString());
            assertThat(channel.queueDelete(QUEUE).getMessageCount()).isZero();
        }
    }
}
