package dev.tidings.postgres.internal.outbox;

import dev.tidings.Correlation;
import dev.tidings.postgres.internal.jdbc.HeldWrites;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Sequences;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.spi.store.Lane;
import dev.tidings.spi.store.Outbox;
import dev.tidings.spi.store.PendingMessage;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/** The writing side of the outbox. All messages of a call are inserted in one round trip. */
public final class PostgresOutbox implements Outbox {

    /**
     * The transaction gets its own id before it draws the row's id, because arguments are evaluated first. So when
     * somebody sees a row, each transaction that may still add a lower id to the lane already has its transaction id.
     */
    private static final String INSERT = """
        insert into {schema}.outbox
               (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                content_type, correlation_id, traceparent, tracestate, body)
        values (?, nextval(case when pg_current_xact_id() is not null then ?::regclass end),
                ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";

    private final String insert;
    private final Sequences checked;
    private final String[] sequences = new String[Lane.COUNT];

    public PostgresOutbox(Schema schema, Sequences checked) {
        this.checked = checked;
        this.insert = schema.in(INSERT);
        for (int lane = 0; lane < Lane.COUNT; lane++) sequences[lane] = schema.in("{schema}.outbox_id_") + lane;
    }

    @Override
    public void add(Connection transaction, List<PendingMessage> messages) throws SQLException {
        checked.beforeDrawing(transaction);
        var held = HeldWrites.of(transaction);
        if (held != null) {
            for (var message : messages)
                held.add(
                        insert,
                        (statement, before) -> bind(statement, before, message),
                        () -> "publish " + message + ": cannot be stored in the outbox");
            return;
        }
        try (var statement = transaction.prepareStatement(insert)) {
            if (messages.size() == 1) {
                bind(statement, 0, messages.getFirst());
                statement.executeUpdate();
                return;
            }
            for (var message : messages) {
                bind(statement, 0, message);
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    private int bind(PreparedStatement statement, int before, PendingMessage pending) throws SQLException {
        var message = pending.message();
        var properties = message.properties();
        var id = Objects.requireNonNull(properties.messageId(), "messageId");
        int lane = Lane.of(pending.subject(), id);
        int i = before;
        statement.setShort(++i, (short) lane);
        statement.setString(++i, sequences[lane]);
        statement.setString(++i, pending.subject());
        statement.setBoolean(++i, pending.mustRoute());
        statement.setString(++i, message.exchange());
        statement.setString(++i, message.routingKey());
        statement.setString(++i, id);
        statement.setString(++i, properties.appId());
        statement.setString(++i, properties.type());
        SqlTimes.setTime(statement, ++i, Objects.requireNonNull(properties.timestamp(), "timestamp"));
        statement.setString(++i, OutboxHeaders.withContentType(properties));
        statement.setString(++i, properties.correlationId());
        statement.setString(++i, (String) properties.headers().get(Correlation.TRACEPARENT));
        statement.setString(++i, (String) properties.headers().get(Correlation.TRACESTATE));
        statement.setBytes(++i, message.body());
        return i;
    }
}
