package dev.tidings.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.BrokerCondition;
import dev.tidings.BrokerRefusalException;
import dev.tidings.BrokerStatus;
import dev.tidings.MessageProperties;
import dev.tidings.TopologyConflictException;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** RabbitMQ's refusals for a user with few permissions. Each affects only one part. */
@Tag("rabbitmq")
@Tag("release-large")
class RefusalsTest {

    private static final String ALL = ".*";

    private final RabbitNode node = RabbitNode.shared();
    private final String user = "user-" + UUID.randomUUID();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private Connection other;

    @BeforeEach
    void addUser() throws Exception {
        node.ctl("add_user", user, "secret");
        var factory = new ConnectionFactory();
        factory.setUri(node.uri());
        other = factory.newConnection("somebody else");
    }

    @AfterEach
    void deleteUser() throws Exception {
        other.close();
        node.ctl("delete_user", user);
    }

    @Test
    @Tag("sample")
    void a_refused_exchange_or_queue_does_not_affect_others() {
        permit("^ours-1\\..*", ALL, ALL);
        try (var broker = started(TopologyMode.DECLARE)) {
            var declared = broker.declare(Topology.empty()
                            .exchange("theirs-1.events")
                            .queue("theirs-1.queue")
                            .bind("ours-1.events", "#", "ours-1.queue"))
                    .toCompletableFuture();

            assertThatThrownBy(declared::join)
                    .isInstanceOf(CompletionException.class)
                    .cause()
                    .isInstanceOf(BrokerRefusalException.class)
                    .hasMessageContainingAll("exchange theirs-1.events", "queue theirs-1.queue", "ACCESS_REFUSED");
            consume(broker, "ours-1.queue");
            assertThat(publish(broker, "ours-1.events", "any")).isEqualTo(new PublishOutcome.Confirmed());
            await().until(() -> received.equals(List.of("hello")));
            assertThat(broker.status()).isInstanceOf(BrokerStatus.Connected.class);
            assertThat(broker.conditions())
                    .extracting(BrokerCondition::about)
                    .containsExactly("exchange theirs-1.events", "queue theirs-1.queue");
            assertThat(broker.conditions()).allMatch(each -> each.remedy().contains("configure"));
        }
    }

    @Test
    void a_refused_part_is_declared_after_a_grant() {
        permit("^$", ALL, ALL);
        try (var broker = started(TopologyMode.DECLARE)) {
            var topology = Topology.empty().bind("late.events", "#", "late.queue");
            assertThatThrownBy(broker.declare(topology).toCompletableFuture()::join)
                    .hasCauseInstanceOf(BrokerRefusalException.class);

            permit(ALL, ALL, ALL);

            await().until(() -> broker.conditions().isEmpty());
            assertThat(publish(broker, "late.events", "any")).isEqualTo(new PublishOutcome.Confirmed());
            broker.declare(topology).toCompletableFuture().join();
        }
    }

    @Test
    @Tag("sample")
    void a_refused_binding_is_reported_and_made_later() {
        permit(ALL, ALL, "^$");
        try (var broker = started(TopologyMode.DECLARE)) {
            var topology = Topology.empty().bind("unread.events", "#", "unread.queue");
            assertThatThrownBy(broker.declare(topology).toCompletableFuture()::join)
                    .hasCauseInstanceOf(BrokerRefusalException.class)
                    .hasMessageContainingAll("binding of unread.queue to unread.events", "ACCESS_REFUSED", "read on");
            assertThat(publish(broker, "unread.events", "any")).isInstanceOf(PublishOutcome.Unroutable.class);

            permit(ALL, ALL, ALL);

            await().until(() -> publish(broker, "unread.events", "any") instanceof PublishOutcome.Confirmed);
        }
    }

    @Test
    void a_refused_consumer_does_not_affect_others() {
        permit(ALL, ALL, "^open\\..*");
        try (var broker = started(TopologyMode.DECLARE)) {
            declared(broker, Topology.empty().queue("closed.queue").queue("open.queue"));
            consume(broker, "closed.queue");
            consume(broker, "open.queue");
            await().until(() -> abouts(broker).equals(List.of("consumer of closed.queue")));
            var connection = consumingConnection();
            assertThat(publish(broker, "", "open.queue")).isEqualTo(new PublishOutcome.Confirmed());
            await().until(() -> received.size() == 1);
            assertThat(broker.status()).isInstanceOf(BrokerStatus.Connected.class);

            permit(ALL, ALL, ALL);
            publish(broker, "", "closed.queue");

            await().until(() -> received.size() == 2);
            await().until(() -> broker.conditions().isEmpty());
            assertThat(consumingConnection()).isEqualTo(connection);
        }
    }

