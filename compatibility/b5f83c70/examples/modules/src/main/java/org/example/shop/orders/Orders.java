package org.example.shop.orders;

import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.spring.Subscribe;
import java.time.Duration;
import org.example.shop.billing.Billing.Charge;
import org.example.shop.stock.Stock.Release;
import org.example.shop.stock.Stock.Reserve;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Takes orders. A saga reserves the goods and then charges them, or releases them again. */
@Service
public class Orders {

    private static final Duration PATIENCE = Duration.ofHours(1);

    @EventType("order.placed")
    record Placed(@Subject String id, long cents) {}

    @EventType("order.ended")
    record Ended(@Subject String id, String status) {}

    record Checkout(String id, long cents) {}

    private final JdbcClient jdbc;
    private final Publisher publisher;

    Orders(JdbcClient jdbc, Publisher publisher) {
        this.jdbc = jdbc;
        this.publisher = publisher;
    }

    @Transactional
    public void place(String id, long cents) {
        jdbc.sql("insert into purchase values (?, 'open')").param(id).update();
        publisher.publish(new Placed(id, cents));
    }

    @Bean
    static Saga<Checkout> checkout() {
        return Saga.named("checkout", 1, Checkout.class)
                .startedBy(Placed.class, Placed::id, placed -> new Checkout(placed.id(), placed.cents()))
                .step(
                        "stock",
                        Reserve.class,
                        order -> new Reserve(order.id()),
                        step -> step.timeout(PATIENCE).compensation(Release.class, order -> new Release(order.id())))
                .step(
                        "billing",
                        Charge.class,
                        order -> new Charge(order.id(), order.cents()),
                        step -> step.timeout(PATIENCE)
                                .irreversible()
                                .onReply((order, reply) ->
                                        reply.accepted() ? Outcome.proceed(order) : Outcome.fail(order, "declined")))
                .completedBy(Ended.class, order -> new Ended(order.id(), "confirmed"))
                .compensatedBy(Ended.class, (order, reason) -> new Ended(order.id(), reason));
    }

    @Subscribe(queue = "orders.ends")
    void on(Ended ended) {
        jdbc.sql("update purchase set status = ? where id = ?")
                .params(ended.status(), ended.id())
                .update();
    }
}
