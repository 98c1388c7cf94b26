package dev.tidings.postgres.internal.eventstore;

import dev.tidings.ConfigurationException;
import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.KnownServers;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.postgres.internal.jdbc.StoredText;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Rows of {@code event_projection} and {@code event_parked}, for those who run projections. */
public final class PostgresProjectionLog implements ProjectionLog {

    /** Names are resolved with the search path of the application, because an operator's tool has another one. */
    private static final String REGISTER = """
        with named as (
            select coalesce(array_agg(coalesce((select format('%I.%I', n.nspname, c.relname)
                                                  from pg_class c join pg_namespace n on n.oid = c.relnamespace
                                                 where c.oid = to_regclass(u.name)), u.name) order by u.i), '{}') as names
              from unnest(?::text[]) with ordinality u (name, i))
        select {schema}.event_projection_register(?, ?, ?, ?, ?, names[1:cardinality(names) / 2], names[cardinality(names) / 2 + 1:])
          from named""";

    private static final String DEFINE = "select {schema}.event_projection_define(?, ?)";

    private static final String RENAME = "select {schema}.event_projection_rename(?, ?)";

    private static final String CLAIM = KnownServers.in("""
        select {server} as server, c.*
          from (select) one left join {schema}.event_projection_claim(?, ?, ?, ?, ? * interval '1 millisecond') c on true""");

    private static final String HOLD = KnownServers.in("""
        select {server} as server, h.*
          from (select) one left join {schema}.event_projection_hold(?, ?, ?, ?, ? * interval '1 millisecond') h on true""");

    private static final String BEGIN_ATTEMPT = """
        update {schema}.event_projection set attempts = case when attempted = ? then attempts + 1 else 1 end, attempted = ?
         where name = ? and shard = ? and epoch = ?
        returning attempts""";

    private static final String END_ATTEMPT = """
        update {schema}.event_projection set attempts = attempts - 1
         where name = ? and shard = ? and attempted = ? and attempts > 0""";

    private static final String OPEN_ATTEMPTS =
            "select attempts from {schema}.event_projection where name = ? and shard = ? and epoch = ? and attempted = ?";

    /** A lease that was given back stays free. */
    private static final String EXTEND = """
        update {schema}.event_projection set expires_at = clock_timestamp() + ? * interval '1 millisecond'
         where name = ? and shard = ? and epoch = ? and expires_at > '-infinity'""";

    private static final String ADVANCE =
            "update {schema}.event_projection set position = ? where name = ? and shard = ?";

    private static final String LOWEST =
            "select coalesce(min(position), 0) from {schema}.event_projection where name = ?";

    private static final String PARK = """
        insert into {schema}.event_parked (projection, shard, stream_type, stream_id, version, why, is_wanted, awaited)
        values (?, ?, ?, ?, ?, ?, ?, ?)
        on conflict (projection, shard, stream_type, stream_id)
        do update set version = excluded.version, why = excluded.why, is_wanted = excluded.is_wanted,
            awaited = excluded.awaited, retries = 0""";

    private static final String BEGIN_RETRY = """
        update {schema}.event_parked set retries = retries + 1
         where projection = ? and shard = ? and stream_type = ? and stream_id = ?""";

    private static final String RELEASE =
            "delete from {schema}.event_parked where projection = ? and shard = ? and stream_type = ? and stream_id = ?";

    private static final String PARKED = """
        select * from {schema}.event_parked
         where projection = ? and shard = ?
         order by stream_type, stream_id""";

    /** Finds the event with {@code event_read}, whose plan stays good when the table grows. */
    private static final String HAS_APPLIED = """
        select exists (select from (values (?::text, ?::text, ?::text, ?::bigint)) wanted (name, type, id, version)
                        cross join {schema}.event_read(wanted.type, wanted.id, wanted.version - 1, 1) e
                         join {schema}.event_projection p on p.shard = {schema}.event_shard(e.stream_type, e.stream_id, p.shards)
                        where (p.name = wanted.name or regexp_replace(wanted.name, '\\.v\\d+$', '') = any(p.former_names)
                               and substring(wanted.name from '\\.v\\d+$') is not distinct from substring(p.name from '\\.v\\d+$'))
                          and e.version = wanted.version and p.position >= e.position
                          and not exists (select from {schema}.event_parked l
                                           where l.projection = p.name and l.shard = p.shard and l.stream_type = e.stream_type
                                             and l.stream_id = e.stream_id and l.version <= e.version))""";

