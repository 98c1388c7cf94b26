package dev.tidings.postgres.internal.outbox;

import dev.tidings.MessageProperties;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecord.Wait;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.KnownServers;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Sequences;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.spi.OutgoingMessage;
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
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The relay's side of the outbox. Each statement checks that the owner still has the lane, so a fenced relay changes
 * nothing. On another server, the ids of its claims may belong to other rows, so it changes nothing there either.
 */
public final class PostgresOutboxRecords implements OutboxRecords {

    private static final String CLAIM = """
        select *, {server} as server, {leased} as leased
          from {schema}.outbox_claim_new(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";

    /**
     * Is false if one of these leases runs out before the claim ends: the statement's snapshot is older than that of the
     * function, and the clock is read after it. The function shows no rows of a lane without a lease, as if they were gone.
     */
    private static final String LEASED = """
        clock_timestamp() < (
            select min(coalesce((select l.expires_at from {schema}.outbox_lane l
                                  where l.lane between p.lane and p.lane and l.owner = ? and l.epoch = p.epoch
                                  order by l.lane desc limit 1), '-infinity'))
              from unnest(?::smallint[], ?::bigint[]) p(lane, epoch))""";

    private static final String REMOVE =
            "select {schema}.outbox_remove(?, ?, ?, ?) where {server} = coalesce(?, {server})";

    private static final String HOLD = """
        select {schema}.outbox_hold(?, ?::smallint[], ?::bigint[], ?::bigint[], ?::boolean[], ?::text[])
         where {server} = coalesce(?, {server})""";

    /** Ends the leases of an owner, so that it forgets its positions. */
    private static final String EXPEL =
            "update {schema}.outbox_lane set owner = null, expires_at = '-infinity' where owner = ?";

    private static final String FREE_STRANDED = "select * from {schema}.outbox_free_stranded(?, ?, ?, ?, ?)";

    /** Stores nothing on another server than that of the owner's claims, because it may draw their ids again. */
    private static final String STORE_FLOORS =
            "select {schema}.outbox_store_floors(?, server, ?, ?, ?) from {server} s(server) where server = ?";

    private static final String TAKE_FLOORS = """
        select server, f.lane, f.epoch, f.id
          from {server} s(server) left join {schema}.outbox_take_floors(?, server, ?) f on true""";

    /** Each place costs one look-up in an index. */
    private static final int PLACES_AT_A_LOOK = 100;

    private final Database database;
    private final Sequences sequences;
    private final String claimNew;
    private final String claimBelow;
    private final String remove;
    private final String hold;
    private final String freeStranded;
    private final String expel;
    private final String storeFloors;
    private final String takeFloors;
    private final OutboxWriters writers;

    private final KnownServers<String> servers = new KnownServers<>(); // by owner

    public PostgresOutboxRecords(Database database, Schema schema, Sequences sequences) {
        this.database = database;
        this.sequences = sequences;

        this.claimNew = schema.in(KnownServers.in(CLAIM.replace("{leased}", "true")));
        this.claimBelow = schema.in(KnownServers.in(CLAIM.replace("{leased}", LEASED)));
        this.remove = schema.in(KnownServers.in(REMOVE));
        this.hold = schema.in(KnownServers.in(HOLD));
        this.freeStranded = schema.in(FREE_STRANDED);
        this.expel = schema.in(EXPEL);
        this.storeFloors = schema.in(KnownServers.in(STORE_FLOORS));
        this.takeFloors = schema.in(KnownServers.in(TAKE_FLOORS));
        this.writers = new OutboxWriters(schema);
    }

    @Override
    public Claim claim(String owner, List<Position> positions, Limit limit) throws SQLException {
        var below = positions.stream().filter(Position::looksBelow).toList();
        var claimed = database.call(connection -> {
            long oldestWriter = writers.oldestBefore(connection, positions);
            try (var statement = connection.prepareStatement(below.isEmpty() ? claimNew : claimBelow)) {
                int i = 0;
                if (!below.isEmpty()) {
                    statement.setString(++i, owner);
                    statement.setObject(++i, lanes(below, Position::lane));
                    statement.setObject(++i, longs(below, Position::epoch));
                }
                statement.setString(++i, owner);
                statement.setObject(++i, lanes(positions, Position::lane));
                statement.setObject(++i, longs(positions, Position::epoch));
                statement.setObject(++i, longs(positions, Position::after));
                statement.setObject(++i, longs(positions, each -> each.sweep().after()));
                statement.setObject(++i, longs(positions, each -> each.sweep().to()));
                var wanted = wanted(positions);
                statement.setObject(++i, lanes(wanted, OutboxRecord.Key::lane));
                statement.setObject(++i, longs(wanted, OutboxRecord.Key::id));
                statement.setInt(++i, limit.rows());
                statement.setLong(++i, limit.bytes());
                var answer = claimed(statement, limit, oldestWriter);
                checkServer(connection, owner, answer.server());
                return answer;
            }
        });
        return known(owner, claimed);
    }

    /** The driver sends arrays of primitives in binary form, which the server need not parse. */
    static <T> long[] longs(Collection<T> values, ToLongFunction<T> column) {
        var array = new long[values.size()];
        int i = 0;
        for (var value : values) array[i++] = column.applyAsLong(value);
        return array;
    }

    static <T> short[] lanes(Collection<T> values, ToIntFunction<T> column) {
        var array = new short[values.size()];
        int i = 0;
        for (var value : values) array[i++] = (short) column.applyAsInt(value);
        return array;
    }

    private record Answer<T>(long server, T value) {}

    private void checkServer(Connection connection, String owner, long server) throws SQLException {
        if (servers.isAnother(owner, server)) {
            try (var statement = connection.prepareStatement(expel)) {
                statement.setString(1, owner);
                statement.executeUpdate();
            }
        }
        sequences.nowAndThen(connection, server);
    }

    /** Throws on another server. Call it after the commit, because a failure before would roll {@link #EXPEL} back. */
    private <T> T known(String owner, Answer<T> answer) throws SQLException {
        servers.arriveAt(owner, answer.server());
        return answer.value();
    }

    private static List<OutboxRecord.Key> wanted(List<Position> positions) {
        var keys = new ArrayList<OutboxRecord.Key>();
        for (var position : positions)
            for (var id : position.ids()) keys.add(new OutboxRecord.Key(position.lane(), id));
        return keys;
    }

    private Answer<Claim> claimed(PreparedStatement statement, Limit limit, long oldestWriter) throws SQLException {
        long server = 0;
        long xmin = 0;
        long xmax = 0;
        long swept = 0;
        long wanted = 0;
        long came = 0;
        boolean leased = false;
        var records = new ArrayList<OutboxRecord>();
        try (var rows = statement.executeQuery()) {
            while (rows.next()) {
                server = rows.getLong("server");
                xmin = rows.getLong("xmin");
                xmax = rows.getLong("xmax");
                swept = rows.getLong("swept");
                leased = rows.getBoolean("leased");
                if (rows.getObject("id") == null) break; // only the snapshot
                wanted = rows.getLong("wanted");
                if (rows.getInt("part") == 1) came++;
                records.add(record(rows));
            }
        }
        writers.saw(xmin, xmax);
        xmin = Math.max(xmin, Math.min(oldestWriter, xmax));
        boolean complete = leased && came == wanted && swept < limit.rows();
        return new Answer<>(server, new Claim(xmin, xmax, complete, records));
    }

    public static OutgoingMessage messageIn(ResultSet row) throws SQLException {
        var properties = new MessageProperties(
                row.getString("media_type"),
                null,
                row.getString("message_id"),
                row.getString("correlation_id"),
                null,
                row.getString("type"),
                row.getString("source"),
                row.getObject("time", OffsetDateTime.class).toInstant(),
                OutboxHeaders.in(row));
        return new OutgoingMessage(
                row.getString("exchange"), row.getString("routing_key"), properties, row.getBytes("body"));
    }

    private static OutboxRecord record(ResultSet row) throws SQLException {
        var message = messageIn(row);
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

    @Override
    public int remove(String owner, Collection<Settled> rows) throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(remove)) {
                statement.setString(1, owner);
                statement.setObject(2, lanes(rows, settled -> settled.row().lane()));
                statement.setObject(3, longs(rows, settled -> settled.row().id()));
                statement.setObject(4, longs(rows, Settled::epoch));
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

    @Override
    public void storeFloors(String owner, Collection<Floor> floors) throws SQLException {
        database.call(connection -> {
            try (var statement = connection.prepareStatement(storeFloors)) {
                statement.setString(1, owner);
                statement.setObject(2, lanes(floors, Floor::lane));
                statement.setObject(3, longs(floors, Floor::epoch));
                statement.setObject(4, longs(floors, Floor::id));
                statement.setObject(5, servers.of(owner), Types.BIGINT);
                return statement.execute();
            }
        });
    }

    @Override
    public List<Floor> takeFloors(String owner, Collection<Integer> lanes) throws SQLException {
        Answer<List<Floor>> taken = database.call(connection -> {
            long server = 0;
            var floors = new ArrayList<Floor>();
            try (var statement = connection.prepareStatement(takeFloors)) {
                statement.setString(1, owner);
                statement.setObject(2, lanes(lanes, lane -> lane));
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) {
                        server = rows.getLong(1);
                        int lane = rows.getInt(2);
                        if (!rows.wasNull()) floors.add(new Floor(lane, rows.getLong(3), rows.getLong(4)));
                    }
                }
            }
            checkServer(connection, owner, server); // a floor is a position, too
            return new Answer<>(server, floors);
        });
        return known(owner, taken);
    }
}
