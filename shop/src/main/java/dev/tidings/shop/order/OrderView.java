package dev.tidings.shop.order;

import dev.tidings.saga.Sagas.SagaView;
import dev.tidings.saga.Sagas.StepView;
import dev.tidings.saga.StepPhase;
import dev.tidings.shop.order.Order.State;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An order and its progress.
 *
 * @param reason why the order is not confirmed; null if it is confirmed or still open
 */
record OrderView(
        UUID id,
        UUID customerId,
        List<Line> lines,
        @Schema(example = "card") String paymentMethod,
        Instant placedAt,
        State state,

        @Nullable @Schema(example = "only 1 of tea-darjeeling left")
        String reason,

        List<Step> steps) {

    /** A step of the order's saga. */
    record Step(
            @Schema(example = "payment") String name,
            @Schema(example = "waiting") String state,
            int attempts) {
        static Step of(StepView step) {
            return new Step(step.name(), step.phase().name().toLowerCase(Locale.ROOT), step.attempt());
        }
    }

    /**
     * Combines the order's events with its saga.
     *
     * @param saga null if it has not started
     */
    static OrderView of(OrderHistory history, @Nullable SagaView saga) {
        var order = history.order().orElseThrow();
        var placed = order.placed();
        return new OrderView(
                placed.orderId(),
                placed.customerId(),
                placed.lines(),
                placed.paymentMethod(),
                history.events().getFirst().time(),
                stateOf(order, saga),
                saga == null || order.hasEnded() ? order.reason() : saga.reason(),
                saga == null ? List.of() : stepsOf(saga));
    }

    /** Only a large order shows the review. */
    private static List<Step> stepsOf(SagaView saga) {
        return saga.steps().stream()
                .filter(step -> !(step.name().equals(OrderSaga.REVIEW) && step.phase() == StepPhase.SKIPPED))
                .map(Step::of)
                .toList();
    }

    private static State stateOf(Order order, @Nullable SagaView saga) {
        if (saga == null || order.hasEnded()) return order.state();
        return switch (saga.status()) {
            case COMPENSATING -> State.UNDOING;
            case STUCK -> State.STUCK;
            case RUNNING, COMPLETED, COMPENSATED, CANCELLED -> order.state();
        };
    }
}
