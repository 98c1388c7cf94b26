package org.example.outside;

import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import dev.tidings.spring.Subscribe;
import org.springframework.stereotype.Component;

/** Knows nothing of Kafka. */
@Component
class Orders {

    @EventType("payment.received")
    record PaymentReceived(@Subject String order) {}

    /** Leaves for Kafka. */
    @EventType("order.confirmed")
    record OrderConfirmed(@Subject String order) {}

    /** Stays in PostgreSQL. */
    @EventType("order.rated")
    record OrderRated(@Subject String order, int risk) {}

    private final Publisher publisher;

    Orders(Publisher publisher) {
        this.publisher = publisher;
    }

    @Subscribe(queue = "payments")
    void confirm(PaymentReceived payment) {
        publisher.publish(new OrderRated(payment.order(), 0));
        publisher.publish(new OrderConfirmed(payment.order()));
    }
}
