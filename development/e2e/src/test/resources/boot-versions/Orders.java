package org.example.orders;

import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import dev.tidings.spring.Subscribe;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.util.UUID;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Places orders over HTTP, and ships each of them. */
@SpringBootApplication
@RestController
public class Orders {

    @EventType("order.placed")
    public record OrderPlaced(@Subject UUID orderId, String item) {}

    @Entity(name = "placed_order")
    public static class PlacedOrder {
        @Id
        UUID id = UUID.randomUUID();

        String item;
    }

    @Entity(name = "shipment")
    public static class Shipment {
        @Id
        UUID id = UUID.randomUUID();

        String item;
        String correlation;
    }

    private final EntityManager entities;
    private final Publisher publisher;
    private final TransactionTemplate transactions;

    public Orders(EntityManager entities, Publisher publisher, TransactionTemplate transactions) {
        this.entities = entities;
        this.publisher = publisher;
        this.transactions = transactions;
    }

    @PostMapping("/orders/{item}")
    @Transactional
    public void place(@PathVariable String item) {
        var order = new PlacedOrder();
        order.item = item;
        entities.persist(order);
        publisher.publish(new OrderPlaced(order.id, item));
        if (item.equals("unicorn")) throw new IllegalStateException("out of stock");
    }

    /** Returns the name of the exception of a commit that the database refuses. */
    @PostMapping("/orders/failed-commit/{publishes}")
    public String failToCommit(@PathVariable boolean publishes) {
        try {
            transactions.executeWithoutResult(status -> {
                if (publishes) publisher.publish(new OrderPlaced(UUID.randomUUID(), "seat"));
                entities.createNativeQuery("insert into seat values (1), (1)").executeUpdate();
            });
            return "committed";
        } catch (RuntimeException e) {
            return e.getClass().getSimpleName();
        }
    }

    @Subscribe(queue = "shipping.queue", concurrency = 1)
    public void ship(Message<OrderPlaced> message) {
        var shipment = new Shipment();
        shipment.item = message.data().item();
        shipment.correlation = message.correlationId();
        entities.persist(shipment);
    }
}
