package dev.tidings.postgres.internal.queues;

import dev.tidings.ConfigurationException;
import dev.tidings.NotPublishedException;
import dev.tidings.TidingsException;
import dev.tidings.UnavailableException;
import dev.tidings.deadletter.DeadLetterHeaders;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.postgres.internal.jdbc.StoredProperties;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** See {@code PostgresBroker.move}. It deletes each message only after the target has confirmed it. */
public record QueueMove(Database database, Schema schema, Broker target) {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final String SESSIONS = "select id::text from {schema}.session where expires_at > now()";
    private static final String BINDINGS =
            "select b.exchange, b.pattern, q.name from {schema}.binding b join {schema}.queue q on q.id = b.queue";

    private static final String NEXT = """
        select m.queue, m.id, (select q.name from {schema}.queue q where q.id = m.queue), m.exchange, m.routing_key,
               m.properties, m.body
          from {schema}.message m where (m.queue, m.id) > (?, ?) order by m.queue, m.id limit 1""";

    private static final String SETTLE = """
        with moved as (delete from {schema}.message where queue = ? and id = ? returning queue, id),
             unreturned as (delete from {schema}.returned r using moved m where r.queue = m.queue and r.id = m.id)
        update {schema}.mark k set id = m.id from moved m where k.queue = m.queue and k.is_taken and k.id < m.id""";

    private record Row(long queue, long id, OutgoingMessage message) {}

    public long run() throws SQLException {
        try (var connection = database.connect()) {
            if (!database.callOn(connection, new BrokerTables(database, schema, false)::exist))
                throw new ConfigurationException("This database has no queues in schema " + schema.name()
                        + ". Name the database and the schema of the queues.");
            refuseSessions(connection);
            while (database.callOn(connection, new BrokerStatements(schema)::releaseOrphans)) {}
            target.start();
            answerOf(target.declare(database.callOn(connection, this::topology)));
            database.callOn(
                    connection, open -> names(open, "insert into {schema}.moved default values returning at::text"));
            long moved = 0;
            for (var row = next(connection, -1, 0); row != null; row = next(connection, row.queue(), row.id())) {
                move(connection, row);
                moved++;
            }
            refuseSessions(connection);
            return moved;
        }
    }

    private void refuseSessions(Connection connection) throws SQLException {
        int sessions =
                database.callOn(connection, open -> names(open, SESSIONS)).size();
        if (sessions > 0)
            throw new ConfigurationException(sessions + " instance(s) still use the queues in schema " + schema.name()
                    + ". Stop them, and move again.");
    }

    private Topology topology(Connection connection) throws SQLException {
        var bindings = new HashSet<Topology.Binding>();
        try (var statement = connection.prepareStatement(schema.in(BINDINGS));
                var rows = statement.executeQuery()) {
            while (rows.next())
                bindings.add(new Topology.Binding(rows.getString(1), rows.getString(2), rows.getString(3)));
        }
        return new Topology(
                names(connection, "select name from {schema}.exchange"),
                names(connection, "select name from {schema}.queue"),
                names(connection, "select name from {schema}.queue where is_ordered"),
                bindings);
    }

    private Set<String> names(Connection connection, String sql) throws SQLException {
        return Set.copyOf(SqlTexts.strings(connection, schema.in(sql)));
    }

    private @Nullable Row next(Connection connection, long queue, long id) throws SQLException {
        return database.callOn(connection, open -> {
            try (var statement = open.prepareStatement(schema.in(NEXT))) {
                statement.setLong(1, queue);
                statement.setLong(2, id);
                try (var row = statement.executeQuery()) {
                    return row.next() ? new Row(row.getLong(1), row.getLong(2), messageOf(row)) : null;
                }
            }
        });
    }

    /** Goes straight to its queue, because other queues have their own copies. Handlers of patterns need its first route. */
    private static OutgoingMessage messageOf(ResultSet row) throws SQLException {
        var properties = StoredProperties.read(row.getString(6));
        var headers = new HashMap<>(properties.headers());
        headers.putIfAbsent(DeadLetterHeaders.ORIGIN_EXCHANGE, row.getString(4));
        headers.putIfAbsent(DeadLetterHeaders.ORIGIN_ROUTING_KEY, row.getString(5));
        return new OutgoingMessage("", row.getString(3), properties.headers(headers), row.getBytes(7));
    }

    private void move(Connection connection, Row row) throws SQLException {
        var outcome = answerOf(target.publish(row.message(), null, true));
        if (!(outcome instanceof PublishOutcome.Confirmed))
            throw new NotPublishedException(
                    "move " + row.message() + ": " + outcome + "; it stays in PostgreSQL with the later messages");
        database.callOn(connection, open -> {
            try (var statement = open.prepareStatement(schema.in(SETTLE))) {
                statement.setLong(1, row.queue());
                statement.setLong(2, row.id());
                return statement.executeUpdate();
            }
        });
    }

    private <T> T answerOf(CompletionStage<T> answer) {
        try {
            return answer.toCompletableFuture()
                    .copy()
                    .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof TidingsException refusal) throw refusal;
            throw new UnavailableException("the other broker does not answer: " + target.status(), e);
        }
    }
}
