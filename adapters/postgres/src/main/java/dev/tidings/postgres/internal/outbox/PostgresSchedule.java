package dev.tidings.postgres.internal.outbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.Correlation;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Schedule;
import dev.tidings.postgres.internal.due.DueFloor;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Sequences;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;

/** Messages in {@code scheduled}, which move to the outbox when they are due. */
public final class PostgresSchedule implements Schedule {

    private static final String ADD = """
        insert into {schema}.scheduled
               (source, message_id, due_at, lane, subject, must_route, exchange, routing_key, type, time,
                media_type, correlation_id, traceparent, tracestate, body, headers, is_linked)
        values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?::json, ?)
        on conflict do nothing""";

    private static final String CANCEL = "select {schema}.scheduled_cancel(?, ?)";

    private static final String MOVE = "select moved, looked_at, next_due from {schema}.scheduled_move(?, ?)";

    private final Database database;
    private final Sequences sequences;
    private final String add;
    private final String cancel;
    private final String move;
    private final DueFloor floor = new DueFloor();

    public PostgresSchedule(Database database, Schema schema, Sequences sequences) {
        this.database = database;
        this.sequences = sequences;
        this.add = schema.in(ADD);
        this.cancel = schema.in(CANCEL);
        this.move = schema.in(MOVE);
    }

    @Override
    public Instant now(Connection transaction) throws SQLException {
        try (var statement = transaction.createStatement();
                var row = statement.executeQuery("select clock_timestamp()")) {
            row.next();
            return row.getObject(1, OffsetDateTime.class).toInstant();
        }
    }

    @Override
    public boolean add(Connection transaction, PendingMessage pending, Instant due) throws SQLException {
        var message = pending.message();
        var properties = message.properties();
        var id = requireNonNull(properties.messageId(), "messageId");
        sequences.beforeDrawing(transaction);
        try (var statement = transaction.prepareStatement(add)) {
            int i = 0;
            statement.setString(++i, properties.appId());
            statement.setString(++i, id);
            SqlTimes.setTime(statement, ++i, due);
            statement.setShort(++i, (short) Lane.of(pending.subject(), id));
            statement.setString(++i, pending.subject());
            statement.setBoolean(++i, pending.mustRoute());
            statement.setString(++i, message.exchange());
            statement.setString(++i, message.routingKey());
            statement.setString(++i, properties.type());
            SqlTimes.setTime(statement, ++i, requireNonNull(properties.timestamp(), "timestamp"));
            statement.setString(++i, properties.contentType());
            statement.setString(++i, properties.correlationId());
            statement.setString(++i, properties.text(Correlation.TRACEPARENT));
            statement.setString(++i, properties.text(Correlation.TRACESTATE));
            statement.setBytes(++i, message.body());
            statement.setString(++i, OutboxHeaders.json(properties));
            statement.setBoolean(++i, pending.linking() != null);
            return statement.executeUpdate() == 1;
        }
    }

    @Override
    public boolean cancel(Connection transaction, URI source, String id) throws SQLException {
        try (var statement = transaction.prepareStatement(cancel)) {
            statement.setString(1, source.toString());
            statement.setString(2, id);
            try (var row = statement.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        }
    }

    @Override
    public Moved move(int limit) throws SQLException {
        return database.call(connection -> {
            sequences.beforeDrawing(connection);
            var look = floor.look();
            try (var statement = connection.prepareStatement(move)) {
                statement.setInt(1, limit);
                SqlTimes.setTime(statement, 2, look.from());
                try (var row = statement.executeQuery()) {
                    row.next();
                    var now = requireNonNull(SqlTimes.instant(row, "looked_at"));
                    var next = SqlTimes.instant(row, "next_due");
                    floor.found(look, now, next);
                    return new Moved(row.getInt("moved"), DueFloor.until(next, now));
                }
            }
        });
    }
}
