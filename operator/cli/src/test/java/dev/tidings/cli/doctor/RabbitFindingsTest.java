package dev.tidings.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.cli.Operator;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rabbitmq")
@Tag("release-large")
class RabbitFindingsTest {

    private final RabbitNode node = RabbitNode.shared();

    @Test
    void a_classic_queue_is_reported_with_its_argument() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(node.uri());
        try (var connection = factory.newConnection("tests");
                var channel = connection.createChannel()) {
            for (var queue : new String[] {"classic.queue", "classic.queue.dlq"})
                channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "classic"));
        }

        var outcome = operator().doctor("--queue", "classic.queue");

        assertThat(outcome.findings("queue-differs"))
                .hasSize(2)
                .allMatch(found -> found.contains("inequivalent arg 'x-queue-type' for queue 'classic.queue"));
        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(operator()
                        .doctor("--queue", "classic.queue", "--existing-queue", "classic.queue")
                        .findings("queue-differs"))
                .singleElement()
                .asString()
                .contains("for queue 'classic.queue.dlq'");
    }

    @Test
    void an_ordered_queue_without_a_delivery_limit_is_reported_with_that_argument() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(node.uri());
        try (var connection = factory.newConnection("tests");
                var channel = connection.createChannel()) {
            channel.queueDeclare(
                    "terraform.queue",
                    true,
                    false,
                    false,
                    Map.of("x-queue-type", "quorum", "x-single-active-consumer", true));
        }

        assertThat(operator().doctor("--queue", "terraform.queue").findings("queue-differs"))
                .singleElement()
                .asString()
                .contains("inequivalent arg 'x-delivery-limit'");
    }

    @Test
    void queues_of_tidings_have_the_right_arguments() throws Exception {
        try (var broker = RabbitBroker.builder(node.uri()).build()) {
            broker.start();
            broker.declare(Topology.empty()
                            .queue("ours.queue")
                            .queue("ours.queue.dlq")
                            .orderedQueue("ordered.queue")
                            .queue("ordered.queue.dlq"))
                    .toCompletableFuture()
                    .get();
        }

        var outcome = operator().doctor("--queue", "ours.queue", "--queue", "ordered.queue");

        assertThat(outcome.findings())
                .containsExactlyInAnyOrder(
                        "warning queue-unconsumed queue ours.queue: no consumer; the queue is empty",
                        "warning queue-unconsumed queue ordered.queue: no consumer; the queue is empty");
        assertThat(outcome.notes()).anyMatch(note -> note.startsWith("broker-version broker: RabbitMQ 3."));
    }

    @Test
    void the_doctor_creates_no_missing_queue() {
        var outcome = operator().doctor("--queue", "absent.queue");

        assertThat(outcome.findings("queue-missing")).hasSize(2).allMatch(found -> found.contains("no queue 'absent"));
        assertThat(node.ctl("list_queues", "name")).doesNotContain("absent");
    }

    @Test
    void a_user_without_configure_right_is_a_warning() throws Exception {
        node.ctl("add_user", "onlooker", "onlooker");
        node.ctl("set_permissions", "onlooker", "^$", "^$", "^$");
        try (var broker = RabbitBroker.builder(node.uri()).build()) {
            broker.start();
            broker.declare(Topology.empty().queue("closed.queue").queue("closed.queue.dlq"))
                    .toCompletableFuture()
                    .get();
        }
        var onlooker = operator().with("TIDINGS_BROKER_URI", "amqp://onlooker:onlooker@127.0.0.1:" + node.port());

        var outcome = onlooker.doctor("--queue", "closed.queue");

        assertThat(outcome.findings("queue-refused")).hasSize(2).allMatch(found -> found.contains("ACCESS_REFUSED"));
    }

    @Test
    @Tag("sample")
    void a_refused_password_is_reported_without_the_password() {
        var outcome = operator()
                .with("TIDINGS_BROKER_URI", "amqp://guest:geheim@127.0.0.1:" + node.port())
                .doctor();

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.out()).contains("user or password refused").doesNotContain("geheim");
    }

    @Test
    void an_unknown_vhost_is_reported() {
        var outcome =
                operator().with("TIDINGS_BROKER_URI", node.uri() + "/elsewhere").doctor();

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.json().path("broker").path("reason").asString()).contains("vhost");
    }

    private Operator operator() {
        return Operator.withoutEnvironment()
                .with("TIDINGS_BROKER_URI", node.uri().toString());
    }
}