    @Test
    void a_consumer_starts_when_its_missing_queue_appears() throws Exception {
        permit(ALL, ALL, ALL);
        try (var broker = started(TopologyMode.OFF);
                var channel = other.createChannel()) {
            consume(broker, "absent-1.queue");
            await().until(() -> abouts(broker).equals(List.of("consumer of absent-1.queue")));
            assertThat(broker.conditions().getFirst().reason()).contains("404", "absent-1.queue");

            channel.queueDeclare("absent-1.queue", true, false, false, Map.of());
            publish(broker, "", "absent-1.queue");

            await().until(() -> received.size() == 1);
        }
    }

    @Test
    void a_missing_queue_causes_no_other_declarations() throws Exception {
        permit(ALL, ALL, ALL);
        try (var broker = started(TopologyMode.DECLARE);
                var channel = other.createChannel()) {
            declared(broker, Topology.empty().bind("steady.events", "#", "steady.queue"));
            consume(broker, "steady.queue");
            publish(broker, "steady.events", "any");
            await().until(() -> received.size() == 1);
            permit("^$", ALL, ALL); // declarations fail from now on

            consume(broker, "absent-2.queue");
            await().until(() -> abouts(broker).contains("consumer of absent-2.queue"));
            channel.queueDeclare("absent-2.queue", true, false, false, Map.of());
            publish(broker, "", "absent-2.queue");

            await().until(() -> received.size() == 2);
            assertThat(broker.conditions()).isEmpty();
        }
    }

    @Test
    void an_exclusive_queue_is_declared_after_its_owner_leaves() throws Exception {
        permit(ALL, ALL, ALL);
        var factory = new ConnectionFactory();
        factory.setUri(node.uri());
        var owner = factory.newConnection("owner");
        owner.createChannel().queueDeclare("exclusive.queue", false, true, false, Map.of());
        try (var broker = started(TopologyMode.DECLARE)) {
            var declared =
                    broker.declare(Topology.empty().queue("exclusive.queue").queue("free.queue"));

            assertThatThrownBy(declared.toCompletableFuture()::join)
                    .hasCauseInstanceOf(BrokerRefusalException.class)
                    .hasMessageContainingAll("405", "queue exclusive.queue", "Close the other connection");
            assertThat(publish(broker, "", "free.queue")).isEqualTo(new PublishOutcome.Confirmed());

            owner.close();

            await().until(() -> broker.conditions().isEmpty());
            assertThat(publish(broker, "", "exclusive.queue")).isEqualTo(new PublishOutcome.Confirmed());
        } finally {
            owner.abort();
        }
    }

    @Test
    void a_conflicting_queue_is_declared_after_its_deletion() throws Exception {
        permit(ALL, ALL, ALL);
        try (var broker = started(TopologyMode.DECLARE);
                var channel = other.createChannel()) {
            channel.queueDeclare("otherwise.queue", true, false, false, Map.of("x-queue-type", "classic"));
            var topology = Topology.empty().queue("otherwise.queue");
            assertThatThrownBy(broker.declare(topology).toCompletableFuture()::join)
                    .hasCauseInstanceOf(TopologyConflictException.class);

            channel.queueDelete("otherwise.queue");

            await().until(() -> broker.conditions().isEmpty());
            assertThat(publish(broker, "", "otherwise.queue")).isEqualTo(new PublishOutcome.Confirmed());
        }
    }

    @Test
    void verify_serves_a_user_that_may_configure_nothing() {
        permit(ALL, ALL, ALL);
        var topology = Topology.empty().bind("given.events", "#", "given.queue");
        try (var operator = started(TopologyMode.DECLARE)) {
            declared(operator, topology);
        }
        permit("^$", ALL, ALL);
        try (var broker = started(TopologyMode.VERIFY)) {
            declared(broker, topology);
            consume(broker, "given.queue");

            assertThat(publish(broker, "given.events", "any")).isEqualTo(new PublishOutcome.Confirmed());

            await().until(() -> received.size() == 1);
            assertThat(broker.conditions()).isEmpty();
        }
    }

    @Test
    void verify_reports_missing_parts_and_declares_nothing() throws Exception {
        permit(ALL, ALL, ALL);
        try (var broker = started(TopologyMode.VERIFY);
                var channel = other.createChannel()) {
            var topology = Topology.empty().exchange("missing.events").queue("missing.queue");

            assertThatThrownBy(broker.declare(topology).toCompletableFuture()::join)
                    .hasCauseInstanceOf(BrokerRefusalException.class)
                    .hasMessageContainingAll("missing.events", "missing.queue", "x-queue-type=quorum", "topic");
            assertThat(node.ctl("list_queues", "name")).doesNotContain("missing.queue");

            channel.exchangeDeclare("missing.events", "topic", true);
            channel.queueDeclare("missing.queue", true, false, false, Map.of());
            await().until(() -> broker.conditions().isEmpty());
        }
    }

    @Test
    void off_neither_declares_nor_asks() {
        permit("^$", ALL, ALL);
        try (var broker = started(TopologyMode.OFF)) {
            declared(broker, Topology.empty().bind("nobodys.events", "#", "nobodys.queue"));

            assertThat(broker.conditions()).isEmpty();
            assertThat(node.ctl("list_queues", "name")).doesNotContain("nobodys.queue");
        }
    }

