package dev.tidings.postgres;

import dev.tidings.Correlation;
import dev.tidings.MessageProperties;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.store.OutboxRecord;
import dev.tidings.spi.store.OutboxRecord.Wait;
import dev.tidings.spi.store.OutboxRecords;
import dev.tidings.spi.store.PendingMessage;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The relay's side of the outbox. Each statement checks that the owner still has the lane, so a fenced relay changes
 * nothing. On another server, the ids of its claims may belong to other rows, so it changes nothing there either.
 */
final class PostgresOutboxRecords implements OutboxRecords {

    private static final String CLAIM =
            "select *, {server} as server from {schema}.outbox_claim(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

    private static final String REMOVE =
            "select {schema}.outbox_remove(?, ?, ?, ?) where {server} = coalesce(?, {server})";

    private static final String HOLD = """
        select {schema}.outbox_hold(?, ?::smallint[], ?::bigint[], ?::bigint[], ?::boolean[], ?::text[])
         where {server} = coalesce(?, {server})""";

    /** Ends the leases of an owner, so that it forgets its positions. */
    private static final String EXPEL =
            "update {schema}.outbox_lane set owner = null, expires_at = '-infinity' where owner = ?";

    private static final String FREE_STRANDED = "select * from {schema}.outbox_free_stranded(?, ?, ?, ?, ?)";

    /** Each place costs one look-up in an index. */
    private static final int PLACES_AT_A_LOOK = 100;

    private final Database database;
    private final Sequences sequences;
    private final String claim;
    private final String remove;
    private final String hold;
    private final String freeStranded;
    private final String expel;
    private final KnownServers<String> servers = new KnownServers<>(); // by owner

    PostgresOutboxRecords(Database database, Schema schema, Sequences sequences) {
        this.database = database;
        this.sequences = sequences;
        this.claim = schema.in(KnownServers.in(CLAIM));
        this.remove = schema.in(KnownServers.in(REMOVE));
        this.hold = schema.in(KnownServers.in(HOLD));
        this.freeStranded = schema.in(FREE_STRANDED);
        this.expel = schema.in(EXPEL);
    }

