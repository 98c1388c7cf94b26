package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.Tidings;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody deletes a queue on RabbitMQ and declares it again, as a tool for infrastructure does for a changed argument. */
@Tag("rabbitmq")
class ReplacedQueueTest {

    @RegisterExtension
    final Bank bank = new Bank(Transport.RABBITMQ);

    @RegisterExtension
    final LogLines log = new LogLines();

    private final String queue = bank.queue("a");
    private final RabbitNode node = RabbitNode.shared();

    private Tidings start(URI address, boolean isExisting) {
        var broker = RabbitBroker.builder(address);
        if (isExisting) broker.existingQueues(queue);
        var tidings = bank.start(bank.builder().broker(broker.build()), bank.on("a", Paid.class, Refunded.class));
        await().until(() -> bank.count("service_topology where kind = 'queue' and name = '" + queue + "'") == 1);
        return tidings;
    }

    private void replaceQueue() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(node.uri());
        try (var connection = factory.newConnection()) {
            var channel = connection.createChannel();
            channel.queueDelete(queue);
            channel.queueDeclare(
                    queue, true, false, false, Map.of("x-queue-type", "quorum", "x-delivery-limit", 1_000_000_000));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("faults")
    void a_subscriber_that_was_down_reports_it_but_not_a_mere_restart(boolean isExisting) throws Exception {
        replaceQueue();
        start(node.uri(), isExisting).close();
        start(node.uri(), isExisting).close();
        assertThat(bank.count("service_topology where lost_since is not null")).isZero();
        bank.publish(2);

        replaceQueue();

        assertThat(Bank.awaitTrouble(start(node.uri(), isExisting), "topology-lost"))
                .contains("this queue");
    }

    @Test
    @Tag("release-large")
    void a_running_subscriber_reports_it_and_goes_on() throws Exception {
        var running = start(node.uri(), false);

        replaceQueue();

        assertThat(Bank.awaitTrouble(running, "topology-lost")).contains("this queue");
        await().until(() -> node.ctl("list_bindings", "source_name").lines().anyMatch(bank.name::equals));
        bank.publish(2);
        bank.awaitEachOnce();
    }

    @Test
    @Tag("release-large")
    void a_paused_subscriber_reports_it() throws Exception {
        var running = start(node.uri(), false);
        running.pauses().pause(queue, "ada");
        await().until(() -> !node.ctl("list_consumers", "queue_name").contains(queue));

        replaceQueue();

        assertThat(Bank.awaitTrouble(running, "topology-lost")).contains("this queue");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("release-large")
    void a_service_without_the_permission_works_and_says_what_it_cannot_see(boolean mayConfigure) {
        var others = "^(?!tidings\\.)";
        node.ctl("add_user", bank.name, "secret");
        node.ctl("set_permissions", bank.name, mayConfigure ? ".*" : others, ".*", others);
        var address = URI.create("amqp://" + bank.name + ":secret@127.0.0.1:" + node.port());
        start(address, false).close();

        var second = start(address, false);
        bank.publish(2);

        bank.awaitEachOnce();
        assertThat(second.troubles()).isEmpty();
        assertThat(log.has("cannot notice if somebody replaces the queue " + queue))
                .isTrue();
    }
}
