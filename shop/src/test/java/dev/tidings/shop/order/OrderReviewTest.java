package dev.tidings.shop.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import dev.tidings.shop.demo.ServiceDatabase;
import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.ContextConfiguration;

/** order-service alone, so that the test decides when time passes. */
@SpringBootTest(webEnvironment = RANDOM_PORT, properties = "spring.config.name=shop,order-service")
@ContextConfiguration(initializers = ServiceDatabase.class)
@AutoConfigureTidings
@Tag("faults")
class OrderReviewTest {

    @Autowired
    TestMessages messages;

    @Autowired
    OrderDesk desk;

    @Test
    void an_order_without_a_decision_in_time_is_undone() {
        var order = largeOrder();

        messages.makeDue();
        messages.deliver(new OrderReviewed(order, true));
        messages.reply(new ReleaseInventory(order), new ReleaseInventory.Released());

        assertThat(messages.published(ProcessPayment.class)).isEmpty();
        assertThat(messages.published(OrderRejected.class))
                .extracting(OrderRejected::reason)
                .containsExactly("nobody reviewed it in time");
    }

    @Test
    void the_first_decision_counts() {
        var order = largeOrder();
        assertThat(messages.published(ProcessPayment.class)).isEmpty();

        messages.deliver(new OrderReviewed(order, true));
        messages.deliver(new OrderReviewed(order, false));

        assertThat(messages.published()).endsWith(new ProcessPayment(order, OrderSaga.LARGE, "card"));
    }

    private UUID largeOrder() {
        var lines = List.of(new Line("samovar", 1));
        var order = desk.place(new OrderRequest(UUID.randomUUID(), lines, "card"), null);
        messages.reply(new ReserveInventory(order, lines), new ReserveInventory.Reserved(OrderSaga.LARGE));
        return order;
    }
}
