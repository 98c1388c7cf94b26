package dev.tidings.rabbitmq;

import static dev.tidings.testkit.contract.broker.BrokerSteps.declared;
import static dev.tidings.testkit.contract.broker.BrokerSteps.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import dev.tidings.BrokerRefusalException;
import dev.tidings.ConfigurationException;
import dev.tidings.TopologyConflictException;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.Names;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Queues and exchanges that another application has declared. */
@Tag("rabbitmq")
@Tag("faults")
class ExistingPartsTest {

    private static final String SINGLE = "x-single-active-consumer";

    @RegisterExtension
    final WatchedConnection rabbit = new WatchedConnection();

    private final Names names = Names.fresh();
    private final String queue = names.queue();
    private final String exchange = names.exchange();
    private final List<Delivery> received = new CopyOnWriteArrayList<>();

    @Test
    void a_conflict_names_the_option_first() throws IOException {
        declareQueue(Map.of("x-dead-letter-exchange", "dlx"));
        rabbit.operator().exchangeDeclare(exchange, "direct", true);

        try (var broker = started(builder())) {
            assertThatThrownBy(() -> declare(broker, names.topology()))
                    .cause()
                    .isInstanceOf(TopologyConflictException.class)
                    .hasMessageContainingAll("existing-queues", "existingQueues", "existing-exchanges")
                    .hasMessageNotContaining("delete");
            assertThat(broker.conditions())
                    .hasSize(2)
                    .allMatch(condition -> condition.remedy().startsWith("To use it as it is"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct", "fanout", "headers"})
    void a_queue_of_tidings_is_bound_to_an_existing_exchange(String type) throws IOException {
        rabbit.operator().exchangeDeclare(exchange, type, false);

        try (var broker = started(builder().existingExchanges(exchange))) {
            declared(broker, names.topology());
            assertDelivers(broker);
        }
    }

    @Test
    void an_existing_queue_is_bound_to_an_exchange_of_tidings_and_keeps_its_arguments() throws IOException {
        declareQueue(Map.of("x-dead-letter-exchange", "dlx"));

        try (var broker = started(builder().existingQueues(queue))) {
            declared(broker, names.topology());
            assertDelivers(broker);
        }
        declareQueue(Map.of("x-dead-letter-exchange", "dlx"));
    }

    @Test
    void no_binding_is_added_between_two_existing_parts() throws IOException {
        var operator = rabbit.operator();
        declareQueue(Map.of());
        operator.exchangeDeclare(exchange, "headers");
        operator.queueBind(queue, exchange, "", Map.of("region", "north"));

        try (var log = new CapturedLog();
                var broker = started(builder().existingQueues(queue).existingExchanges(exchange))) {
            declared(broker, names.topology());
            broker.consume(queue, 10, received::add);
            for (var region : List.of("south", "north")) {
                var properties = new AMQP.BasicProperties.Builder().headers(Map.of("region", region));
                operator.basicPublish(exchange, names.key(), properties.build(), new byte[0]);
            }

            eventually().until(() -> !received.isEmpty());
            assertThat(received.getFirst().message().properties().text("region"))
                    .isEqualTo("north");
            assertThat(log.text()).contains("not binding existing queue " + queue, "using queue " + queue);
        }
    }

    @Test
    void a_missing_queue_is_left_to_its_owner_and_used_as_soon_as_it_exists() throws IOException {
        try (var broker = started(builder().existingQueues(queue))) {
            assertThatThrownBy(() -> declare(broker, names.topology()))
                    .cause()
                    .isInstanceOf(BrokerRefusalException.class)
                    .hasMessageContaining("Start the application that declares it");

            declareQueue(Map.of("x-max-priority", 3));

            eventually().until(() -> broker.conditions().isEmpty());
            assertDelivers(broker);
        }
    }

    @Test
    void a_missing_exchange_refuses_messages_until_its_owner_declares_it() throws IOException {
        try (var broker = started(builder().existingExchanges(exchange))) {
            assertThatThrownBy(() -> declare(broker, names.topology())).hasMessageContaining("existing-exchanges");
            assertThat(publish(broker)).isInstanceOfAny(PublishOutcome.Refused.class, PublishOutcome.Unknown.class);

            rabbit.operator().exchangeDeclare(exchange, "direct");

            eventually().until(() -> broker.conditions().isEmpty());
            assertDelivers(broker);
        }
    }

    @Test
    void a_pattern_is_refused_on_a_direct_exchange_only() throws IOException {
        var topic = exchange + ".topic";
        rabbit.operator().exchangeDeclare(exchange, "direct");
        rabbit.operator().exchangeDeclare(topic, "topic", false);

        try (var broker = started(builder().existingExchanges(exchange, topic))) {
            declared(broker, Topology.empty().bind(topic, "user.*", queue));
            assertThatThrownBy(() -> declare(broker, Topology.empty().bind(exchange, "user.*", queue)))
                    .cause()
                    .isInstanceOf(TopologyConflictException.class)
                    .hasMessageContaining("a direct exchange does not match patterns");
        }
    }

    static Stream<Map<String, Object>> arguments() {
        return Stream.of(
                Map.of(),
                Map.of("x-dead-letter-exchange", "", "x-dead-letter-routing-key", "it's 1", "x-message-ttl", 60_000),
                Map.of("x-queue-type", "quorum", "x-delivery-limit", 3, "x-max-length", 100L));
    }

    @ParameterizedTest
    @MethodSource("arguments")
    void an_ordered_queue_of_any_kind_is_read_with_the_turn(Map<String, Object> arguments) throws IOException {
        declareQueue(arguments);

        try (var broker = started(builder().existingQueues(queue))) {
            declared(broker, names.topology().orderedQueue(queue));
            assertThat(broker.admin().turns().areNeeded(queue)).isTrue();

            broker.admin().turns().set(queue, true);
            assertDelivers(broker);
        }
    }

    @Test
    void an_ordered_queue_is_not_read_without_the_turn_or_beside_another_consumer() throws IOException {
        var other = Names.fresh();
        var third = Names.fresh();
        declareQueue(Map.of(SINGLE, false));

        try (var broker = builder().existingQueues(queue).build()) {
            broker.declare(other.topology().and(third.topology()).orderedQueue(queue));
            var withoutTurn = broker.consume(queue, 10, received::add);
            broker.consume(other.queue(), 10, received::add); // begins after the first one
            for (var each : List.of(other, third))
                rabbit.operator().queueDeclare(each.queue(), true, false, false, TopologyPart.QUEUE_ARGUMENTS);
            broker.start();
            eventually().until(() -> rabbit.operator().consumerCount(other.queue()) == 1);
            assertThat(rabbit.operator().consumerCount(queue)).isZero();

            withoutTurn.giveBack();
            var former = rabbit.operator().basicConsume(queue, false, (tag, message) -> {}, tag -> {});
            broker.admin().turns().set(queue, true);
            broker.consume(queue, 10, received::add);
            broker.consume(third.queue(), 10, received::add);
            eventually().until(() -> rabbit.operator().consumerCount(third.queue()) == 1);
            assertThat(rabbit.operator().consumerCount(queue)).isOne();

            rabbit.operator().basicCancel(former);
            eventually().until(() -> rabbit.operator().consumerCount(queue) == 1);
        }
    }

    @Test
    void an_empty_or_overlong_name_is_refused() {
        assertThatThrownBy(() -> builder().existingQueues("")).isInstanceOf(ConfigurationException.class);
        assertThatThrownBy(() -> builder().existingExchanges("é".repeat(128)))
                .isInstanceOf(ConfigurationException.class);
    }

    private void declareQueue(Map<String, Object> arguments) throws IOException {
        rabbit.operator().queueDeclare(queue, true, false, false, arguments);
    }

    private void assertDelivers(Broker broker) {
        broker.consume(queue, 10, received::add);
        eventually().until(() -> publish(broker) instanceof PublishOutcome.Confirmed);
        eventually().until(() -> !received.isEmpty());
    }

    private PublishOutcome publish(Broker broker) {
        return broker.publish(names.message("hello"), null, true)
                .toCompletableFuture()
                .join();
    }

    private static void declare(Broker broker, Topology topology) {
        broker.declare(topology).toCompletableFuture().join();
    }

    private static RabbitBroker.Builder builder() {
        return PatientClient.builder(RabbitNode.shared().uri());
    }

    private static Broker started(RabbitBroker.Builder builder) {
        var broker = builder.build();
        broker.start();
        return broker;
    }
}
