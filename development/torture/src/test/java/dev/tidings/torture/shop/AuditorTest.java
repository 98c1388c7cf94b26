package dev.tidings.torture.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.ledger.Violation.Check;
import dev.tidings.torture.shop.Ledgers.OrderRow;
import dev.tidings.torture.shop.Ledgers.PaymentRow;
import dev.tidings.torture.shop.Ledgers.ReservationRow;
import dev.tidings.torture.shop.Ledgers.SagaRow;
import dev.tidings.torture.shop.Ledgers.Stock;
import dev.tidings.torture.shop.OrderPlan.Wish;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The auditor finds every possible error in two orders: one confirmed, one cancelled after its charge. */
@Tag("release-tools")
class AuditorTest {

    private static final String GOOD = "order-a";
    private static final String UNDONE = "order-b";

    private final Map<String, Wish> taken = new HashMap<>(Map.of(GOOD, wish(2), UNDONE, wish(3)));
    private final Map<String, SagaRow> sagas = new HashMap<>(Map.of(
            GOOD,
            new SagaRow("1", "COMPLETED", "", 200),
            UNDONE,
            new SagaRow("2", "CANCELLED", "by the customer", 300)));
    private final Map<String, OrderRow> orders = new HashMap<>(Map.of(
            GOOD,
            new OrderRow(List.of("order.placed", "order.confirmed"), "CONFIRMED"),
            UNDONE,
            new OrderRow(List.of("order.placed", "order.cancellation-requested", "order.rejected"), "CANCELLED")));
    private final Map<String, ReservationRow> reservations = new HashMap<>(Map.of(
            GOOD, new ReservationRow("CONFIRMED", 200, Map.of("tea", 2)),
            UNDONE, new ReservationRow("RELEASED", 300, Map.of("tea", 3))));
    private final Map<String, PaymentRow> payments =
            new HashMap<>(Map.of(GOOD, new PaymentRow("CHARGED", 200), UNDONE, new PaymentRow("REFUNDED", 300)));
    private final Map<String, GatewayClient.Entry> gateway = new HashMap<>(Map.of(
            GOOD,
            new GatewayClient.Entry("CHARGED", 200, 1, 0),
            UNDONE,
            new GatewayClient.Entry("REFUNDED", 300, 1, 1)));
    private final Map<String, Stock> stock = new HashMap<>(Map.of("tea", new Stock(8, 0)));
    private final Map<String, List<String>> ended =
            new HashMap<>(Map.of(GOOD, List.of("order.confirmed"), UNDONE, List.of("order.rejected")));

    @Test
    void matching_books_have_no_violations() {
        assertThat(audit()).isEmpty();
    }

    @Test
    void an_accepted_order_without_a_saga_is_lost() {
        sagas.remove(GOOD);

        assertThat(checks()).contains(Check.LOST);
    }

    @Test
    void an_order_that_has_not_ended_is_lost() {
        sagas.put(GOOD, new SagaRow("1", "STUCK", "", 200));

        assertThat(checks()).containsOnly(Check.LOST);
    }

    @Test
    void a_charge_without_its_refund_is_found() {
        gateway.put(UNDONE, new GatewayClient.Entry("CHARGED", 300, 1, 1));

        assertThat(checks()).containsOnly(Check.MONEY);
    }

    @Test
    void a_missing_or_wrong_charge_is_found() {
        gateway.put(GOOD, new GatewayClient.Entry("CHARGED", 100, 1, 0));
        assertThat(checks()).containsOnly(Check.MONEY);

        gateway.remove(GOOD);
        assertThat(checks()).containsOnly(Check.MONEY);
    }

    @Test
    void a_charge_with_an_unknown_outcome_is_found() {
        payments.put(UNDONE, new PaymentRow("INTENDED", 300));
        gateway.remove(UNDONE);

        assertThat(checks()).containsOnly(Check.MONEY);
    }

    @Test
    void a_refund_before_the_charge_is_correct() {
        gateway.put(UNDONE, new GatewayClient.Entry("VOIDED", 0, 1, 1));
        assertThat(audit()).isEmpty();

        payments.put(UNDONE, new PaymentRow("DECLINED", 300));
        assertThat(audit()).isEmpty();
    }

    @Test
    void goods_that_nobody_ordered_are_found() {
        reservations.put(GOOD, new ReservationRow("CONFIRMED", 200, Map.of("tea", 1, "mug", 1)));

        assertThat(checks()).contains(Check.MONEY);
    }

    @Test
    void reserved_or_missing_goods_are_found() {
        reservations.put(UNDONE, new ReservationRow("RESERVED", 300, Map.of("tea", 3)));
        assertThat(checks()).containsOnly(Check.LOST);

        reservations.put(UNDONE, new ReservationRow("RELEASED", 300, Map.of("tea", 3)));
        stock.put("tea", new Stock(7, 0));
        assertThat(checks()).containsOnly(Check.MONEY);
    }

    @Test
    void a_repeated_or_wrong_end_event_is_found() {
        ended.put(GOOD, List.of("order.confirmed", "order.confirmed"));
        assertThat(checks()).containsOnly(Check.TWICE);

        ended.put(GOOD, List.of("order.rejected"));
        assertThat(checks()).containsOnly(Check.LOST);
    }

    @Test
    void a_stream_with_a_wrong_end_is_found() {
        orders.put(GOOD, new OrderRow(List.of("order.placed", "order.confirmed", "order.rejected"), "CONFIRMED"));
        assertThat(checks()).containsOnly(Check.TWICE);

        orders.put(GOOD, new OrderRow(List.of("order.placed"), "CONFIRMED"));
        assertThat(checks()).containsOnly(Check.LOST);
    }

    @Test
    void a_list_without_the_last_event_is_found() {
        orders.put(UNDONE, new OrderRow(List.of("order.placed", "order.rejected"), "PENDING"));

        assertThat(checks()).containsOnly(Check.LOST);
    }

    @Test
    void an_order_without_a_customer_is_found() {
        payments.put("order-c", new PaymentRow("DECLINED", 100));

        assertThat(checks()).containsOnly(Check.OUT_OF_NOWHERE);
    }

    private static Wish wish(int quantity) {
        return new Wish("key-" + quantity, UUID.randomUUID(), Map.of("tea", quantity), -1);
    }

    private List<Violation> audit() {
        var ledgers = new Ledgers(sagas, orders, reservations, payments, stock, ended, List.of());
        return Auditor.audit(taken, Map.of("tea", 10), ledgers, gateway);
    }

    private List<Check> checks() {
        return audit().stream().map(Violation::check).toList();
    }
}
