package dev.tidings.postgres;

import static java.util.Objects.requireNonNull;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.postgres.Orders.Charge;
import dev.tidings.postgres.Orders.Confirmed;
import dev.tidings.postgres.Orders.Placed;
import dev.tidings.postgres.Orders.Refund;
import dev.tidings.postgres.Orders.Rejected;
import dev.tidings.postgres.Orders.ReleaseGoods;
import dev.tidings.postgres.Orders.Released;
import dev.tidings.postgres.Orders.ReserveGoods;
import dev.tidings.saga.Saga;
import dev.tidings.saga.Sagas.SagaView;
import java.sql.SQLException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** A saga of orders with two participants, each in its own application, and their effects. */
final class OrderServices {

    private final ConcurrentLinkedQueue<Record> ends = new ConcurrentLinkedQueue<>();
    private final World world;

    OrderServices(World world) {
        this.world = world;
    }

    /** Returns the events about the ends of orders. */
    Queue<Record> ends() {
        return ends;
    }

    Tidings orders() {
        return orders(Orders.saga(1));
    }

    Tidings orders(Saga<?>... sagas) {
        return world.start(application -> Stream.of(sagas)
                .reduce(application, Tidings.Builder::saga, (one, other) -> one)
                .subscribe(Subscription.of("ends.queue")
                        .on(Confirmed.class, (message, tx) -> ends.add(message.data()))
                        .on(Rejected.class, (message, tx) -> ends.add(message.data()))));
    }

    Tidings goods() {
        return world.start(application -> application.subscribe(Subscription.of("goods.queue")
                .answer(ReserveGoods.class, (message, tx) -> {
                    if (message.data().quantity() > 10) return new ReserveGoods.OutOfStock(10);
                    world.effect(tx::connection, message.data().order(), "reserve");
                    return new ReserveGoods.Reserved();
                })
                .answer(ReleaseGoods.class, (message, tx) -> {
                    world.effect(tx::connection, message.data().order(), "release");
                    return new Released();
                })));
    }

    Tidings money() {
        return world.start(application -> application.subscribe(Subscription.of("money.queue")
                .answer(Charge.class, (message, tx) -> {
                    world.effect(tx::connection, message.data().order(), "charge");
                    return new Charge.Charged("charge of " + message.data().order());
                })
                .answer(Refund.class, (message, tx) -> {
                    world.effect(tx::connection, message.data().order(), "refund");
                    return new Refund.Refunded();
                })));
    }

    static void place(Tidings orders, String order, int quantity) {
        orders.inTransaction(tx -> tx.publish(new Placed(order, quantity, false)));
    }

    static SagaView saga(Tidings orders, String key) throws SQLException {
        return requireNonNull(orders.sagas().find("order", key));
    }

    List<String> effects(String order) {
        return world.texts("select instance from {schema}.effect where id = '" + order + "' order by at");
    }
}
