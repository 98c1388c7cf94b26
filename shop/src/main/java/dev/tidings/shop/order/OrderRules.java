package dev.tidings.shop.order;

import dev.tidings.eventstore.Decider;
import dev.tidings.shop.order.Order.State;
import dev.tidings.shop.order.OrderCommand.Cancel;
import dev.tidings.shop.order.OrderCommand.Confirm;
import dev.tidings.shop.order.OrderCommand.Place;
import dev.tidings.shop.order.OrderCommand.Reject;
import dev.tidings.shop.service.ProblemException;
import java.util.List;
import java.util.Optional;

/**
 * The rules of an order, as pure functions: {@code decide} turns a command into events, {@code evolve} turns an event
 * into the next state. The state is empty before the order is placed.
 */
final class OrderRules {

    static final Decider<OrderCommand, Optional<Order>, OrderEvent> DECIDER =
            new Decider<>(Optional.empty(), OrderRules::decide, OrderRules::evolve);

    private OrderRules() {}

    private static List<OrderEvent> decide(OrderCommand command, Optional<Order> order) {
        if (order.isPresent()) return decide(command, order.get());
        if (!(command instanceof Place(var id, var request)))
            throw ProblemException.notFound("There is no such order.");
        return List.of(new OrderPlaced(id, request.customerId(), request.lines(), request.paymentMethod()));
    }

    private static List<OrderEvent> decide(OrderCommand command, Order order) {
        if (order.hasEnded() && !(command instanceof Place))
            throw ProblemException.conflict("order-not-pending", "This order is " + order.state() + ".");
        var id = order.placed().orderId();
        var customer = order.placed().customerId();
        boolean isUnwanted = order.state() == State.CANCELLING;
        return switch (command) {
            case Place again when order.isFor(again.request()) -> List.of();
            case Place other ->
                throw ProblemException.unprocessable(
                        "idempotency-key-reused", "This Idempotency-Key belongs to another order.");
            case Cancel() -> isUnwanted ? List.of() : List.of(new OrderCancellationRequested(id, customer));
            case Confirm(var total) -> List.of(new OrderConfirmed(id, customer, total));
            case Reject(var refusal) when refusal != null -> List.of(new OrderRejected(id, customer, refusal));
            case Reject none ->
                List.of(new OrderRejected(
                        id, customer, isUnwanted ? "cancelled by the customer" : "the shop could not complete it"));
        };
    }

    private static Optional<Order> evolve(Optional<Order> order, OrderEvent event) {
        return switch (event) {
            case OrderPlaced placed -> Optional.of(new Order(placed, State.PENDING, null));
            case OrderCancellationRequested requested -> order.map(before -> before.in(State.CANCELLING, null));
            case OrderConfirmed confirmed -> order.map(before -> before.in(State.CONFIRMED, null));
            case OrderRejected(var id, var customer, var reason) ->
                order.map(before ->
                        before.in(before.state() == State.CANCELLING ? State.CANCELLED : State.REJECTED, reason));
        };
    }
}
