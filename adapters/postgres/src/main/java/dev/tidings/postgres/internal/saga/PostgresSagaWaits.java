package dev.tidings.postgres.internal.saga;

import dev.tidings.internal.store.SagaStore.Definition;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.IndexedQuery;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.StoredProperties;
import dev.tidings.postgres.internal.jdbc.StoredText;
import dev.tidings.spi.IncomingMessage;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Rows of {@code saga_wait}, {@code saga_event} and {@code saga_wait_step}. The functions explain their locks. */
public final class PostgresSagaWaits implements SagaWaits {

    private static final String OPEN = "select {schema}.saga_wait_open(?, ?, ?, ?, ?, ?::timestamptz)";
    private static final String CLOSE = "select {schema}.saga_wait_close(?, ?, ?)";
    private static final String KEEP = "select {schema}.saga_event_keep(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    private static final String WAITERS = "select * from {schema}.saga_waiters(?, ?, ?, ?, ?)";
    private static final String FORGET = "select {schema}.saga_event_forget(?)";

    /** All instances lock the rows in the same order. */
    private static final String ANNOUNCE = """
            with announced as (
                insert into {schema}.saga_wait_step (name, version, step, types)
                select name, version, step, string_to_array(types, ' ')
                  from unnest(?::text[], ?::int[], ?::text[], ?::text[]) d (name, version, step, types) order by 1, 2, 3
                    on conflict (name, version, step) do update set types = excluded.types, seen_at = excluded.seen_at)
            select name, version from {schema}.saga_wait_step where step = ''""";

    /** The empty step marks a version that is behind. It has no types. */
    private static final String BEHIND = """
            insert into {schema}.saga_wait_step (name, version, step, types) values (?, ?, '', '{}')
                on conflict (name, version, step) do update set seen_at = excluded.seen_at""";

    private static final String CAUGHT_UP =
            "delete from {schema}.saga_wait_step where name = ? and version = ? and step = ''";

    private static final String NEXT = """
            select b.is_behind, e.*
              from (select exists (select from {schema}.saga_wait_step where name = ? and version = ? and step = '')) b (is_behind)
              left join {schema}.saga_event_next(?, ?, ?) e on true""";

    private static final String VERSIONS = IndexedQuery.of("""
            select d.version, array_agg(t.type), max(d.seen_at) > now() - interval '1 minute',
                   (select true from {schema}.saga s
                     where s.name = d.name and s.version = d.version and s.status in ('RUNNING', 'COMPENSATING', 'STUCK')
                     limit 1)
              from {schema}.saga_wait_step d, unnest(d.types) t (type)
             where d.name = ? and d.version <> all(?::int[]) group by d.name, d.version""");

    private static final String TAKE = IndexedQuery.of("""
            delete from {schema}.saga_event
             where ctid = (select ctid from {schema}.saga_event where key = ? and name = ? and step = ?
                            order by position limit 1 for update)
            returning *""");

    /** Follows {@link #KEEP}, whose lock makes its row the last one of the match. */
    private static final String MOVE_BACK = IndexedQuery.of("""
            with kept as (
                delete from {schema}.saga_event
                 where ctid = (select ctid from {schema}.saga_event where key = ? and name = ? and step = ?
                                order by position desc limit 1)
                returning *)
            insert into {schema}.saga_event (position, name, step, key, identity, message_id, type, expires_at, delete_at,
                                             queue, exchange, routing_key, properties, body)
            overriding system value
            select ?, name, step, key, identity, message_id, type, expires_at, delete_at, queue, exchange, routing_key,
                   properties, body
              from kept""");

    private final Database database;
    private final Schema schema;

