package dev.tidings.shop.order;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.Tidings;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.Sagas.SagaView;
import dev.tidings.saga.StepPhase;
import dev.tidings.shop.order.Order.State;
import dev.tidings.shop.order.OrderCommand.Cancel;
import dev.tidings.shop.order.OrderCommand.Place;
import dev.tidings.shop.service.ProblemException;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/** Places, shows, reviews and cancels orders. */
@Service
class OrderDesk {

    private static final Logger log = LoggerFactory.getLogger(OrderDesk.class);
    private static final Set<State> CANCELLABLE = Set.of(State.PENDING, State.CANCELLING);

    private final Orders orders;
    private final FormerOrders formerOrders;
    private final Tidings tidings;

    OrderDesk(Orders orders, FormerOrders formerOrders, Tidings tidings) {
        this.orders = orders;
        this.formerOrders = formerOrders;
        this.tidings = tidings;
    }

    /**
     * Places an order. The order's id is derived from the key, so a repeated request finds the existing order.
     *
     * @param key idempotency key of the request, or null
     * @return the order's id
     * @throws ProblemException if another order has the key
     */
    UUID place(OrderRequest request, @Nullable String key) {
        var id = key == null
                ? UUID.randomUUID()
                : formerOrders.idOf(key).orElse(UUID.nameUUIDFromBytes(key.getBytes(UTF_8)));
        orders.handle(id, new Place(id, request));
        log.info("order accepted: {}", id);
        return id;
    }

    OrderView view(UUID id) {
        var saga = sagaOf(id); // first, so that the history contains the end if the saga has ended
        return OrderView.of(history(id), saga);
    }

    /** @throws ProblemException if there is no such order */
    OrderHistory history(UUID id) {
        var history = orders.history(id);
        if (history.events().isEmpty()) throw ProblemException.notFound("There is no order " + id + ".");
        return history;
    }

    /** @throws ProblemException if the order has ended, or its saga has not started */
    void cancel(UUID id) {
        var saga = sagaOf(id);
        var state = OrderView.of(history(id), saga).state();
        if (saga == null)
            throw ProblemException.conflict(
                    "order-not-begun", "This order has not started yet. Try again in a moment.");
        if (CANCELLABLE.contains(state)) {
            orders.handle(id, new Cancel());
            if (tidings.sagas().request(saga.id(), SagaRequest.CANCEL, "by the customer")) return;
        }
        throw ProblemException.conflict("order-not-pending", "This order is " + view(id).state() + ".");
    }

    /**
     * Publishes a decision. If several come at once, the saga takes the first.
     *
     * @throws ProblemException if the order does not wait for a review
     */
    void review(UUID id, boolean approved) {
        var saga = sagaOf(id);
        var state = OrderView.of(history(id), saga).state();
        if (saga == null || state != State.PENDING || !awaitsReview(saga))
            throw ProblemException.conflict(
                    "order-not-in-review", "This order is " + state + ", and does not wait for a review.");
        orders.publish(new OrderReviewed(id, approved));
    }

    private static boolean awaitsReview(SagaView saga) {
        return saga.steps().stream()
                .anyMatch(step -> step.name().equals(OrderSaga.REVIEW) && step.phase() == StepPhase.RUNNING);
    }

    private @Nullable SagaView sagaOf(UUID id) {
        return tidings.sagas().find(OrderSaga.NAME, id.toString());
    }
}
