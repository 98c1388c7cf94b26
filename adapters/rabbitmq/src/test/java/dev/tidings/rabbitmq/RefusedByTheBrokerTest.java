package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * H31: messages for which RabbitMQ closes the channel. The test has its own node, because the limit on messages is the
 * node's.
 */
@Tag("rabbitmq")
@Tag("faults")
class RefusedByTheBrokerTest {

    private static final int LIMIT = 10_000;
    private static final Topology TOPOLOGY =
            Topology.empty().bind("open.events", "#", "open.queue").exchange("shut.events");

    private static RabbitNode node;

    private Broker owner;
    private Broker broker;

    @BeforeAll
    static void startNode() {
        node = RabbitNode.builder().config("max_message_size = " + LIMIT).start();
        node.ctl("add_user", "writer", "writer");
    }

    @AfterAll
    static void endNode() {
        node.close();
    }

    @BeforeEach
    void connect() throws Exception {
        mayWrite("^open.*");
        owner = PatientClient.builder(node.uri()).build();
        broker = PatientClient.builder(URI.create("amqp://writer:writer@127.0.0.1:" + node.port()))
                .build();
        owner.start();
        owner.declare(TOPOLOGY).toCompletableFuture().get();
        broker.start();
        await().until(broker::takesMessages);
    }

    @AfterEach
    void disconnect() {
        broker.close();
        owner.close();
    }

    @Test
    void a_missing_permission_affects_only_its_exchange() throws Exception {
        var verdicts = publish("open.events", "shut.events", "open.events", "shut.events", "open.events");

        for (int i = 0; i < verdicts.size(); i++) {
            if (i % 2 == 0) assertThat(outcome(verdicts.get(i))).isEqualTo(new PublishOutcome.Confirmed());
            else assertThat(reason(verdicts.get(i))).contains("403", "ACCESS_REFUSED", "shut.events");
        }
    }

    @Test
    void a_second_forbidden_publish_leaves_the_shared_channel_open() throws Exception {
        assertThat(reason(publish("shut.events").getFirst())).contains("ACCESS_REFUSED");
        assertThat(outcome(publish("open.events").getFirst())).isEqualTo(new PublishOutcome.Confirmed());
        await().until(() -> channels().size() == 1);
        var shared = channels();

        assertThat(reason(publish("shut.events").getFirst())).contains("ACCESS_REFUSED");
        assertThat(outcome(publish("open.events").getFirst())).isEqualTo(new PublishOutcome.Confirmed());

        await().until(() -> channels().equals(shared));
    }

    @Test
    void a_message_above_the_limit_declares_nothing_again() throws Exception {
        node.ctl("set_permissions", "-p", "/", "writer", ".*", ".*", ".*");
        broker.declare(TOPOLOGY).toCompletableFuture().get();
        mayWrite(".*"); // no configure permission, so declarations would fail

        assertThat(reason(broker.publish(message("open.events", LIMIT + 1), null, true)))
                .contains("406");

        assertThat(broker.conditions()).isEmpty();
    }

    @Test
    void a_new_permission_counts_at_the_next_publish() throws Exception {
        assertThat(reason(publish("shut.events").getFirst())).contains("ACCESS_REFUSED");
        assertThat(reason(publish("shut.events").getFirst())).contains("ACCESS_REFUSED");

        mayWrite(".*");

        var verdicts = publish("shut.events", "shut.events");
        assertThat(outcome(verdicts.get(0))).isEqualTo(new PublishOutcome.Unroutable("shut.events", "any"));
        assertThat(outcome(verdicts.get(1))).isEqualTo(new PublishOutcome.Unroutable("shut.events", "any"));
    }

    @Test
    void only_messages_above_the_limit_are_refused() throws Exception {
        for (int round = 0; round < 3; round++) {
            var small = broker.publish(message("open.events", 10), null, true);
            var large = broker.publish(message("open.events", LIMIT + 1), null, true);
            var largest = broker.publish(message("open.events", 2 * LIMIT), null, true);
            var fits = broker.publish(message("open.events", LIMIT - 1), null, true);

            assertThat(outcome(small)).isEqualTo(new PublishOutcome.Confirmed());
            assertThat(reason(large)).contains("406", "message size");
            assertThat(reason(largest)).contains("406", "message size");
            assertThat(outcome(fits)).isEqualTo(new PublishOutcome.Confirmed());
        }
    }

    /** RabbitMQ tells a channel that a queue is full, but not that there is room again. */
    @Test
    void a_queue_whose_limit_was_lifted_takes_messages_again() {
        node.ctl("set_policy", "short", "^open.queue$", "{\"max-length\":1,\"overflow\":\"reject-publish\"}");
        await().until(() -> outcome(publish("open.events").getFirst()) instanceof PublishOutcome.Refused);

        node.ctl("clear_policy", "short");

        await().until(() -> outcome(publish("open.events").getFirst()) instanceof PublishOutcome.Confirmed);
    }

    private void mayWrite(String exchanges) {
        node.ctl("set_permissions", "-p", "/", "writer", "", exchanges, "");
    }

    private static List<String> channels() {
        return node.ctl("list_channels", "--quiet", "user", "pid")
                .lines()
                .filter(line -> line.startsWith("writer"))
                .toList();
    }

    private List<CompletionStage<PublishOutcome>> publish(String... exchanges) {
        var verdicts = new ArrayList<CompletionStage<PublishOutcome>>();
        for (var exchange : exchanges) verdicts.add(broker.publish(message(exchange, 10), null, true));
        return verdicts;
    }

    private static OutgoingMessage message(String exchange, int size) {
        return new OutgoingMessage(exchange, "any", MessageProperties.none(), new byte[size]);
    }

    private static PublishOutcome outcome(CompletionStage<PublishOutcome> verdict) throws Exception {
        return verdict.toCompletableFuture().get();
    }

    private static String reason(CompletionStage<PublishOutcome> verdict) throws Exception {
        assertThat(outcome(verdict)).isInstanceOf(PublishOutcome.Refused.class);
        return ((PublishOutcome.Refused) outcome(verdict)).reason();
    }
}