    @Override
    public Claim claim(String owner, List<Position> positions, Limit limit) throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(claim)) {
                int i = 0;
                statement.setString(++i, owner);
                statement.setArray(++i, SqlArrays.of(connection, "int2", positions, Position::lane));
                statement.setArray(++i, SqlArrays.of(connection, "int8", positions, Position::epoch));
                statement.setArray(++i, SqlArrays.of(connection, "int8", positions, Position::after));
                statement.setArray(
                        ++i,
                        SqlArrays.of(
                                connection,
                                "int8",
                                positions,
                                each -> each.sweep().after()));
                statement.setArray(
                        ++i,
                        SqlArrays.of(
                                connection,
                                "int8",
                                positions,
                                each -> each.sweep().to()));
                var wanted = wanted(positions);
                statement.setArray(++i, SqlArrays.of(connection, "int2", wanted, OutboxRecord.Key::lane));
                statement.setArray(++i, SqlArrays.of(connection, "int8", wanted, OutboxRecord.Key::id));
                statement.setInt(++i, limit.rows());
                statement.setLong(++i, limit.bytes());
                return onKnownServer(connection, owner, claimed(statement, limit));
            }
        });
    }

    private record Answer(long server, Claim claim) {}

    private Claim onKnownServer(Connection connection, String owner, Answer answer) throws SQLException {
        if (servers.isAnother(owner, answer.server())) {
            try (var statement = connection.prepareStatement(expel)) {
                statement.setString(1, owner);
                statement.executeUpdate();
            }
        }
        sequences.nowAndThen(connection, answer.server());
        servers.arriveAt(owner, answer.server());
        return answer.claim();
    }

    private static List<OutboxRecord.Key> wanted(List<Position> positions) {
        var keys = new ArrayList<OutboxRecord.Key>();
        for (var position : positions)
            for (var id : position.ids()) keys.add(new OutboxRecord.Key(position.lane(), id));
        return keys;
    }

    private static Answer claimed(PreparedStatement statement, Limit limit) throws SQLException {
        long server = 0;
        long xmin = 0;
        long xmax = 0;
        long swept = 0;
        long wanted = 0;
        long came = 0;
        var records = new ArrayList<OutboxRecord>();
        try (var rows = statement.executeQuery()) {
            while (rows.next()) {
                server = rows.getLong("server");
                xmin = rows.getLong("xmin");
                xmax = rows.getLong("xmax");
                swept = rows.getLong("swept");
                if (rows.getObject("id") == null) break; // only the snapshot
                wanted = rows.getLong("wanted");
                if (rows.getInt("part") == 1) came++;
                records.add(record(rows));
            }
        }
        return new Answer(server, new Claim(xmin, xmax, came == wanted && swept < limit.rows(), records));
    }

    private static OutboxRecord record(ResultSet row) throws SQLException {
        var properties = new MessageProperties(
                row.getString("content_type"),
                null,
                row.getString("message_id"),
                row.getString("correlation_id"),
                null,
                row.getString("type"),
                row.getString("source"),
                row.getObject("time", OffsetDateTime.class).toInstant(),
                trace(row.getString("traceparent"), row.getString("tracestate")));
        var message = new OutgoingMessage(
                row.getString("exchange"),
                row.getString("routing_key"),
                OutboxHeaders.unpacked(properties),
                row.getBytes("body"));
        long behind = row.getLong("behind");
        return new OutboxRecord(
                row.getInt("lane"),
                row.getLong("id"),
                new PendingMessage(message, row.getString("subject"), row.getBoolean("must_route")),
                behind == 0 ? null : behind,
                row.getBoolean("held"),
                row.getInt("attempts"),
                Duration.ofMillis(row.getLong("age_ms")));
    }

    private static Map<String, Object> trace(@Nullable String parent, @Nullable String state) {
        if (parent == null) return Map.of();
        return state == null
                ? Map.of(Correlation.TRACEPARENT, parent)
                : Map.of(Correlation.TRACEPARENT, parent, Correlation.TRACESTATE, state);
    }

    @Override
    public int remove(String owner, Collection<Settled> rows) throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(remove)) {
                statement.setString(1, owner);
                statement.setArray(
                        2,
                        SqlArrays.of(
                                connection,
                                "int2",
                                rows,
                                settled -> settled.row().lane()));
                statement.setArray(
                        3,
                        SqlArrays.of(
                                connection,
                                "int8",
                                rows,
                                settled -> settled.row().id()));
                statement.setArray(4, SqlArrays.of(connection, "int8", rows, Settled::epoch));
                statement.setObject(5, servers.of(owner), Types.BIGINT);
                try (var removed = statement.executeQuery()) {
                    return removed.next() ? removed.getInt(1) : 0;
                }
            }
        });
    }

    @Override
    public void hold(String owner, Collection<OutboxRecord.Held> rows) throws SQLException {
        database.call(connection -> {
            try (var statement = connection.prepareStatement(hold)) {
                statement.setString(1, owner);
                statement.setArray(
                        2,
                        SqlArrays.of(
                                connection, "int2", rows, held -> held.key().lane()));
                statement.setArray(
                        3,
                        SqlArrays.of(
                                connection, "int8", rows, held -> held.key().id()));
                statement.setArray(4, SqlArrays.of(connection, "int8", rows, held -> delayMillis(held.until())));
                statement.setArray(
                        5, SqlArrays.of(connection, "bool", rows, held -> held.until() instanceof Wait.ForAPerson));
                statement.setArray(6, SqlArrays.of(connection, "text", rows, OutboxRecord.Held::reason));
                statement.setObject(7, servers.of(owner), Types.BIGINT);
                return statement.execute();
            }
        });
    }

    private static @Nullable Long delayMillis(Wait wait) {
        return switch (wait) {
            case Wait.For(var delay) -> delay.toMillis();
            case Wait.Behind() -> null;
            case Wait.ForAPerson() -> null;
        };
    }

    @Override
    public Place freeStranded(String owner, Place from) throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(freeStranded)) {
                statement.setString(1, owner);
                statement.setInt(2, from.lane());
                statement.setLong(3, from.obstacle());
                statement.setString(4, from.subject());
                statement.setInt(5, PLACES_AT_A_LOOK);
                try (var row = statement.executeQuery()) {
                    return row.next() ? new Place(row.getInt(1), row.getLong(2), row.getString(3)) : Place.FIRST;
                }
            }
        });
    }
}
