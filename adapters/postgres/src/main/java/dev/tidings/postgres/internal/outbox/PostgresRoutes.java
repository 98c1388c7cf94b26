package dev.tidings.postgres.internal.outbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.Correlation;
import dev.tidings.internal.store.Reservation;
import dev.tidings.internal.store.RouteRecords;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.JsonNodeFactory;

/** The tables {@code outbox_route} and {@code outbox_unrouted}, as an instance uses them. */
public record PostgresRoutes(Database database, Schema schema) implements RouteRecords {

    private static final String REPORT = "select * from {schema}.outbox_routes_report(?::jsonb)";
    private static final String KEEP =
            "select {schema}.outbox_unrouted_keep(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?::json)";
    private static final String UPKEEP = "select {schema}.outbox_routes_upkeep()";

    private static final String INHERIT = """
        insert into {schema}.outbox_route (type, exchange, routing_key, reached_at, is_reached)
        select type, ?, ?, max(reached_at), false from {schema}.outbox_route
         where type = ? and reached_at is not null and not is_dismissed group by type
            on conflict do nothing""";

    @Override
    public void inherit(Address address) throws SQLException {
        database.call(connection -> {
            try (var statement = connection.prepareStatement(schema.in(INHERIT))) {
                statement.setString(1, address.exchange());
                statement.setString(2, address.routingKey());
                statement.setString(3, address.type());
                return statement.executeUpdate();
            }
        });
    }

    @Override
    public List<Boolean> report(List<News> news) throws SQLException {
        var rows = JsonNodeFactory.instance.arrayNode();
        for (var each : news)
            rows.addObject()
                    .put("type", each.address().type())
                    .put("exchange", each.address().exchange())
                    .put("routing_key", each.address().routingKey())
                    .put("has_reached", each.hasReached())
                    .put("is_reached", each.isReached())
                    .put("missed", each.missed());
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(schema.in(REPORT))) {
                statement.setString(1, rows.toString());
                var answers = new ArrayList<Boolean>();
                try (var result = statement.executeQuery()) {
                    while (result.next()) answers.add(result.getBoolean(1));
                }
                return answers;
            }
        });
    }

    @Override
    public void keep(List<Unrouted> events) throws SQLException {
        database.transact(connection -> {
            try (var statement = connection.prepareStatement(schema.in(KEEP))) {
                for (var each : events) {
                    bind(statement, each);
                    statement.addBatch();
                }
                return statement.executeBatch();
            }
        });
    }

    private static void bind(PreparedStatement statement, Unrouted unrouted) throws SQLException {
        var message = unrouted.event().message();
        var properties = message.properties();
        int i = 0;
        statement.setShort(++i, (short) Reservation.lane(unrouted.event()));
        statement.setString(++i, unrouted.event().subject());
        statement.setString(++i, message.exchange());
        statement.setString(++i, message.routingKey());
        statement.setString(++i, unrouted.address().routingKey());
        statement.setString(++i, properties.messageId());
        statement.setString(++i, properties.appId());
        statement.setString(++i, properties.type());
        SqlTimes.setTime(statement, ++i, requireNonNull(properties.timestamp()));
        statement.setString(++i, properties.contentType());
        statement.setString(++i, properties.correlationId());
        statement.setString(++i, properties.text(Correlation.TRACEPARENT));
        statement.setString(++i, properties.text(Correlation.TRACESTATE));
        statement.setBytes(++i, message.body());
        statement.setString(++i, OutboxHeaders.json(properties));
    }

    @Override
    public int upkeep() throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(schema.in(UPKEEP));
                    var row = statement.executeQuery()) {
                return row.next() ? row.getInt(1) : 0;
            }
        });
    }
}
