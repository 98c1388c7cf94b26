package dev.tidings.torture.shop;

import java.util.List;
import java.util.Map;

/**
 * The services' tables at the end of a run.
 *
 * @param sagas saga of each order
 * @param orders stored events of each order
 * @param reservations reservation of each order
 * @param payments payment of each order, from payment-service
 * @param stock stock of each product
 * @param ended types of the events that announced the end of each order, one for each id
 * @param left descriptions of the remaining rows and messages
 */
record Ledgers(
        Map<String, SagaRow> sagas,
        Map<String, OrderRow> orders,
        Map<String, ReservationRow> reservations,
        Map<String, PaymentRow> payments,
        Map<String, Stock> stock,
        Map<String, List<String>> ended,
        List<String> left) {

    /** @param total price of the order, in cents */
    record SagaRow(String id, String status, String reason, long total) {}

    /**
     * @param events types of the events in the order's stream
     * @param listed state in the list, which a projection builds
     */
    record OrderRow(List<String> events, String listed) {}

    /** @param quantities by product */
    record ReservationRow(String state, long total, Map<String, Integer> quantities) {}

    record PaymentRow(String state, long amount) {}

    record Stock(int onHand, int reserved) {}
}