    private static final int FROZEN_LEASES = 6;

    /** In milliseconds. A client that works may need so long between two statements. */
    private static final long SHORTEST_SILENCE = 5_000;

    private final Database database;
    private final Schema schema;
    private final KnownServers<Reader> servers = new KnownServers<>();

    /** An owner has read its events and its position on one server, and must not apply them on another. */
    private record Reader(Shard shard, String owner) {}

    public PostgresProjectionLog(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    @Override
    public void define(Connection transaction, String projection, Set<String> types) throws SQLException {
        try (var statement = transaction.prepareStatement(schema.in(DEFINE))) {
            statement.setString(1, projection);
            statement.setArray(2, textArray(transaction, types));
            statement.execute();
        }
    }

    /** The order is always the same, because SQL compares arrays with their order. */
    private static Array textArray(Connection connection, Collection<String> texts) throws SQLException {
        return SqlArrays.of(connection, "text", texts.stream().sorted().toList(), text -> text);
    }

    @Override
    public void register(Registration registration) {
        var names = new ArrayList<>(new TreeSet<>(registration.tables().keySet()));
        for (var view : List.copyOf(names)) names.add(registration.tables().get(view));
        int shards = database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(REGISTER))) {
                statement.setArray(1, SqlArrays.of(connection, "text", names, name -> name));
                statement.setString(2, registration.projection());
                statement.setString(3, registration.family());
                statement.setInt(4, registration.shards());
                statement.setBoolean(5, registration.isFirst());
                statement.setBoolean(6, registration.startsNow());
                try (var row = statement.executeQuery()) {
                    row.next();
                    return row.getInt(1);
                }
            }
        });
        if (shards != registration.shards())
            throw new ConfigurationException("Projection " + registration.projection() + " has " + shards
                    + " shards since its first start, and the application declares " + registration.shards()
                    + ". Declare " + shards + ", or give the projection another version.");
    }

    @Override
    public List<Known> known() {
        return database.ask(new KnownProjections(schema)::all);
    }

    @Override
    public boolean hasRows(String table) {
        return database.ask(connection -> KnownProjections.hasRows(connection, table));
    }

    @Override
    public void rename(String family, String to) {
        database.askPatiently(connection -> SqlTexts.strings(connection, schema.in(RENAME), family, to));
    }

    @Override
    public @Nullable Lease claim(Shard shard, Owner owner, Duration lease) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(CLAIM))) {
                statement.setString(1, shard.projection());
                statement.setInt(2, shard.number());
                statement.setString(3, owner.name());
                statement.setArray(4, textArray(connection, owner.types()));
                statement.setLong(5, lease.toMillis());
                try (var row = statement.executeQuery()) {
                    row.next();
                    servers.arriveAt(new Reader(shard, owner.name()), row.getLong("server"));
                    return row.getObject("epoch") == null ? null : lease(row, shard, owner.name(), lease);
                }
            }
        });
    }

    private static Lease lease(ResultSet row, Shard shard, String owner, Duration length) throws SQLException {
        var types = (String[]) row.getArray("types").getArray();
        return new Lease(
                shard,
                owner,
                row.getLong("epoch"),
                row.getLong("position"),
                length,
                row.getBoolean("has_owner_died"),
                new Definition(row.getInt("definition"), Set.of(types)));
    }

    @Override
    public int beginAttempt(Lease lease, long position) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(BEGIN_ATTEMPT))) {
                statement.setLong(1, position);
                statement.setLong(2, position);
                statement.setString(3, lease.shard().projection());
                statement.setInt(4, lease.shard().number());
                statement.setLong(5, lease.epoch());
                try (var row = statement.executeQuery()) {
                    return row.next() ? row.getInt(1) : 0;
                }
            }
        });
    }

    @Override
    public void endAttempt(Lease lease, long position) {
        database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(END_ATTEMPT))) {
                statement.setString(1, lease.shard().projection());
                statement.setInt(2, lease.shard().number());
                statement.setLong(3, position);
                return statement.executeUpdate();
            }
        });
    }

    @Override
    public int openAttempts(Lease lease, long position) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(OPEN_ATTEMPTS))) {
                statement.setString(1, lease.shard().projection());
                statement.setInt(2, lease.shard().number());
                statement.setLong(3, lease.epoch());
                statement.setLong(4, position);
                try (var row = statement.executeQuery()) {
                    return row.next() ? row.getInt(1) : 0;
                }
            }
        });
    }

    @Override
    public @Nullable Permit hold(Connection transaction, Lease lease) throws SQLException {
        try (var statement = transaction.prepareStatement(schema.in(HOLD))) {
            statement.setString(1, lease.shard().projection());
            statement.setInt(2, lease.shard().number());
            statement.setLong(3, lease.epoch());
            statement.setInt(4, lease.definition().number());
            statement.setLong(5, Math.max(SHORTEST_SILENCE, lease.length().toMillis() * FROZEN_LEASES));
            try (var row = statement.executeQuery()) {
                row.next();
                servers.arriveAt(new Reader(lease.shard(), lease.owner()), row.getLong("server"));
                if (row.getObject("position") == null) return null;
                var halt = row.getObject("halts_at", Long.class);
                return new Permit(
                        row.getLong("position"), row.getBoolean("is_live"), halt == null ? Long.MAX_VALUE : halt);
            }
        }
    }

    @Override
    public void extend(Connection transaction, Lease lease) throws SQLException {
        try (var statement = transaction.prepareStatement(schema.in(EXTEND))) {
            statement.setLong(1, lease.length().toMillis());
            statement.setString(2, lease.shard().projection());
            statement.setInt(3, lease.shard().number());
            statement.setLong(4, lease.epoch());
            statement.executeUpdate();
        }
    }

    @Override
    public void advance(Connection transaction, Shard shard, long position) throws SQLException {
        try (var statement = transaction.prepareStatement(schema.in(ADVANCE))) {
            statement.setLong(1, position);
            statement.setString(2, shard.projection());
            statement.setInt(3, shard.number());
            statement.executeUpdate();
        }
    }

    @Override
    public void park(Connection transaction, Shard shard, ParkedStream parked, @Nullable String awaited)
            throws SQLException {
        try (var statement = transaction.prepareStatement(schema.in(PARK))) {
            setStream(statement, shard, parked.stream());
            statement.setLong(5, parked.version());
            statement.setString(6, StoredText.of(parked.why()));
            statement.setBoolean(7, parked.isRetryRequested());
            statement.setString(8, awaited);
            statement.executeUpdate();
        }
    }

    private static void setStream(PreparedStatement statement, Shard shard, StreamId stream) throws SQLException {
        statement.setString(1, shard.projection());
        statement.setInt(2, shard.number());
        statement.setString(3, stream.type());
        statement.setString(4, stream.id());
    }

    static void setStream(PreparedStatement statement, String projection, StreamId stream) throws SQLException {
        statement.setString(1, projection);
        statement.setString(2, stream.type());
        statement.setString(3, stream.id());
    }

    @Override
    public void beginRetry(Connection transaction, Shard shard, StreamId stream) throws SQLException {
        try (var statement = transaction.prepareStatement(schema.in(BEGIN_RETRY))) {
            setStream(statement, shard, stream);
            statement.executeUpdate();
        }
    }

    @Override
    public void release(Connection transaction, Shard shard, StreamId stream) throws SQLException {
        try (var statement = transaction.prepareStatement(schema.in(RELEASE))) {
            setStream(statement, shard, stream);
            statement.executeUpdate();
        }
    }

    @Override
    public long lowestPosition(String projection) {
        return database.ask(connection -> Long.parseLong(
                SqlTexts.strings(connection, schema.in(LOWEST), projection).getFirst()));
    }

    @Override
    public List<Parked> parked(Shard shard) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(PARKED))) {
                statement.setString(1, shard.projection());
                statement.setInt(2, shard.number());
                var parked = new ArrayList<Parked>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next())
                        parked.add(new Parked(parked(rows), rows.getString("awaited"), rows.getInt("retries")));
                }
                return parked;
            }
        });
    }

    static ParkedStream parked(ResultSet row) throws SQLException {
        return new ParkedStream(
                new StreamId(row.getString("stream_type"), row.getString("stream_id")),
                row.getLong("version"),
                row.getString("why"),
                row.getBoolean("is_wanted"));
    }

    @Override
    public boolean hasApplied(String projection, StreamId stream, long version) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(HAS_APPLIED))) {
                setStream(statement, projection, stream);
                statement.setLong(4, version);
                try (var row = statement.executeQuery()) {
                    return row.next() && row.getBoolean(1);
                }
            }
        });
    }
}