    @Test
    @Tag("sample")
    void a_wrong_password_is_a_condition_until_corrected() {
        permit(ALL, ALL, ALL);
        node.ctl("change_password", user, "another");
        try (var broker = broker(node.uri().getPort(), "/", TopologyMode.DECLARE)) {
            var waiting = broker.declare(Topology.empty().queue("password.queue"));
            broker.start();

            assertThatThrownBy(waiting.toCompletableFuture()::join)
                    .hasCauseInstanceOf(BrokerRefusalException.class)
                    .hasMessageContainingAll("user or password refused", "Correct user and password")
                    .hasMessageNotContaining("secret");
            assertThat(abouts(broker)).containsExactly("publishing connection to 127.0.0.1:" + node.port());
            assertThat(broker.status()).isInstanceOf(BrokerStatus.Disconnected.class);

            node.ctl("change_password", user, "secret");

            await().until(() -> publish(broker, "", "password.queue") instanceof PublishOutcome.Confirmed);
            assertThat(broker.conditions()).isEmpty();
        }
    }

    @Test
    void a_missing_or_forbidden_vhost_is_a_condition() {
        permit(ALL, ALL, ALL);
        try (var broker = broker(node.port(), "/nowhere", TopologyMode.DECLARE)) {
            broker.start();
            await().until(() -> broker.conditions().size() == 1);
            assertThat(broker.conditions().getFirst().toString())
                    .contains("publishing connection", "NOT_ALLOWED", "nowhere", "Correct the vhost");

            node.ctl("add_vhost", "nowhere");
            await().until(() ->
                    broker.conditions().stream().anyMatch(each -> each.reason().contains("refused for user")));

            node.ctl("set_permissions", "-p", "nowhere", user, ALL, ALL, ALL);
            await().until(() -> broker.status() instanceof BrokerStatus.Connected);
            await().until(() -> broker.conditions().isEmpty());
        } finally {
            node.ctl("delete_vhost", "nowhere");
        }
    }

    @Test
    void a_broker_that_is_down_is_not_a_condition() {
        var gone = FreePort.take();
        try (var broker = broker(gone, "/", TopologyMode.DECLARE)) {
            var declared = broker.declare(Topology.empty().queue("down.queue")).toCompletableFuture();
            broker.start();

            await().until(() -> broker.status() instanceof BrokerStatus.Disconnected(var reason)
                    && reason.contains("nothing answers"));
            assertThat(broker.conditions()).isEmpty();
            assertThat(declared).isNotDone();
        }
    }

    @Test
    @Tag("sample")
    void the_hosts_of_a_cluster_are_tried_in_turn() {
        permit(ALL, ALL, ALL);
        var hosts = "127.0.0.1:" + FreePort.take() + ",127.0.0.1:" + node.port() + ",127.0.0.1:" + FreePort.take();
        try (var broker = PatientClient.builder(RabbitAddress.parse("amqp://" + user + ":secret@" + hosts))
                .build()) {
            broker.start();
            await().until(() -> broker.status() instanceof BrokerStatus.Connected);
            declared(broker, Topology.empty().queue("cluster.queue"));
            consume(broker, "cluster.queue");

            assertThat(publish(broker, "", "cluster.queue")).isEqualTo(new PublishOutcome.Confirmed());

            await().until(() -> received.size() == 1);
        }
    }

    private Broker started(TopologyMode mode) {
        var broker = broker(node.port(), "/", mode);
        broker.start();
        await().until(() -> broker.status() instanceof BrokerStatus.Connected);
        return broker;
    }

    private Broker broker(int port, String vhost, TopologyMode mode) {
        var path = vhost.equals("/") ? "" : vhost;
        return PatientClient.builder(URI.create("amqp://" + user + ":secret@127.0.0.1:" + port + path))
                .connectionName(user)
                .topology(mode)
                .build();
    }

    private void permit(String configure, String write, String read) {
        node.ctl("set_permissions", user, configure, write, read);
    }

    private String consumingConnection() {
        return node.ctl("list_connections", "user", "client_properties", "pid")
                .lines()
                .filter(line -> line.contains(user + " consuming"))
                .map(line -> line.substring(line.lastIndexOf('<')))
                .findAny()
                .orElseThrow();
    }

    private void consume(Broker broker, String queue) {
        broker.consume(queue, 5, delivery -> {
            received.add(new String(delivery.message().body(), UTF_8));
            delivery.ack();
        });
    }

    private static List<String> abouts(Broker broker) {
        return broker.conditions().stream().map(BrokerCondition::about).toList();
    }

    private static void declared(Broker broker, Topology topology) {
        broker.declare(topology).toCompletableFuture().join();
    }

    private static PublishOutcome publish(Broker broker, String exchange, String key) {
        var properties = MessageProperties.none().messageId(UUID.randomUUID().toString());
        var message = new OutgoingMessage(exchange, key, properties, "hello".getBytes(UTF_8));
        return broker.publish(message, null, true).toCompletableFuture().join();
    }
}
