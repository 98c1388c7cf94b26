package dev.tidings.postgres.internal.outbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.Lanes;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.KnownServers;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Leases on lanes, by the database's clock. */
public final class PostgresLanes implements Lanes {

    private static final Logger log = LoggerFactory.getLogger(PostgresLanes.class);

    /**
     * Extends only leases that have not ended. Another instance may take a lane as soon as its lease ends. The select sees
     * the owner's own row as it was before.
     */
    private static final String RENEW = """
        with me as (
            insert into {schema}.outbox_relay (owner, expires_at, is_behind)
            values (?, clock_timestamp() + ? * interval '1 ms', ?)
            on conflict (owner) do update set expires_at = excluded.expires_at, is_behind = excluded.is_behind
            returning owner, is_behind),
        gone as (
            delete from {schema}.outbox_relay where expires_at < clock_timestamp() - interval '1 minute' returning owner),
        held as (
            update {schema}.outbox_lane set expires_at = clock_timestamp() + ? * interval '1 ms'
             where owner = ? and expires_at > clock_timestamp()
            returning lane, epoch)
        select alive.others + 1 as owners, alive.shares, held.lane, held.epoch,
               {server} as server, pg_postmaster_start_time() as started_at,
               (select string_agg(gone.owner, ', ') from gone where gone.owner <> me.owner) as gone,
               exists (select from {schema}.outbox_lane l
                        where l.lane = 0 and l.owner <> me.owner and l.expires_at > clock_timestamp()) as stands_by
          from me
         cross join lateral (select count(*) filter (where r.owner <> me.owner) as others,
                                    bool_or(r.is_behind and (r.owner <> me.owner or me.is_behind)) as shares
                               from {schema}.outbox_relay r where r.expires_at > clock_timestamp()) alive
          left join held on true""";

    /**
     * Skips locked rows, so that two instances can take different lanes at the same time. Restores missing lanes for
     * the next call: a copy of the schema without its rows has none. A join could repeat the search, and exceed the limit.
     */
    private static final String TAKE = """
        with restored as (
            insert into {schema}.outbox_lane (lane)
            select n from generate_series(0, 63) n except select lane from {schema}.outbox_lane order by 1
            on conflict do nothing)
        update {schema}.outbox_lane l
           set owner = ?, epoch = epoch + 1, expires_at = clock_timestamp() + ? * interval '1 ms'
         where l.lane = any(array(select lane from {schema}.outbox_lane
                                   where expires_at < clock_timestamp()
                                   order by lane limit ? for update skip locked))
        returning l.lane, l.epoch""";

    private static final String RELEASE = """
        update {schema}.outbox_lane set owner = null, expires_at = '-infinity'
         where owner = ? and lane = any(?)""";

    private static final String LEAVE = """
        with gone as (delete from {schema}.outbox_relay where owner = ?)
        update {schema}.outbox_lane set owner = null, expires_at = '-infinity' where owner = ?""";

    private final Database database;
    private final String renew;
    private final String take;
    private final String release;
    private final String leave;
    private volatile @Nullable Server reservingOn;

    /** An insert compares only the start, because the id is expensive to compute. */
    record Server(long id, Instant startedAt) {}

    public PostgresLanes(Database database, Schema schema) {
        this.database = database;
        this.renew = schema.in(KnownServers.in(RENEW));
        this.take = schema.in(TAKE);
        this.release = schema.in(RELEASE);
        this.leave = schema.in(LEAVE);
    }

    @Override
    public Renewal renew(String owner, Duration lease, boolean isBehind) throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(renew)) {
                statement.setString(1, owner);
                statement.setLong(2, lease.toMillis());
                statement.setBoolean(3, isBehind);
                statement.setLong(4, lease.toMillis());
                statement.setString(5, owner);
                return share(statement);
            }
        });
    }

    /** Returns the server of the last renewal. Null before the first one. */
    @Nullable
    Server reservingOn() {
        return reservingOn;
    }

    private Renewal share(PreparedStatement statement) throws SQLException {
        int owners = 1;
        int share = 0;
        var held = new HashMap<Integer, Long>();
        try (var rows = statement.executeQuery()) {
            while (rows.next()) {
                owners = rows.getInt("owners");
                if (rows.isFirst()) reportGone(rows.getString("gone"));
                if (rows.isFirst())
                    reservingOn =
                            new Server(rows.getLong("server"), requireNonNull(SqlTimes.instant(rows, "started_at")));
                if (rows.getBoolean("shares")) share = Math.ceilDiv(Lane.COUNT, owners);
                else share = rows.getBoolean("stands_by") ? 0 : Lane.COUNT;
                int lane = rows.getInt("lane");
                if (!rows.wasNull()) held.put(lane, rows.getLong("epoch"));
            }
        }
        return new Renewal(held, owners, share);
    }

    /** No broker can refuse the bytes that a dead sender has left in the network. */
    private static void reportGone(@Nullable String owners) {
        if (owners != null)
            log.warn(
                    "instance has vanished without a shutdown, owner={}; its unconfirmed messages are sent again. A consumer"
                            + " without an inbox may get such a copy after later messages of its subject",
                    owners);
    }

    @Override
    public Map<Integer, Long> take(String owner, int atMost, Duration lease) throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(take)) {
                statement.setString(1, owner);
                statement.setLong(2, lease.toMillis());
                statement.setInt(3, atMost);
                var taken = new HashMap<Integer, Long>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) taken.put(rows.getInt(1), rows.getLong(2));
                }
                return taken;
            }
        });
    }

    @Override
    public void release(String owner, Collection<Integer> lanes) throws SQLException {
        database.call(connection -> {
            try (var statement = connection.prepareStatement(release)) {
                statement.setString(1, owner);
                statement.setArray(2, SqlArrays.of(connection, "int2", lanes, lane -> lane));
                return statement.executeUpdate();
            }
        });
    }

    @Override
    public void leave(String owner) throws SQLException {
        database.call(connection -> {
            try (var statement = connection.prepareStatement(leave)) {
                statement.setString(1, owner);
                statement.setString(2, owner);
                return statement.executeUpdate();
            }
        });
    }
}
