package dev.tidings.shop.demo;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/** Counts waiting messages and dead letters, directly in broker and database. */
final class QueueDepths {

    /** The services' queues, each with the schema that stores its unhandled messages. */
    private static final List<Queue> QUEUES = List.of(
            new Queue("email.user.created.queue", "email_service_tidings"),
            new Queue("email.recipients.queue", "email_service_tidings"),
            new Queue("email.order.queue", "email_service_tidings"),
            new Queue("email.inventory.low.queue", "email_service_tidings"),
            new Queue("inventory.commands.queue", "inventory_service_tidings"),
            new Queue("inventory.reservation-ran-out.queue", "inventory_service_tidings"),
            new Queue("payment.commands.queue", "payment_service_tidings"),
            new Queue("saga.order", "order_service_tidings"),
            new Queue("saga.order.events", "order_service_tidings"),
            new Queue("saga.order.1.replies", "order_service_tidings"),
            new Queue("saga.order.2.replies", "order_service_tidings"));

    private final QueueClient client;
    private final DatabaseAccess database;

    private record Queue(String name, String schema) {}

    QueueDepths(QueueClient client, DatabaseAccess database) {
        this.client = client;
        this.database = database;
    }

    /** Counts messages in the queues, and stored messages that wait for another attempt. */
    int waiting() {
        return QUEUES.stream()
                .mapToInt(queue -> depth(queue.name()) + unhandled(queue, "in ('RETRY', 'BEHIND')"))
                .sum();
    }

    int deadLetters() {
        return QUEUES.stream()
                .mapToInt(queue -> depth(queue.name() + ".dlq") + unhandled(queue, "= 'DEAD'"))
                .sum();
    }

    private int unhandled(Queue queue, String state) {
        var sql = "select count(*) from %s.unhandled where queue = ? and state %s".formatted(queue.schema(), state);
        try (var asking = DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
                var statement = asking.prepareStatement(sql)) {
            statement.setString(1, queue.name());
            try (var row = statement.executeQuery()) {
                row.next();
                return row.getInt(1);
            }
        } catch (SQLException e) {
            throw new DemoException("Cannot count the stored messages of " + queue.name() + ": " + e, e);
        }
    }

    private int depth(String queue) {
        var depth = client.broker().depths(List.of(queue)).get(queue);
        if (depth == null) throw new DemoException("Cannot read the depth of queue " + queue + ": " + client.state());
        return Math.toIntExact(depth.waiting());
    }
}
