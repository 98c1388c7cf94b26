package org.example.orders;

import dev.tidings.Publisher;
import dev.tidings.spring.Subscribe;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Orders {

    private final OrderRepository repository;
    private final Publisher publisher;

    Orders(OrderRepository repository, Publisher publisher) {
        this.repository = repository;
        this.publisher = publisher;
    }

    /** The entity and the event commit together, or neither does. */
    @Transactional
    public UUID place(String product, long cents) {
        var placed = repository.save(new PurchaseOrder(product, cents)).placed();
        publisher.publish(placed);
        return placed.orderId();
    }

    /** Runs in a transaction. A payment that arrives twice is added once. */
    @Subscribe(queue = "orders.payments.queue")
    void on(PaymentReceived payment) {
        var order = repository.findById(payment.orderId()).orElseThrow();
        if (order.pay(payment.cents())) publisher.publish(new OrderPaid(payment.orderId()));
    }
}
