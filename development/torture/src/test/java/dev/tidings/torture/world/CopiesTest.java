package dev.tidings.torture.world;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rabbitmq")
@Tag("release-tools")
class CopiesTest {

    @Test
    void messages_arrive_twice_although_the_consumer_keeps_up() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(RabbitNode.shared().uri());
        var queue = "copies." + UUID.randomUUID();
        var received = new CopyOnWriteArrayList<String>();
        var sent = new AtomicInteger();
        try (var connection = factory.newConnection();
                var channel = connection.createChannel()) {
            channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
            channel.basicConsume(
                    queue, true, (tag, message) -> received.add(new String(message.getBody(), UTF_8)), tag -> {});
            var copying = new FutureTask<>(() -> {
                int copies = 0;
                for (int look = 0; copies == 0 && look < 10; look++)
                    try (var own = connection.createChannel()) {
                        copies = Copies.publish(own, queue, 3);
                    }
                return copies;
            });

            Thread.ofPlatform().start(copying);
            await().until(() -> {
                channel.basicPublish("", queue, null, ("m" + sent.incrementAndGet()).getBytes(UTF_8));
                return copying.isDone();
            });

            int copies = copying.get();
            assertThat(copies).isBetween(1, 3);
            await().untilAsserted(() -> assertThat(received).hasSize(sent.get() + copies));
            assertThat(received.stream().distinct()).hasSize(sent.get());
            channel.queueDelete(queue);
        }
    }
}
