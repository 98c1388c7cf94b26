package dev.tidings.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.cli.Operator;
import dev.tidings.cli.Parts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class BrokerFindingsTest {

    private Connection connection;
    private Channel channel;

    @BeforeEach
    void connect(Parts parts) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(parts.broker().uri());
        connection = factory.newConnection("tests");
        channel = connection.createChannel();
        channel.confirmSelect();
    }

    @AfterEach
    void disconnect() {
        connection.abort(1000);
    }

    @Test
    void a_consumed_queue_has_no_findings(Parts parts) throws Exception {
        declare("busy.queue", "busy.queue.dlq");
        channel.basicConsume("busy.queue", (tag, delivery) -> {}, tag -> {});

        var outcome = at(parts).doctor("--queue", "busy.queue");

        assertThat(outcome.findings()).isEmpty();
        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.notes()).contains("queue-unconsumed queue busy.queue: ready messages: 0, consumers: 1");
    }

    @Test
    void missing_queues_are_reported_but_not_created(Parts parts) throws Exception {
        declare("half.queue");
        channel.basicConsume("half.queue", (tag, delivery) -> {}, tag -> {});

        var outcome = at(parts).doctor("--queue", "absent.queue", "--queue", "half.queue");
        var again = at(parts).doctor("--queue", "absent.queue", "--queue", "half.queue");

        assertThat(outcome.findings()).hasSize(3).allMatch(found -> found.startsWith("error queue-missing queue "));
        assertThat(outcome.findings().get(0)).contains("queue absent.queue: does not exist: ");
        assertThat(outcome.findings().get(1)).contains("queue absent.queue.dlq: does not exist: ");
        assertThat(outcome.findings().get(2)).contains("queue half.queue.dlq: does not exist: ");
        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(again.findings()).isEqualTo(outcome.findings());
    }

    @Test
    void waiting_messages_without_a_consumer_are_an_error(Parts parts) throws Exception {
        declare("still.queue", "still.queue.dlq", "waiting.queue", "waiting.queue.dlq");
        publish("waiting.queue");
        publish("waiting.queue");

        assertThat(at(parts)
                        .doctor("--queue", "still.queue", "--queue", "waiting.queue")
                        .findings())
                .containsExactly(
                        "error queue-unconsumed queue waiting.queue: no consumer; waiting messages: 2",
                        "warning queue-unconsumed queue still.queue: no consumer; the queue is empty");
    }

    @Test
    void dead_letters_on_the_broker_are_counted(Parts parts) throws Exception {
        declare("sad.queue", "sad.queue.dlq");
        channel.basicConsume("sad.queue", (tag, delivery) -> {}, tag -> {});
        publish("sad.queue.dlq");

        assertThat(at(parts).doctor("--queue", "sad.queue").findings())
                .containsExactly("warning dead-letters queue sad.queue.dlq: has dead letters: 1");
    }

    @Test
    void queues_known_to_an_inbox_are_checked(Parts parts) throws Exception {
        var schema = parts.freshSchema();
        parts.execute("insert into %s.inbox_consumer values ('forgotten.queue', now())".formatted(schema));

        var outcome = parts.operator().doctor("--schema", schema);

        assertThat(outcome.findings("queue-missing"))
                .hasSize(2)
                .allMatch(found -> found.startsWith("warning queue-missing queue forgotten.queue"))
                .allMatch(found -> found.contains("does not exist, but the inbox knows it"));
        assertThat(outcome.remedies()).anyMatch(remedy -> remedy.contains("delete its row from the table"));
    }

    private static Operator at(Parts parts) {
        return Operator.withoutEnvironment()
                .with("TIDINGS_BROKER_URI", parts.broker().uri().toString());
    }

    private void declare(String... queues) throws IOException {
        for (var queue : queues) channel.queueDeclare(queue, true, false, false, Map.of());
    }

    private void publish(String queue) throws Exception {
        channel.basicPublish("", queue, null, "{}".getBytes(StandardCharsets.UTF_8));
        channel.waitForConfirmsOrDie();
    }
}
