package dev.tidings.torture.shop;

import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.ledger.Violation.Check;
import dev.tidings.torture.shop.Ledgers.OrderRow;
import dev.tidings.torture.shop.Ledgers.PaymentRow;
import dev.tidings.torture.shop.Ledgers.ReservationRow;
import dev.tidings.torture.shop.Ledgers.SagaRow;
import dev.tidings.torture.shop.OrderPlan.Wish;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares the accepted orders with the books of the services and the gateway. A pure function, without Tidings. */
final class Auditor {

    private static final Set<String> UNDONE = Set.of("COMPENSATED", "CANCELLED");
    private static final String CONFIRMED = "order.confirmed";
    private static final String REJECTED = "order.rejected";
    private static final Set<String> ENDS = Set.of(CONFIRMED, REJECTED);
    private static final Set<String> LISTED = Set.of("CONFIRMED", "REJECTED", "CANCELLED");

    private final Ledgers ledgers;
    private final Map<String, GatewayClient.Entry> gateway;
    private final List<Violation> violations = new ArrayList<>();

    private Auditor(Ledgers ledgers, Map<String, GatewayClient.Entry> gateway) {
        this.ledgers = ledgers;
        this.gateway = gateway;
    }

    /**
     * @param taken accepted orders, with the wishes of their customers
     * @param start initial stock of each product
     * @param gateway entries of the gateway, by order
     */
    static List<Violation> audit(
            Map<String, Wish> taken,
            Map<String, Integer> start,
            Ledgers ledgers,
            Map<String, GatewayClient.Entry> gateway) {
        var auditor = new Auditor(ledgers, gateway);
        taken.forEach((order, wish) -> {
            var saga = ledgers.sagas().get(order);
            if (saga == null) auditor.add(Check.LOST, order + " was taken and is not there");
            else auditor.order(order, wish, saga);
        });
        for (var known : List.of(
                ledgers.sagas().keySet(),
                ledgers.orders().keySet(),
                ledgers.reservations().keySet(),
                ledgers.payments().keySet(),
                ledgers.ended().keySet(),
                gateway.keySet()))
            for (var order : known)
                if (!taken.containsKey(order))
                    auditor.add(Check.OUT_OF_NOWHERE, order + " is known somewhere, and no customer was told of it");
        auditor.stock(start);
        for (var left : ledgers.left()) auditor.add(Check.LEFT_OVER, left);
        return auditor.violations;
    }

    private void add(Check check, String what) {
        violations.add(new Violation(check, what));
    }

    private void order(String order, Wish wish, SagaRow saga) {
        boolean confirmed = saga.status().equals("COMPLETED");
        if (!confirmed && !UNDONE.contains(saga.status())) {
            add(Check.LOST, order + " has not ended: " + saga.status() + " " + saga.reason());
            return;
        }
        if (confirmed) confirmed(order, wish);
        else undone(order);
        told(order, confirmed);
        stored(order, confirmed);
        reserved(order, wish);
        agree(order);
    }

    private void confirmed(String order, Wish wish) {
        var entry = gateway.get(order);
        if (entry == null || !entry.state().equals("CHARGED"))
            add(Check.MONEY, order + " is confirmed, and the gateway has " + entry);
        else if (entry.amount() != wish.total())
            add(Check.MONEY, order + " costs " + wish.total() + ", and was charged " + entry.amount());
        var reservation = ledgers.reservations().get(order);
        if (reservation == null || !reservation.state().equals("CONFIRMED"))
            add(Check.LOST, order + " is confirmed, and its reservation is " + reservation);
    }

    /** Checks that reservation and payment match the customer's wish. */
    private void reserved(String order, Wish wish) {
        var reservation = ledgers.reservations().get(order);
        if (reservation != null
                && !(reservation.quantities().equals(wish.quantities()) && reservation.total() == wish.total()))
            add(Check.MONEY, order + " is for " + wish.quantities() + ", and its reservation is " + reservation);
        var payment = ledgers.payments().get(order);
        if (payment != null && payment.amount() != wish.total())
            add(Check.MONEY, order + " costs " + wish.total() + ", and its payment is " + payment);
    }

    private void undone(String order) {
        var entry = gateway.get(order);
        if (entry != null && entry.state().equals("CHARGED"))
            add(Check.MONEY, order + " came to nothing, and stays charged");
        var reservation = ledgers.reservations().get(order);
        if (reservation != null && !Set.of("RELEASED", "EXPIRED").contains(reservation.state()))
            add(Check.LOST, order + " came to nothing, and its reservation is " + reservation.state());
    }

    private void told(String order, boolean confirmed) {
        var told = ledgers.ended().getOrDefault(order, List.of());
        var expected = List.of(confirmed ? CONFIRMED : REJECTED);
        if (!told.equals(expected))
            add(
                    told.size() > 1 ? Check.TWICE : Check.LOST,
                    order + ": " + expected + " was to be told, and is " + told);
    }

    /** Checks that the order's stream has the same end once, and that the list shows it. */
    private void stored(String order, boolean confirmed) {
        var row = ledgers.orders().getOrDefault(order, new OrderRow(List.of(), "NONE"));
        var ends = row.events().stream().filter(ENDS::contains).toList();
        var expected = List.of(confirmed ? CONFIRMED : REJECTED);
        if (!ends.equals(expected))
            add(
                    ends.size() > 1 ? Check.TWICE : Check.LOST,
                    order + ": its stream should end with " + expected + ", and has " + row.events());
        if (confirmed != row.listed().equals("CONFIRMED") || !LISTED.contains(row.listed()))
            add(Check.LOST, order + " has ended with " + expected + ", and is listed as " + row.listed());
    }

    /** Checks that payment-service and the gateway agree. */
    private void agree(String order) {
        PaymentRow payment = ledgers.payments().get(order);
        var entry = gateway.get(order);
        var ours = payment == null ? "NONE" : payment.state();
        if (!agrees(ours, entry == null ? null : entry.state()))
            add(Check.MONEY, order + " is " + ours + " at payment-service and " + entry + " at the gateway");
    }

    /**
     * If a refund arrives before the charge, the gateway voids the order. payment-service then has it as refunded, or
     * as declined if the charge came later.
     */
    private static boolean agrees(String ours, @Nullable String theirs) {
        return switch (ours) {
            case "CHARGED" -> "CHARGED".equals(theirs);
            case "DECLINED" -> "DECLINED".equals(theirs) || "VOIDED".equals(theirs);
            case "REFUNDED" -> "REFUNDED".equals(theirs) || "VOIDED".equals(theirs) || "DECLINED".equals(theirs);
            case "NONE" -> theirs == null;
            default -> false; // the order has ended, but the outcome of its charge is unknown
        };
    }

    private void stock(Map<String, Integer> start) {
        var sold = new HashMap<String, Integer>();
        for (ReservationRow reservation : ledgers.reservations().values())
            if (reservation.state().equals("CONFIRMED"))
                reservation.quantities().forEach((product, quantity) -> sold.merge(product, quantity, Integer::sum));
        start.forEach((product, before) -> {
            var now = ledgers.stock().get(product);
            int expected = before - sold.getOrDefault(product, 0);
            if (now == null || now.onHand() != expected || now.reserved() != 0)
                add(Check.MONEY, "of " + product + " there should be " + expected + " and none reserved: " + now);
        });
    }
}
