package dev.tidings.shop.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.shop.order.Order.State;
import dev.tidings.shop.order.OrderCommand.Cancel;
import dev.tidings.shop.order.OrderCommand.Confirm;
import dev.tidings.shop.order.OrderCommand.Place;
import dev.tidings.shop.order.OrderCommand.Reject;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OrderRulesTest {

    private static final UUID ORDER = UUID.randomUUID();
    private static final UUID CUSTOMER = UUID.randomUUID();

    private static final OrderPlaced PLACED = new OrderPlaced(ORDER, CUSTOMER, List.of(new Line("tea", 2)), "card");
    private static final OrderCancellationRequested UNWANTED = new OrderCancellationRequested(ORDER, CUSTOMER);
    private static final OrderConfirmed CONFIRMED = new OrderConfirmed(ORDER, CUSTOMER, 2580);

    /** The events before a command. */
    private record Given(List<OrderEvent> events) {

        static Given nothing() {
            return new Given(List.of());
        }

        static Given that(OrderEvent... events) {
            return new Given(List.of(events));
        }

        State state() {
            return OrderRules.DECIDER.after(events).orElseThrow().state();
        }

        List<OrderEvent> when(OrderCommand command) {
            return OrderRules.DECIDER.decide().apply(command, OrderRules.DECIDER.after(events));
        }
    }

    private static Place place(int quantity) {
        return new Place(ORDER, new OrderRequest(CUSTOMER, List.of(new Line("tea", quantity)), "card"));
    }

    @Test
    void a_repeated_request_places_one_order() {
        assertThat(Given.nothing().when(place(2))).containsExactly(PLACED);
        assertThat(Given.that(PLACED).when(place(2))).isEmpty();
        assertThat(Given.that(PLACED, CONFIRMED).when(place(2))).isEmpty();
    }

    @Test
    void another_order_in_the_same_stream_is_refused() {
        assertThatThrownBy(() -> Given.that(PLACED).when(place(3))).hasMessageContaining("belongs to another order");
    }

    @Test
    void a_cancelled_order_ends_once_all_is_undone() {
        assertThat(Given.that(PLACED).when(new Cancel())).containsExactly(UNWANTED);
        assertThat(Given.that(PLACED, UNWANTED).when(new Reject(null)))
                .containsExactly(new OrderRejected(ORDER, CUSTOMER, "cancelled by the customer"));
    }

    @Test
    void a_cancellation_that_comes_too_late_changes_nothing() {
        assertThat(Given.that(PLACED, UNWANTED).when(new Cancel())).isEmpty();
        assertThat(Given.that(PLACED, UNWANTED).when(new Confirm(2580))).containsExactly(CONFIRMED);
        assertThatThrownBy(() -> Given.that(PLACED, CONFIRMED).when(new Cancel()))
                .hasMessageContaining("CONFIRMED");
    }

    @Test
    void a_refusal_becomes_the_reason_of_the_order() {
        assertThat(Given.that(PLACED, UNWANTED).when(new Reject("no tea left")))
                .containsExactly(new OrderRejected(ORDER, CUSTOMER, "no tea left"));
        assertThat(Given.that(PLACED).when(new Reject(null)))
                .containsExactly(new OrderRejected(ORDER, CUSTOMER, "the shop could not complete it"));
    }

    @Test
    void only_an_unwanted_order_counts_as_cancelled() {
        var rejected = new OrderRejected(ORDER, CUSTOMER, "no tea left");

        assertThat(Given.that(PLACED, rejected).state()).isEqualTo(State.REJECTED);
        assertThat(Given.that(PLACED, UNWANTED, rejected).state()).isEqualTo(State.CANCELLED);
        assertThat(Given.that(PLACED, UNWANTED, CONFIRMED).state()).isEqualTo(State.CONFIRMED);
    }

    @Test
    void an_order_ends_only_once() {
        assertThatThrownBy(() -> Given.that(PLACED, CONFIRMED).when(new Reject(null)))
                .hasMessageContaining("CONFIRMED");
        assertThatThrownBy(() -> Given.that(PLACED, CONFIRMED).when(new Confirm(1)))
                .hasMessageContaining("CONFIRMED");
    }

    @Test
    void an_order_that_nobody_placed_is_refused() {
        assertThatThrownBy(() -> Given.nothing().when(new Cancel())).hasMessageContaining("no such order");
    }
}
