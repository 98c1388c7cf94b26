package dev.tidings.torture.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.testkit.rabbit.RabbitNode;
import dev.tidings.torture.proxy.DroppableAnswer;
import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.proxy.Protocol;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rabbitmq")
@Tag("release-tools")
class SwallowedAnswerTest {

    @Test
    void the_fault_passes_over_a_process_that_stands_by() throws Exception {
        int broker = RabbitNode.shared().port();
        try (var idle = new FaultProxy("idle", broker, Protocol.AMQP);
                var busy = new FaultProxy("busy", broker, Protocol.AMQP)) {
            var factory = new ConnectionFactory();
            factory.setHost("127.0.0.1");
            factory.setPort(busy.port());
            try (var connection = factory.newConnection();
                    var channel = connection.createChannel()) {
                channel.confirmSelect();
                var fault = new FutureTask<>(
                        () -> new SwallowedAnswer(DroppableAnswer.CONFIRM).strike(List.of(idle, busy)));

                Thread.ofPlatform().start(fault);
                await().until(() -> {
                    channel.basicPublish("", "nobody", null, new byte[10]);
                    return fault.isDone();
                });

                assertThat(fault.get().target()).isEqualTo("busy");
            }
        }
    }
}
