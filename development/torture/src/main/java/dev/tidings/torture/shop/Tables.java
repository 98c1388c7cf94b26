package dev.tidings.torture.shop;

import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.shop.Ledgers.OrderRow;
import dev.tidings.torture.shop.Ledgers.PaymentRow;
import dev.tidings.torture.shop.Ledgers.ReservationRow;
import dev.tidings.torture.shop.Ledgers.SagaRow;
import dev.tidings.torture.shop.Ledgers.Stock;
import dev.tidings.torture.world.Databases;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Reads the services' tables with SQL. Thread-safe. */
final class Tables {

    private final Databases databases;

    Tables(Databases databases) {
        this.databases = databases;
    }

    /** Returns the number of sagas for each status. */
    Map<String, Long> statuses() throws SQLException {
        var statuses = new TreeMap<String, Long>();
        read(
                databases.producers(),
                "select status, count(*) from order_service_tidings.saga group by status",
                row -> statuses.put(row.getString(1), row.getLong(2)));
        return statuses;
    }

    /** Returns a number that changes whenever a saga moves. */
    long moves() throws SQLException {
        var moves = new ArrayList<Long>();
        read(
                databases.producers(),
                "select coalesce(sum(revision + 1), 0)::bigint from order_service_tidings.saga",
                row -> moves.add(row.getLong(1)));
        return moves.getFirst();
    }

    /** Describes the messages that wait in any service, one line for each kind. */
    List<String> left() throws SQLException {
        var left = new ArrayList<String>();
        left(databases.producers(), Shop.ORDERS, left);
        left(databases.consumers(), Shop.INVENTORY, left);
        left(databases.consumers(), Shop.PAYMENTS, left);
        return left;
    }

    private static void left(DatabaseProcess database, String service, List<String> left) throws SQLException {
        read(
                database,
                """
            select 'outbox ' || type, count(*) from %1$s.outbox group by type
            union all select 'scheduled ' || type, count(*) from %1$s.scheduled group by type
            union all select 'unhandled ' || state || ' ' || queue, count(*) from %1$s.unhandled group by state, queue
            union all select 'events ahead of ' || name, count(*)
                        from %1$s.event_projection p join %1$s.event e on e.position > p.position group by name
            union all select 'streams parked by ' || projection, count(*) from %1$s.event_parked group by projection""".formatted(service + "_tidings"),
                row -> left.add(service + ": " + row.getLong(2) + " " + row.getString(1)));
    }

    Map<String, SagaRow> sagas() throws SQLException {
        var sagas = new HashMap<String, SagaRow>();
        read(
                databases.producers(),
                """
            select o.id, coalesce(s.id::text, ''), coalesce(s.status, 'NONE'), coalesce(s.reason, ''),
                   coalesce((s.state ->> 'total')::bigint, 0)
              from order_service_tidings.event_stream o
              left join order_service_tidings.saga s on s.name = 'order' and s.key = o.id
             where o.type = 'order'""",
                row -> sagas.put(
                        row.getString(1),
                        new SagaRow(row.getString(2), row.getString(3), row.getString(4), row.getLong(5))));
        return sagas;
    }

    Map<String, OrderRow> orders() throws SQLException {
        var orders = new HashMap<String, OrderRow>();
        read(
                databases.producers(),
                """
            select e.stream_id, string_agg(e.type, ' ' order by e.version), coalesce(min(o.state), 'NONE')
              from order_service_tidings.event e
              left join order_service.customer_order o on o.id::text = e.stream_id
             group by e.stream_id""",
                row -> orders.put(
                        row.getString(1), new OrderRow(List.of(row.getString(2).split(" ")), row.getString(3))));
        return orders;
    }

    List<UUID> stuck() throws SQLException {
        var stuck = new ArrayList<UUID>();
        read(
                databases.producers(),
                "select id from order_service_tidings.saga where status = 'STUCK'",
                row -> stuck.add(row.getObject(1, UUID.class)));
        return stuck;
    }

    Map<String, ReservationRow> reservations() throws SQLException {
        var quantities = new HashMap<String, Map<String, Integer>>();
        read(
                databases.consumers(),
                "select order_id, product_id, quantity from inventory_service.reservation_line",
                row -> quantities
                        .computeIfAbsent(row.getString(1), none -> new HashMap<>())
                        .put(row.getString(2), row.getInt(3)));
        var reservations = new HashMap<String, ReservationRow>();
        read(
                databases.consumers(),
                "select order_id, state, total from inventory_service.reservation",
                row -> reservations.put(
                        row.getString(1),
                        new ReservationRow(
                                row.getString(2),
                                row.getLong(3),
                                quantities.getOrDefault(row.getString(1), Map.of()))));
        return reservations;
    }

    Map<String, PaymentRow> payments() throws SQLException {
        var payments = new HashMap<String, PaymentRow>();
        read(
                databases.consumers(),
                "select order_id, state, amount from payment_service.payment",
                row -> payments.put(row.getString(1), new PaymentRow(row.getString(2), row.getLong(3))));
        return payments;
    }

    Map<String, Stock> stock() throws SQLException {
        var stock = new HashMap<String, Stock>();
        read(
                databases.consumers(),
                "select id, on_hand, reserved from inventory_service.product",
                row -> stock.put(row.getString(1), new Stock(row.getInt(2), row.getInt(3))));
        return stock;
    }

    private interface Row {
        void read(ResultSet row) throws SQLException;
    }

    private static void read(DatabaseProcess database, String sql, Row reader) throws SQLException {
        try (Connection connection = database.connect();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            while (rows.next()) reader.read(rows);
        }
    }
}
