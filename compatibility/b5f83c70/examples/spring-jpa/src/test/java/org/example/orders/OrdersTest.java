package org.example.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

@SpringBootTest
@AutoConfigureTidings
@Import(TestDatabase.class)
class OrdersTest {

    @Autowired
    Orders orders;

    @Autowired
    TestMessages messages;

    @BeforeAll
    static void allowForSlowMachines() {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
    }

    @Test
    void a_new_order_is_announced() {
        var id = orders.place("tea", 500);

        assertThat(messages.published()).containsExactly(new OrderPlaced(id, "tea", 500));
    }

    @Test
    void an_order_that_the_database_refuses_is_not_announced() {
        assertThatThrownBy(() -> orders.place("tea", -1)).hasStackTraceContaining("check constraint");

        assertThat(messages.published()).isEmpty();
    }

    @Test
    void a_payment_that_arrives_twice_counts_once() {
        var id = orders.place("tea", 500);

        var firstHalf = messages.deliver(new PaymentReceived(id, 250));
        messages.deliverAgain(firstHalf);
        assertThat(messages.published(OrderPaid.class)).isEmpty();

        messages.deliver(new PaymentReceived(id, 250));
        assertThat(messages.published(OrderPaid.class)).containsExactly(new OrderPaid(id));
    }
}