    public PostgresSagaWaits(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    @Override
    public boolean open(Connection transaction, UUID saga, Declared step, @Nullable String key, @Nullable Instant until)
            throws SQLException {
        var types = SqlArrays.of(transaction, "text", step.types(), type -> type);
        var end = until == null ? null : SqlArrays.time(until);
        try (var statement = prepare(transaction, OPEN, saga, step.saga(), step.step(), key, types, end);
                var row = statement.executeQuery()) {
            return row.next() && row.getBoolean(1);
        }
    }

    @Override
    public void close(Connection transaction, UUID saga, String step, long counted) throws SQLException {
        try (var statement = prepare(transaction, CLOSE, saga, step, counted)) {
            statement.execute();
        }
    }

    @Override
    public void keep(Connection transaction, Match match, Event event, Duration time) throws SQLException {
        var message = event.message();
        try (var statement = prepare(
                transaction,
                KEEP,
                match.saga(),
                match.step(),
                match.key(),
                event.source().toString(),
                event.id(),
                event.type(),
                time.toMillis(),
                message.queue(),
                StoredText.of(message.exchange()),
                StoredText.of(message.routingKey()),
                StoredProperties.write(message.properties()),
                message.body())) {
            statement.execute();
        }
    }

    @Override
    public List<Waiter> waiters(Connection transaction, Match match, @Nullable UUID after, int limit)
            throws SQLException {
        var from = after == null ? new UUID(0, 0) : after;
        try (var statement = prepare(transaction, WAITERS, match.saga(), match.step(), match.key(), from, limit);
                var rows = statement.executeQuery()) {
            var all = new ArrayList<Waiter>();
            while (rows.next())
                all.add(new Waiter(
                        rows.getObject(1, UUID.class), rows.getInt(2), rows.getString(3), rows.getBoolean(4)));
            return all;
        }
    }

    @Override
    public List<Definition> announce(List<Declared> steps) throws SQLException {
        return database.call(connection -> {
            try (var statement = prepare(
                            connection,
                            ANNOUNCE,
                            SqlArrays.of(connection, "text", steps, Declared::saga),
                            SqlArrays.of(connection, "int4", steps, Declared::version),
                            SqlArrays.of(connection, "text", steps, Declared::step),
                            SqlArrays.of(connection, "text", steps, step -> String.join(" ", step.types())));
                    var rows = statement.executeQuery()) {
                var behind = new ArrayList<Definition>();
                while (rows.next()) behind.add(new Definition(rows.getString(1), rows.getInt(2)));
                return behind;
            }
        });
    }

    @Override
    public boolean forget(int limit) throws SQLException {
        return database.call(connection -> {
            try (var statement = prepare(connection, FORGET, limit);
                    var row = statement.executeQuery()) {
                return row.next() && row.getInt(1) == limit;
            }
        });
    }

    @Override
    public List<Version> versionsBesides(String saga, List<Integer> known) throws SQLException {
        return database.call(connection -> {
            try (var statement =
                            prepare(connection, VERSIONS, saga, SqlArrays.of(connection, "int4", known, each -> each));
                    var rows = IndexedQuery.rows(statement)) {
                var all = new ArrayList<Version>();
                while (rows.next()) {
                    var types = List.of((String[]) rows.getArray(2).getArray());
                    all.add(new Version(rows.getInt(1), types, rows.getBoolean(3), rows.getBoolean(4)));
                }
                return all;
            }
        });
    }

    @Override
    public void setBehind(Connection transaction, Definition version, boolean isBehind) throws SQLException {
        try (var statement = prepare(transaction, isBehind ? BEHIND : CAUGHT_UP, version.name(), version.version())) {
            statement.execute();
        }
    }

    @Override
    public Next next(Connection transaction, UUID saga, Declared step, long after) throws SQLException {
        try (var statement = prepare(transaction, NEXT, step.saga(), step.version(), saga, step.step(), after);
                var row = statement.executeQuery()) {
            row.next();
            return new Next(row.getString("key") == null ? null : kept(row), row.getBoolean("is_behind"));
        }
    }

    @Override
    public @Nullable Kept take(Connection transaction, Match match) throws SQLException {
        try (var statement = prepare(transaction, TAKE, match.key(), match.saga(), match.step());
                var row = IndexedQuery.rows(statement)) {
            return row.next() ? kept(row) : null;
        }
    }

    @Override
    public void keepAt(Connection transaction, Match match, Event event, Duration time, long position)
            throws SQLException {
        keep(transaction, match, event, time);
        try (var statement = prepare(transaction, MOVE_BACK, match.key(), match.saga(), match.step(), position)) {
            statement.execute();
        }
    }

    private static Kept kept(ResultSet row) throws SQLException {
        return new Kept(row.getLong("position"), row.getString("key"), message(row));
    }

    private PreparedStatement prepare(Connection connection, String sql, @Nullable Object... values)
            throws SQLException {
        var statement = connection.prepareStatement(schema.in(sql));
        for (int i = 0; i < values.length; i++) statement.setObject(i + 1, values[i]);
        return statement;
    }

    private static IncomingMessage message(ResultSet row) throws SQLException {
        return new IncomingMessage(
                row.getString("queue"),
                row.getString("exchange"),
                row.getString("routing_key"),
                StoredProperties.read(row.getString("properties")),
                row.getBytes("body"));
    }
}
