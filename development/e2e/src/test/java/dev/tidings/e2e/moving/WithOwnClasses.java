package dev.tidings.e2e.moving;

import com.acme.Customer;
import com.acme.Gift;
import com.acme.Order;
import dev.tidings.Publisher;
import dev.tidings.spring.Subscribe;
import java.math.BigDecimal;
import org.springframework.stereotype.Component;

/** The order service keeps its classes, while its neighbours write annotated records. */
final class WithOwnClasses {

    private WithOwnClasses() {}

    // snippet: orders-on-tidings
    @Component
    record Orders(Books books, Publisher publisher) {

        @Subscribe(queue = "orders.customers")
        void on(Customer customer) {
            books.note("customer", customer.id(), customer.email(), customer.since());
            publisher.publish(new Gift(customer.id(), customer.email()));
            publisher.publish(new Order(customer.id(), new BigDecimal("9.90")));
        }
    }
    // end
}
