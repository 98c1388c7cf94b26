package dev.tidings.e2e.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventClass;
import dev.tidings.MessageHandler;
import dev.tidings.MessageProperties;
import dev.tidings.Place;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A queue has taken a class from one exchange, and a later version adds a handler for another. */
class AddedExchangeTest {

    public record Order(int number) {}

    @RegisterExtension
    final Bank bank = new Bank(Transport.POSTGRES);

    private final String orders = bank.name + ".orders";
    private final String payments = bank.name + ".payments";
    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final Subscription queue = bare("a");
    private final Subscription before = queue.on(Order.class, as("placed"));
    private final Subscription after = before.on(payments, Order.class, as("paid"));

    @Test
    void old_instances_and_a_rollback_leave_its_messages_to_the_new_handler() {
        try (var old = start(before, orders);
                var next = start(after, orders, payments)) {
            next.stopConsuming();
            next.publisher().publish(new Order(1), PublishOptions.none().exchange(payments));
            sendBare(orders, 2);
            awaitOutcome(1, "placed 2");
            old.stopConsuming();
        }
        try (var rolledBack = start(before, orders)) {
            sendBare(payments, 2);
            awaitOutcome(2, "placed 2");
            rolledBack.stopConsuming();
        }

        start(after, orders, payments);

        awaitOutcome(0, "placed 2", "paid 1", "paid 2");
    }

    @Test
    @Tag("faults")
    void a_version_without_the_type_keeps_equal_ids_of_both_exchanges() {
        start(after, orders, payments).close();
        var old = bank.start(bank.booking(queue, Bank.Paid.class));
        sendBare(orders, 1);
        sendBare(payments, 1);
        awaitOutcome(2);
        old.close();

        start(after, orders, payments);

        awaitOutcome(0, "placed 1", "paid 1");
    }

    @Test
    void bare_messages_keep_their_identity_if_the_default_exchange_changes() {
        var both = queue.on(orders, Order.class, as("placed")).on(payments, Order.class, as("paid"));
        var old = start(both, orders, payments);
        sendBare(orders, 1);
        awaitOutcome(0, "placed 1");
        old.close();

        var swapped = start(both, payments, orders);
        sendBare(orders, 1);
        sendBare(payments, 1);
        sendBare(orders, 2);
        awaitOutcome(0, "placed 1", "paid 1", "placed 2");
        swapped.close();

        start(queue.on(Order.class, as("paid")), payments);
        sendBare(payments, 2);
        sendBare(orders, 3);
        awaitOutcome(1, "placed 1", "paid 1", "placed 2", "paid 2");
    }

    @Test
    @Tag("faults")
    void a_renamed_exchange_keeps_its_handler_and_its_ids() {
        var old = start(after, orders, payments);
        sendBare(orders, 1);
        awaitOutcome(0, "placed 1");
        start(after, orders + ".v2", payments).close();
        sendBare(orders + ".v2", 1);
        sendBare(orders + ".v2", 2);
        awaitOutcome(0, "placed 1", "placed 2");
        old.close();
        sendBare(orders, 2);
        sendBare(orders, 3);

        start(after, orders + ".v2", payments);

        awaitOutcome(0, "placed 1", "placed 2", "placed 3");
    }

    @Test
    @Tag("release-large")
    void an_assumed_source_needs_a_queue_for_each_exchange() {
        var source = URI.create("urn:test:till");
        start(before.assumeSource(source), orders).close();
        assertThatThrownBy(() -> start(after.assumeSource(source), orders, payments))
                .hasMessageContaining("a queue of its own");

        start(before.assumeSource(source), orders, payments);
        start(bare("b").assumeSource(source).on(payments, Order.class, as("paid")), orders, payments);
        sendBare(orders, 1);
        sendBare(payments, 1);

        awaitOutcome(0, "placed 1", "paid 1");
    }

    @Test
    @Tag("faults")
    void a_message_of_a_renamed_exchange_waits_while_the_notes_are_unreadable() {
        start(before, orders).close();
        start(before, orders + ".v2");
        bank.execute("alter table {schema}.service_broker_note rename to notes;"
                + " create view {schema}.service_broker_note as select 1 / 0 as key, '' as value");
        sendBare(orders + ".v2", 1);
        sendBare(orders, 1);
        sendBare(orders, 2);
        awaitOutcome(2, "placed 1");

        bank.execute(
                "drop view {schema}.service_broker_note; alter table {schema}.notes rename to service_broker_note");

        awaitOutcome(0, "placed 1", "placed 2");
    }

    private Subscription bare(String suffix) {
        return bank.on(suffix).typeFrom(Place.field("kind")).idFrom(Place.field("number"));
    }

    private Tidings start(Subscription subscription, String exchange, String... others) {
        var order =
                EventClass.of(Order.class, "order.changed").exchange(exchange).otherExchanges(List.of(others));
        return bank.start(bank.builder().event(order), subscription);
    }

    private MessageHandler<Order> as(String verb) {
        return (message, tx) -> handled.add(verb + " " + message.data().number());
    }

    private void sendBare(String exchange, int number) {
        var body = "{\"kind\":\"order.changed\",\"number\":" + number + "}";
        var message = new OutgoingMessage(exchange, "order.changed", MessageProperties.none(), body.getBytes(UTF_8));
        try (var broker = Transport.POSTGRES.connect(bank.pool, bank.name)) {
            broker.start();
            broker.declare(Topology.empty().exchange(exchange))
                    .toCompletableFuture()
                    .join();
            assertThat(broker.publish(message, null, true).toCompletableFuture().join())
                    .isInstanceOf(PublishOutcome.Confirmed.class);
        }
    }

    private void awaitOutcome(int waiting, String... effects) {
        await().untilAsserted(() -> {
            assertThat(handled).containsExactlyInAnyOrder(effects);
            assertThat(bank.count("unhandled where state = 'RETRY'")).isEqualTo(waiting);
        });
    }
}
