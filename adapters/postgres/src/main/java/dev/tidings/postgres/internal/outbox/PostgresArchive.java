package dev.tidings.postgres.internal.outbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.Correlation;
import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ArchiveSettings;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.spi.OutgoingMessage;
import java.net.URI;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;

/** The tables {@code archive…} as an instance uses them. A trigger copies the rows of the outbox. */
public record PostgresArchive(Database database, Schema schema) implements ArchiveRecords {

    private static final String REPORT = "select {schema}.archive_report(?, ?, ? * interval '1 ms', ?, ?::jsonb)";

    private static final String LOCATE = "select {schema}.archive_locate(?, ?, ?::jsonb)";
    private static final String UPKEEP = "select {schema}.archive_upkeep()";

    private static final String IN_REPAIR = """
            select queue from {schema}.archive_queue a
             where (select true from {schema}.unhandled u
                     where u.queue = a.queue and u.state = 'RETRY' and u.reason = 'repaired' limit 1)""";

    /** Follows the rules of {@code archive_copy}. */
    private static final String ADD = """
        insert into {schema}.archive
        select ?, -1, ?, clock_timestamp(), ?, ?, ?, ?, ?, ?, ?, m.type, ?, ?, ?, ?, ?,
               case when m.type <> all(s.without_bodies) then ?::bytea end, ?::json
          from (select ?::text) m (type) left join {schema}.archive_state s on true
            on conflict do nothing""";

    @Override
    public boolean report(String instance, URI source, ArchiveSettings settings, List<ArchiveRecords.Queue> queues) {
        var rows = JsonNodeFactory.instance.arrayNode();
        for (var each : queues) {
            var behind = each.progress().behind();
            var row = rows.addObject()
                    .put("queue", each.name())
                    .put("evidence", each.evidence().name())
                    .put("ordering", each.ordering().name())
                    .put("takes_lists", each.takesLists())
                    .put("is_bound", each.progress().isBound())
                    .put("consumers", each.progress().consumers());
            if (behind != null) row.put("behind_ms", behind.toMillis());
        }
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(REPORT))) {
                statement.setString(1, instance);
                statement.setString(2, source.toString());
                statement.setLong(3, settings.retention().toMillis());
                statement.setArray(4, SqlArrays.of(connection, "text", settings.withoutBodies(), type -> type));
                statement.setString(5, rows.toString());
                try (var row = statement.executeQuery()) {
                    return row.next() && row.getBoolean(1);
                }
            }
        });
    }

    @Override
    public void locate(Routing.@Nullable Identity broker, Map<String, Boolean> binds) {
        var rows = JsonNodeFactory.instance.arrayNode();
        binds.forEach((queue, itself) -> rows.addObject().put("queue", queue).put("binds", itself));
        database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(LOCATE))) {
                statement.setString(1, broker == null ? null : broker.name());
                statement.setString(2, broker == null ? null : broker.address());
                statement.setString(3, rows.toString());
                return statement.execute();
            }
        });
    }

    @Override
    public OptionalInt upkeep() {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(UPKEEP));
                    var row = statement.executeQuery()) {
                return row.next() && row.getObject(1) != null ? OptionalInt.of(row.getInt(1)) : OptionalInt.empty();
            }
        });
    }

    @Override
    public Set<String> queuesInRepair() {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(IN_REPAIR));
                    var rows = statement.executeQuery()) {
                var queues = new TreeSet<String>();
                while (rows.next()) queues.add(rows.getString(1));
                return queues;
            }
        });
    }

    @Override
    public void add(List<ArchiveRecords.Direct> messages) {
        database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(ADD))) {
                for (var each : messages) {
                    bind(statement, each);
                    statement.addBatch();
                }
                return statement.executeBatch();
            }
        });
    }

    private static void bind(PreparedStatement statement, ArchiveRecords.Direct direct) throws SQLException {
        var message = direct.message().message();
        var properties = message.properties();
        int i = 0;
        SqlTimes.setTime(statement, ++i, direct.sentAt());
        statement.setLong(++i, direct.number());
        statement.setBoolean(++i, direct.isPromised());
        statement.setString(++i, direct.message().subject());
        statement.setBoolean(++i, direct.message().mustRoute());
        statement.setString(++i, message.exchange());
        statement.setString(++i, message.routingKey());
        statement.setString(++i, properties.messageId());
        statement.setString(++i, properties.appId());
        SqlTimes.setTime(statement, ++i, requireNonNull(properties.timestamp()));
        statement.setString(++i, properties.contentType());
        statement.setString(++i, properties.correlationId());
        statement.setString(++i, properties.text(Correlation.TRACEPARENT));
        statement.setString(++i, properties.text(Correlation.TRACESTATE));
        statement.setBytes(++i, direct.isPromised() ? message.body() : null);
        statement.setString(++i, OutboxHeaders.json(properties));
        statement.setString(++i, properties.type());
    }

    /** Reads a row of the archive that has its body. */
    public static OutgoingMessage messageIn(ResultSet row) throws SQLException {
        return PostgresOutboxRecords.messageIn(row);
    }
}
