package dev.tidings.e2e.upgrade.service;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.upgrade.service.Messages.Check;
import dev.tidings.e2e.upgrade.service.Messages.Confirmed;
import dev.tidings.e2e.upgrade.service.Messages.Inspect;
import dev.tidings.e2e.upgrade.service.Messages.Order;
import dev.tidings.e2e.upgrade.service.Messages.Placed;
import dev.tidings.e2e.upgrade.service.Messages.PutBack;
import dev.tidings.e2e.upgrade.service.Messages.Rejected;
import dev.tidings.e2e.upgrade.service.Messages.Reserve;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import java.time.Duration;

/** Runs a saga for each order. Orders of customer 1 time out, and those of customer 2 are compensated. */
final class Sales {

    /** Longer than a test, so that the customer alone decides how a saga ends. */
    private static final Duration NEVER = Duration.ofHours(1);

    private Sales() {}

    static Tidings.Builder addTo(Tidings.Builder tidings, Instance instance) {
        return tidings.saga(saga())
                .subscribe(Subscription.of("sales.ended")
                        .on(
                                Confirmed.class,
                                (message, tx) -> instance.note(
                                        tx, "confirmed", message.data().order()))
                        .on(
                                Rejected.class,
                                (message, tx) -> instance.note(
                                        tx, "rejected", message.data().order())));
    }

    private static Saga<Order> saga() {
        return Saga.named("order", 1, Order.class)
                .startedBy(Placed.class, placed -> placed.order().key(), Placed::order)
                .when(
                        order -> order.customer() == 1,
                        then -> then.step(
                                "inspect",
                                Inspect.class,
                                Inspect::new,
                                step -> step.timeout(Duration.ofSeconds(1))
                                        .compensation(PutBack.class, PutBack::new, undo -> undo.timeout(NEVER))))
                .step(
                        "reserve",
                        Reserve.class,
                        Reserve::new,
                        step -> step.timeout(NEVER)
                                .compensation(PutBack.class, PutBack::new, undo -> undo.timeout(NEVER)))
                .step(
                        "check",
                        Check.class,
                        Check::new,
                        step -> step.timeout(NEVER)
                                .readOnly()
                                .onReply((order, reply) ->
                                        reply.intact() ? Outcome.proceed(order) : Outcome.fail(order, "damaged")))
                .completedBy(Confirmed.class, Confirmed::new)
                .compensatedBy(Rejected.class, (order, reason) -> new Rejected(order));
    }
}
