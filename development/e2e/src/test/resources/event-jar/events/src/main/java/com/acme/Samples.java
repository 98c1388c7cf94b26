package com.acme;

import java.math.BigDecimal;
import java.util.Date;
import java.util.List;

/** Events that differ only in their id, so each receiver knows the value that was sent. */
public final class Samples {

    private Samples() {}

    public static Order order(String id) {
        var lines = List.of(new Order.Line(new BigDecimal("9.90"), null), new Order.Line(BigDecimal.TEN, 5));
        return new Order(id, new Date(1_700_000_000_123L), new Order.Address("Zürich", null), null, lines);
    }

    /** Replaces one default by null and one by a value, and keeps the third. */
    public static Invoice invoice(String id) {
        return new Invoice(id, null, 14);
    }

    public static void report(Order order) {
        System.out.println("Received " + (order.equals(order(order.getId())) ? "equal order " + order.getId() : order));
    }

    public static void report(Invoice invoice) {
        var id = invoice.getId();
        System.out.println("Received " + (invoice.equals(invoice(id)) ? "equal invoice " + id : invoice));
    }
}
