package dev.tidings.shop.order;

import dev.tidings.Transaction;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.StreamId;
import java.util.UUID;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/** The orders in the event store, one stream for each. */
@Repository
class Orders {

    /** Limit for reading a stream. The rules allow only three events. */
    private static final int MOST_EVENTS = 100;

    private final EventStore events;
    private final Transaction current;

    /** @param current the transaction of the calling thread */
    Orders(EventStore events, Transaction current) {
        this.events = events;
        this.current = current;
    }

    @Transactional
    void handle(UUID id, OrderCommand command) {
        handle(current, id, command);
    }

    /** Stores the events that the command causes, and publishes them in the same transaction. */
    void handle(Transaction tx, UUID id, OrderCommand command) {
        for (var event : events.handle(tx, OrderRules.DECIDER, stream(id), command)) tx.publish((Record) event);
    }

    @Transactional
    void publish(OrderReviewed decision) {
        current.publish(decision);
    }

    /** Returns the committed history; it has no events if the order does not exist. */
    OrderHistory history(UUID id) {
        return OrderHistory.of(events.read(stream(id), 0, MOST_EVENTS));
    }

    private static StreamId stream(UUID id) {
        return StreamId.of("order", id);
    }
}
