package dev.tidings.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.cli.Operator;
import dev.tidings.cli.Parts;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Findings from the management plug-in, which knows the consumers of each queue. */
@Tag("rabbitmq")
@Tag("release-large")
class QueueApplicationsTest {

    private static final int PORT = FreePort.take();

    private static RabbitNode node;

    @BeforeAll
    static void start() {
        node = RabbitNode.builder()
                .plugins("rabbitmq_management")
                .config("management.tcp.ip = 127.0.0.1", "management.tcp.port = " + PORT)
                .start();
    }

    @AfterAll
    static void end() {
        node.close();
    }

    @Test
    void applications_that_share_a_queue_are_named() throws Exception {
        try (var mails = consuming("mail-service consuming", "shared.queue");
                var invoices = consuming("invoice-service consuming", "shared.queue")) {
            await().untilAsserted(() -> assertThat(
                            doctor("--queue", "shared.queue").findings("queue-shared"))
                    .containsExactly("error queue-shared queue shared.queue: is consumed by more than one application:"
                            + " invoice-service, mail-service"));
            assertThat(mails.isOpen() && invoices.isOpen()).isTrue();
        }
    }

    @Test
    void two_instances_of_one_application_share_its_queue() throws Exception {
        try (var one = consuming("mail-service consuming", "ours.queue");
                var other = consuming("mail-service consuming", "ours.queue")) {
            await().until(() -> node.ctl("list_consumers")
                            .lines()
                            .filter(line -> line.contains("ours.queue"))
                            .count()
                    == 2);

            var outcome = doctor("--queue", "ours.queue");

            assertThat(outcome.findings("queue-shared")).isEmpty();
            assertThat(outcome.findings("management-unreachable")).isEmpty();
            assertThat(one.isOpen() && other.isOpen()).isTrue();
        }
    }

    @Test
    void consumers_without_a_name_are_a_warning() throws Exception {
        try (var one = consuming("tidings consuming", "unnamed.queue");
                var other = consuming("tidings consuming", "unnamed.queue")) {
            await().until(() -> !doctor("--queue", "unnamed.queue")
                    .findings("applications-unnamed")
                    .isEmpty());

            var outcome = doctor("--queue", "unnamed.queue");

            assertThat(outcome.findings("applications-unnamed"))
                    .containsExactly(
                            "warning applications-unnamed queue unnamed.queue: is consumed by 2 connections without"
                                    + " a name, perhaps of several applications");
            assertThat(outcome.notes()).noneMatch(note -> note.startsWith("queue-shared"));
            assertThat(one.isOpen() && other.isOpen()).isTrue();
        }
    }

    @Test
    @Tag("sample")
    void a_policy_that_drops_messages_is_named() throws Exception {
        node.ctl("set_policy", "--apply-to", "queues", "thrifty", "^limited", "{\"delivery-limit\":3}");
        try (var mails = consuming("mail-service consuming", "limited.queue")) {
            await().untilAsserted(
                            () -> assertThat(doctor("--queue", "limited.queue").findings("policy-drops-messages"))
                                    .singleElement()
                                    .asString()
                                    .startsWith(
                                            "error policy-drops-messages queue limited.queue: policy thrifty sets delivery-limit to 3"));
            assertThat(doctor("--queue", "limited.queue").findings("policies-unchecked"))
                    .as("its dead letter queue does not exist")
                    .isEmpty();
            assertThat(mails.isOpen()).isTrue();
        }
    }

    @Test
    void an_alternate_exchange_is_named() throws Exception {
        node.ctl("set_policy", "--apply-to", "exchanges", "spare", "^diverted", "{\"alternate-exchange\":\"rest\"}");
        try (var mails = consuming("mail-service consuming", "diverted.queue")) {
            mails.exchangeDeclare("diverted.events", "topic", true);
            mails.queueBind("diverted.queue", "diverted.events", "a");

            await().untilAsserted(
                            () -> assertThat(doctor("--queue", "diverted.queue").findings("exchange-diverts"))
                                    .singleElement()
                                    .asString()
                                    .contains("exchange diverted.events", "alternate exchange rest"));
        }
    }

    @Test
    void a_policy_is_named_even_if_no_inbox_knows_its_queue() throws Exception {
        node.ctl("set_policy", "--apply-to", "queues", "brief", "^unlisted", "{\"message-ttl\":60000}");
        try (var foreign = consuming("other", "unlisted.foreign")) {
            var ofTidings = Map.<String, Object>of("x-queue-type", "quorum", "x-delivery-limit", 1_000_000_000);
            foreign.queueDeclare("unlisted.queue", true, false, false, ofTidings);

            await().untilAsserted(() -> assertThat(doctor().findings("policy-drops-messages"))
                    .singleElement()
                    .asString()
                    .contains("queue unlisted.queue: policy brief sets message-ttl"));
            assertThat(doctor("--queue", "any.queue").findings("policy-drops-messages"))
                    .isEmpty();
        }
    }

    @Test
    void the_doctor_says_if_it_knows_no_queue() {
        var outcome = Operator.withoutEnvironment()
                .with("TIDINGS_BROKER_URI", node.uri().toString())
                .doctor();

        assertThat(outcome.notes()).anyMatch(note -> note.matches("policies-unchecked .*knows no queue.*"));
    }

