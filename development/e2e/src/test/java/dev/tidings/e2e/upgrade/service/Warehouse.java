package dev.tidings.e2e.upgrade.service;

import dev.tidings.Backoff;
import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.e2e.upgrade.service.Messages.Check;
import dev.tidings.e2e.upgrade.service.Messages.Checked;
import dev.tidings.e2e.upgrade.service.Messages.Done;
import dev.tidings.e2e.upgrade.service.Messages.Placed;
import dev.tidings.e2e.upgrade.service.Messages.PutBack;
import dev.tidings.e2e.upgrade.service.Messages.Reserve;
import java.sql.SQLException;
import java.time.Duration;

/** Handles each order in two queues, and answers the commands of its saga. */
final class Warehouse {

    private Warehouse() {}

    static Tidings.Builder addTo(Tidings.Builder tidings, Instance instance) {
        return tidings.subscribe(Subscription.of("warehouse.orders")
                        .on(Placed.class, (message, tx) -> handle(instance, message, tx)))
                .subscribe(Subscription.of("warehouse.ordered")
                        .on(Placed.class, (message, tx) -> handleInOrder(instance, message.data(), tx))
                        .ordered()
                        .retry(Backoff.fixed(Duration.ofSeconds(1)).attempts(1_000)))
                .subscribe(Subscription.of("warehouse.commands")
                        .answer(Reserve.class, (message, tx) -> {
                            instance.note(tx, "reserved", message.data().order());
                            return new Done();
                        })
                        .answer(PutBack.class, (message, tx) -> {
                            instance.note(tx, "released", message.data().order());
                            return new Done();
                        })
                        .answer(
                                Check.class,
                                (message, tx) ->
                                        new Checked(message.data().order().customer() != 2)));
    }

    private static void handle(Instance instance, Message<Placed> message, Transaction tx) throws SQLException {
        var order = message.data().order();
        boolean isIntact = order.key().equals(message.correlationId())
                && message.data().customer().equals(message.subject())
                && "north".equals(message.extensions().get("tenant"));
        instance.note(tx, isIntact ? "handled" : "wrong attributes", order);
    }

    /** Orders of customer 0 fail until their phase is over, so each phase inherits a retry and a blocked subject. */
    private static void handleInOrder(Instance instance, Placed placed, Transaction tx) throws SQLException {
        boolean fails = placed.order().customer() == 0;
        if (fails && placed.phase() == phase(tx)) throw new IllegalStateException("fails on purpose");
        instance.note(tx, fails ? "retried" : "ordered", placed.order());
    }

    private static int phase(Transaction tx) throws SQLException {
        try (var statement = tx.connection().createStatement();
                var row = statement.executeQuery("select phase from control")) {
            row.next();
            return row.getInt(1);
        }
    }
}
