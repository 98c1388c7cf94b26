package dev.tidings.e2e.moving;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.acme.Order;
import dev.tidings.Place;
import dev.tidings.PublishOptions;
import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Other programs write one class to three topics, which one group reads. */
class SeveralTopicsTest {

    @RegisterExtension
    final SharedTopic orders = new SharedTopic(1);

    private final SharedTopic payments = new SharedTopic(1);
    private final SharedTopic stock = new SharedTopic(1);
    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final AtomicBoolean hasFailed = new AtomicBoolean();

    @ParameterizedTest
    @ValueSource(strings = {"header:__TypeId__", "routing-key"})
    void equal_keys_and_ids_take_effect_once_for_each_topic(String typeFrom) throws Exception {
        var subscription = orders.subscription()
                .ordered()
                .typeFrom(Place.parse(typeFrom))
                .idFrom(Place.field("customerId"))
                .subjectFrom(Place.header("kafka-key"))
                .on(
                        Order.class,
                        (message, tx) -> handled.add("placed " + message.data().customerId()))
                .on(payments.name(), Order.class, (message, tx) -> {
                    if (!hasFailed.getAndSet(true)) throw new IllegalStateException("not yet");
                    handled.add("paid " + message.data().customerId());
                })
                .onPattern(stock.name(), "#", (message, tx) -> handled.add("ignored"));
        var declared = orders.orders().otherExchanges(List.of(payments.name(), stock.name()));
        var tidings = orders.start(each -> each.event(declared).subscribe(subscription));

        for (var topic : List.of(orders, orders, payments, payments, stock)) {
            var record = topic.record("7", "{\"customerId\":7,\"total\":1}");
            record.headers().add("__TypeId__", Order.class.getName().getBytes(UTF_8));
            topic.send(record);
        }
        for (var topic : List.of(orders, payments))
            tidings.publisher()
                    .publish(
                            new Order(8, BigDecimal.ONE),
                            PublishOptions.none().exchange(topic.name()).subject("7"));
        tidings.deadLetters()
                .replay(SharedTopic.deadLetters(tidings, 1).getFirst().id());

        await().untilAsserted(() ->
                assertThat(handled).containsExactlyInAnyOrder("placed 7", "placed 8", "paid 7", "paid 8", "ignored"));
        assertThat(handled).containsSubsequence("placed 7", "placed 8").containsSubsequence("paid 7", "paid 8");
    }
}
