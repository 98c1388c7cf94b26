package dev.tidings.e2e.boot;

import static dev.tidings.fixtures.QueueAdminContract.adminOf;
import static dev.tidings.fixtures.QueueAdminContract.bindingOf;
import static dev.tidings.fixtures.QueueAdminContract.drain;
import static dev.tidings.fixtures.QueueAdminContract.publish;
import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.Names;
import dev.tidings.testkit.contract.broker.Received;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A queue on Kafka has a topic that only a former version has bound, and that the service cannot read. */
@Tag("release-large")
class LeftoverTopicTest {
    private static final String USER = "leaver";

    private final SecureKafka kafka = SecureKafka.shared();
    private final Names left = Names.fresh();
    private final Names kept = new Names(USER + "." + left.exchange(), left.key(), left.queue());
    private final Received received = Received.unsettled();

    @AutoClose
    private final Broker broker = kafka.brokerOf(USER).partitions(1).build();

    LeftoverTopicTest() throws Exception {}

    @BeforeEach
    void runTheFormerVersion() throws Exception {
        kafka.grant(USER, AclOperation.ALL, ResourceType.TOPIC, USER + ".*");
        kafka.grant(USER, AclOperation.READ, ResourceType.GROUP, left.queue() + "*");
        try (var former =
                kafka.brokerOf(SecureKafka.ROOT).prefix(USER).partitions(1).build()) {
            former.start();
            declared(former, left.topology().and(kept.topology()));
            publish(former, left, "left");
            publish(former, kept, "kept");
        }
    }

    @Test
    @Tag("sample")
    void a_topic_without_any_right_stops_no_other() throws Exception {
        the_permitted_topic_flows_and_the_other_is_reported_until_a_grant_or_an_unbind(false, false);
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false", "true, true"})
    void the_permitted_topic_flows_and_the_other_is_reported_until_a_grant_or_an_unbind(
            boolean mayDescribe, boolean grants) throws Exception {
        if (mayDescribe) kafka.grant(USER, AclOperation.DESCRIBE, ResourceType.TOPIC, left.exchange());

        consume();

        awaitHandled("kept");
        assertThat(broker.conditions())
                .singleElement()
                .asString()
                .contains(left.exchange(), "Grant Read", "tidings queues unbind " + left.queue());
        assertThat(adminOf(broker).depthOf(left.queue())).isNotNull();

        if (grants) kafka.grant(USER, AclOperation.READ, ResourceType.TOPIC, left.exchange());
        else adminOf(broker).rebind(bindingOf(left), Set.of());

        await().until(() -> broker.conditions().isEmpty());
        if (grants) awaitHandled("kept", "left");
    }

    @Test
    void the_deletion_of_the_topic_stops_no_other() throws Exception {
        kafka.grant(USER, AclOperation.READ, ResourceType.TOPIC, left.exchange());
        consume();
        awaitHandled("kept", "left");

        kafka.delete(left.exchange());
        publish(broker, kept, "later");

        awaitHandled("kept", "left", "later");
        adminOf(broker).rebind(bindingOf(left), Set.of());
        await().until(() -> broker.conditions().isEmpty());
    }

    @Test
    void a_move_needs_only_the_rights_of_a_service() {
        var renamed = new Names(kept.exchange(), kept.key(), kept.queue() + ".new");
        broker.start();
        declared(broker, Topology.empty());

        adminOf(broker).rebind(left.topology().and(kept.topology()).bindings(), bindingOf(renamed));

        drain(broker, renamed, "kept");
    }

    private void consume() {
        broker.start();
        declared(broker, kept.topology());
        broker.consume(kept.queue(), 10, received.andThen(Delivery::ack));
    }

    private void awaitHandled(String... texts) {
        await().untilAsserted(() -> {
            assertThat(received.texts()).containsOnly(texts);
            assertThat(broker.depths(List.of(kept.queue()))).containsValue(new QueueDepth(0, 1));
        });
    }
}
