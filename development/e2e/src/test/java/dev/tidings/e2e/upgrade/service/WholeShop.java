package dev.tidings.e2e.upgrade.service;

import dev.tidings.Subscription;
import dev.tidings.e2e.upgrade.service.Messages.Due;
import dev.tidings.e2e.upgrade.service.Messages.Placed;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.postgres.PostgresStore;
import java.time.Duration;
import java.util.List;

/** Sales and warehouse in one service, with scheduled messages, an event store and a projection. */
public final class WholeShop {

    private WholeShop() {}

    public static void main(String[] args) throws Exception {
        var instance = new Instance();
        var builder = instance.builder(
                        "shop", PostgresStore.of(instance.pool(), "shop").migrate())
                .subscribe(Subscription.of("sales.due")
                        .on(
                                Due.class,
                                (message, tx) ->
                                        instance.note(tx, "due", message.data().order())))
                .project(Projection.named("orders")
                        .on(
                                Placed.class,
                                (event, tx) -> instance.note(
                                        tx, "projected", event.data().order())));
        var tidings = Warehouse.addTo(Sales.addTo(builder, instance), instance).build();
        instance.start(tidings);
        instance.placeOrders(tidings, (connection, placed) -> {
            var tx = tidings.join(connection);
            tidings.events()
                    .append(tx, StreamId.of("orders", placed.customer()), ExpectedVersion.any(), List.of(placed));
            tx.schedule(Duration.ofSeconds(3), new Due(placed.order()));
        });
    }
}