    @Test
    @ExtendWith(Parts.Extension.class)
    void the_policies_of_a_paused_queue_are_checked(Parts parts) throws Exception {
        var schema = parts.freshSchema();
        parts.execute("insert into " + schema + ".subscription_pause (queue, why) values ('resting.queue', 'repair')");
        node.ctl("set_policy", "--apply-to", "queues", "resting", "^resting", "{\"delivery-limit\":3}");
        consuming("mail-service consuming", "resting.queue").close();
        var operator = parts.atDatabase().with("TIDINGS_BROKER_URI", node.uri().toString());

        await().untilAsserted(
                        () -> assertThat(operator.doctor("--schema", schema, "--management", "http://127.0.0.1:" + PORT)
                                        .findings("policy-drops-messages"))
                                .singleElement()
                                .asString()
                                .contains("queue resting.queue: policy resting"));
    }

    @EventType("stock.changed")
    record StockChanged(int count) {}

    @Test
    @ExtendWith(Parts.Extension.class)
    void a_binding_that_a_person_has_removed_is_named(Parts parts) throws Exception {
        var schema = parts.freshSchema();
        var operator = parts.atDatabase().with("TIDINGS_BROKER_URI", node.uri().toString());
        Supplier<List<String>> missing =
                () -> operator.doctor("--schema", schema, "--management", "http://127.0.0.1:" + PORT)
                        .findings("binding-missing");
        try (var tidings = Tidings.builder()
                .source("urn:test:stock")
                .broker(RabbitBroker.builder(node.uri()).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(parts.dataSource(), schema))
                .subscribe(Subscription.of("stock.queue").on(StockChanged.class, (message, tx) -> {}))
                .build()) {
            tidings.start();
        }
        assertThat(missing.get()).isEmpty();

        consuming("operator", "other.queue").queueUnbind("stock.queue", "stock.events", "stock.changed");

        assertThat(missing.get())
                .singleElement()
                .asString()
                .startsWith(
                        "error binding-missing binding stock.queue stock.events stock.changed: somebody has removed");
    }

    @Test
    void the_doctor_says_if_it_could_not_look_at_policies() {
        var operator = Operator.withoutEnvironment()
                .with("TIDINGS_BROKER_URI", node.uri().toString());

        assertThat(operator.doctor("--queue", "any.queue").notes())
                .anyMatch(note -> note.startsWith("policies-unchecked"));
        assertThat(operator.doctor("--queue", "any.queue", "--management", "http://127.0.0.1:" + FreePort.take())
                        .findings("policies-unchecked"))
                .containsExactly("warning policies-unchecked policies: not checked: nothing answers");
    }

    @Test
    void a_refused_user_learns_which_tag_is_missing() {
        node.ctl("add_user", "plain", "geheim");
        node.ctl("set_permissions", "plain", ".*", ".*", ".*");

        var outcome = Operator.withoutEnvironment()
                .with("TIDINGS_BROKER_URI", "amqp://plain:geheim@127.0.0.1:" + node.port())
                .doctor("--management", "http://127.0.0.1:" + PORT);

        assertThat(outcome.findings("management-unreachable"))
                .singleElement()
                .asString()
                .contains("it refuses this user (HTTP 40");
        assertThat(outcome.remedies()).anyMatch(remedy -> remedy.contains("the tag monitoring"));
        assertThat(outcome.out()).doesNotContain("geheim");
    }

    @Test
    void a_plug_in_without_statistics_is_a_warning() {
        var disable = "application:set_env(rabbitmq_management, disable_management_stats, %s).";
        node.ctl("eval", disable.formatted(true));
        try {
            var outcome = doctor();

            assertThat(outcome.findings("management-unreachable")).isEmpty();
            assertThat(outcome.findings("consumers-unchecked"))
                    .singleElement()
                    .asString()
                    .startsWith("warning")
                    .contains("statistics");
        } finally {
            node.ctl("eval", disable.formatted(false));
        }
    }

    @Test
    void an_unreachable_plug_in_is_an_error() {
        var outcome = Operator.withoutEnvironment()
                .with("TIDINGS_BROKER_URI", node.uri().toString())
                .doctor("--management", "http://127.0.0.1:9");

        assertThat(outcome.findings("management-unreachable")).hasSize(1);
        assertThat(outcome.exitCode()).isEqualTo(3);
    }

    private static Channel consuming(String connection, String queue) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(node.uri());
        var channel = factory.newConnection(connection).createChannel();
        channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
        channel.basicConsume(queue, (tag, delivery) -> {}, tag -> {});
        return channel;
    }

    private static Operator.Outcome doctor(String... arguments) {
        var all = new String[arguments.length + 2];
        System.arraycopy(arguments, 0, all, 2, arguments.length);
        all[0] = "--management";
        all[1] = "http://127.0.0.1:" + PORT;
        return Operator.withoutEnvironment()
                .with("TIDINGS_BROKER_URI", node.uri().toString())
                .doctor(all);
    }
}
