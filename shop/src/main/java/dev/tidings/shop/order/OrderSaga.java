package dev.tidings.shop.order;

import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;

import dev.tidings.Backoff;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.shop.order.OrderCommand.Confirm;
import dev.tidings.shop.order.OrderCommand.Reject;
import java.time.Duration;

/**
 * The saga of an order: reserve the goods, wait for the review of a large order, charge the customer, confirm the
 * reservation. If a step fails, Tidings runs the compensations of the steps before it.
 */
final class OrderSaga {

    /** Name of the saga. The key of an instance is the order's id. */
    static final String NAME = "order";

    /** Name of the step that waits for a person. */
    static final String REVIEW = "review";

    /** The lowest total that needs a review, in cents. */
    static final long LARGE = 1_000_000;

    private OrderSaga() {}

    /** Returns version 2, with which new orders begin. */
    static Saga<OrderState> withReview(OrderProperties properties, Orders orders) {
        var reviewed = reserveGoods(2, properties.patience(), orders)
                .when(
                        s -> s.total() >= LARGE,
                        large -> large.waitFor(
                                REVIEW,
                                OrderState::orderId,
                                wait -> wait.on(OrderReviewed.class, OrderReviewed::orderId, OrderSaga::decided)
                                        .timeout(
                                                properties.reviewTime(),
                                                s -> refused(s, "nobody reviewed it in time"))));
        return chargeAndConfirm(reviewed, properties.patience(), orders);
    }

    /** Returns version 1, which ends the orders that earlier releases have begun. */
    static Saga<OrderState> withoutReview(Duration patience, Orders orders) {
        return chargeAndConfirm(reserveGoods(1, patience, orders), patience, orders);
    }

    private static Saga<OrderState> reserveGoods(int version, Duration patience, Orders orders) {
        return Saga.named(NAME, version, OrderState.class)
                .startedBy(OrderPlaced.class, OrderPlaced::orderId, OrderState::of)
                // Compensated last: the order is rejected after all other steps are undone.
                .local("accept", (s, tx) -> s, (s, tx) -> {
                    orders.handle(tx, s.orderId(), new Reject(s.refusal()));
                    return s;
                })
                .step(
                        "inventory",
                        ReserveInventory.class,
                        s -> new ReserveInventory(s.orderId(), s.lines()),
                        step -> step.timeout(patience)
                                .retry(threeTimes(patience))
                                .onReply((s, reply) -> switch (reply) {
                                    case ReserveInventory.Reserved(var total) -> proceed(s.costing(total));
                                    case ReserveInventory.Refused(var reason) -> refused(s, reason);
                                })
                                .compensation(ReleaseInventory.class, s -> new ReleaseInventory(s.orderId())));
    }

    private static Saga<OrderState> chargeAndConfirm(Saga<OrderState> saga, Duration patience, Orders orders) {
        return saga.step(
                        "payment",
                        ProcessPayment.class,
                        s -> new ProcessPayment(s.orderId(), s.total(), s.paymentMethod()),
                        step -> step.timeout(patience)
                                .retry(threeTimes(patience))
                                .onReply((s, reply) -> switch (reply) {
                                    case ProcessPayment.Charged() -> proceed(s);
                                    case ProcessPayment.Declined(var reason) ->
                                        refused(s, "the payment was declined: " + reason);
                                })
                                .harmlessRefusals()
                                .compensation(
                                        RefundPayment.class,
                                        s -> new RefundPayment(s.orderId()),
                                        undo -> undo.timeout(patience)
                                                .retry(Backoff.exponential(Duration.ofSeconds(5))
                                                        .attempts(20))
                                                .onReply((s, reply) -> switch (reply) {
                                                    case RefundPayment.Refunded() -> proceed(s);
                                                    case RefundPayment.RefundRefused(var reason) -> fail(s, reason);
                                                })))
                .step(
                        "confirm",
                        ConfirmReservation.class,
                        s -> new ConfirmReservation(s.orderId()),
                        step -> step.timeout(patience)
                                .retry(threeTimes(patience))
                                .onReply((s, reply) -> switch (reply) {
                                    case ConfirmReservation.Confirmed() -> proceed(s);
                                    case ConfirmReservation.Lapsed() -> refused(s, "it took too long");
                                })
                                .compensation(ReleaseInventory.class, s -> new ReleaseInventory(s.orderId())))
                .local("complete", (s, tx) -> {
                    orders.handle(tx, s.orderId(), new Confirm(s.total()));
                    return s;
                });
    }

    private static Backoff threeTimes(Duration pause) {
        return Backoff.fixed(pause).attempts(3);
    }

    private static Outcome<OrderState> decided(OrderState order, OrderReviewed review) {
        return review.approved() ? proceed(order) : refused(order, "the reviewer declined it");
    }

    private static Outcome<OrderState> refused(OrderState order, String reason) {
        return fail(order.refused(reason), reason);
    }
}
