package dev.tidings.e2e.moving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.acme.Gift;
import com.acme.Order;
import dev.tidings.EventClass;
import dev.tidings.Tidings;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The type of the keys belongs to a topic, whichever class or service declares it. */
@Tag("faults")
class KeyTypesTest {
    private static final int ACCOUNTS = 20;

    @RegisterExtension
    final SharedTopic topic = new SharedTopic(6);

    private final EventClass<Gift> gifts =
            EventClass.of(Gift.class, "order.gift-added").exchange(topic.name()).subject(Gift::customerId);

    private EventClass<Order> orders(String keyType) {
        return topic.orders().subject(Order::customerId).header("kafka-key-type", keyType);
    }

    @Test
    void other_types_and_other_services_use_the_declared_keys() {
        var sales = topic.start(
                "sales", application -> application.event(orders("long")).event(gifts));
        var marketing = topic.start("marketing", application -> application.event(gifts));

        for (long id = 0; id < ACCOUNTS; id++) {
            var gift = new Gift(id, "ada@example.org");
            marketing.inTransaction(tx -> tx.publish(gift));
            sales.inTransaction(tx -> tx.publish(gift));
            sales.inTransaction(tx -> tx.publish(new Order(gift.customerId(), BigDecimal.ONE)));
        }

        var records = topic.records(3 * ACCOUNTS, new StringDeserializer(), new StringDeserializer());
        assertThat(records.stream()
                        .map(each -> List.of(each.key(), each.partition()))
                        .distinct()
                        .count())
                .isEqualTo(ACCOUNTS);
        assertThat(records).allMatch(each -> each.serializedKeySize() == Long.BYTES);
    }

    @Test
    @Tag("release-large")
    void a_service_that_contradicts_another_is_refused_until_one_is_corrected() {
        topic.start("sales", application -> application.event(orders("int")));

        assertThatThrownBy(() -> topic.start("marketing", application -> application.event(orders("long"))))
                .hasMessageContaining("sales has declared kafka-key-type=int");
        topic.start("sales", application -> application.event(orders("long")));
        assertThat(topic.start("marketing", application -> application.event(orders("long")))
                        .troubles())
                .isEmpty();
    }

    @Test
    void a_backlog_stays_in_order_when_the_keys_become_numbers() {
        var subscription = topic.subscription().ordered().on(Order.class, topic.handler());
        topic.read(subscription).close();
        var before = topic.start(
                "sales", application -> application.event(topic.orders().subject(Order::customerId)));
        for (int total = 0; total < 20; total++) publishToAll(before, total);
        topic.records(20 * ACCOUNTS, new StringDeserializer(), new StringDeserializer());
        publishToAll(topic.start("sales", application -> application.event(orders("long"))), 20);
        topic.records(21 * ACCOUNTS, new StringDeserializer(), new StringDeserializer());

        topic.read(subscription);

        var counts = new HashMap<Long, Integer>();
        for (int i = 0; i < 21 * ACCOUNTS; i++) {
            var order = (Order) topic.next().data();
            assertThat(order.total().intValue()).isEqualTo(counts.merge(order.customerId(), 1, Integer::sum) - 1);
        }
    }

    private static void publishToAll(Tidings tidings, int total) {
        for (long id = 0; id < ACCOUNTS; id++) {
            var order = new Order(id, BigDecimal.valueOf(total));
            tidings.inTransaction(tx -> tx.publish(order));
        }
    }

    @Test
    void two_classes_with_different_key_types_on_one_topic_are_refused() {
        assertThatThrownBy(() -> topic.start(
                        application -> application.event(orders("long")).event(gifts.header("kafka-key-type", "int"))))
                .hasMessageContainingAll(topic.name(), "com.acme.Order", "com.acme.Gift");
    }
}
