package dev.tidings.postgres.internal.service;

import static java.util.Objects.requireNonNull;

import dev.tidings.Trouble;
import dev.tidings.internal.broker.KnownTopology.Kind;
import dev.tidings.internal.broker.KnownTopology.Part;
import dev.tidings.internal.broker.TopologyRecords;
import dev.tidings.internal.trouble.LostTopology;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Rows of {@code service_topology}. */
public record PostgresTopology(Database database, Schema schema) implements TopologyRecords {

    /** A service runs without rights on it. */
    public static final String TABLE = "service_topology";

    /** Selects the rows for {@link #lossIn}. */
    public static final String LOST = """
        select kind, name, lost_since, lost_until from {schema}.service_topology
         where lost_since is not null order by kind desc, name""";

    /**
     * The condition for the row {@code t} of a binding that must still exist. A move and {@code queues unbind} delete the
     * route from the service's record, and a later version records it anew.
     */
    public static final String IS_BOUND = """
        t.kind = 'binding' and t.name in (
            select concat_ws(' ', b.queue, b.exchange, b.routing_key) from {schema}.service_binding b
             group by 1 having min(b.recorded_at) <= t.seen_at and not bool_or(b.is_leaving))""";

    private static final String NO_RIGHT = "42501";

    private static final String READ = """
        select kind, name, seen_at, lost_until from {schema}.service_topology t
         where transport = ? and (kind in ('queue', 'exchange', 'marker') or (""" + IS_BOUND + "))";

    /** Writers take turns, because they could otherwise deadlock. The driver sends it as one transaction. */
    private static final String WRITE = """
        select pg_advisory_xact_lock(hashtext('tidings topology'), hashtext('{schema}'));
        insert into {schema}.service_topology as t
        select * from jsonb_populate_recordset(null::{schema}.service_topology, ?::jsonb)
            on conflict (kind, name, transport) do update
           set seen_at = greatest(t.seen_at, excluded.seen_at), lost_since = least(t.lost_since, excluded.lost_since),
               lost_until = case t.kind when 'marker' then excluded.lost_until
                                        else greatest(t.lost_until, excluded.lost_until) end;
        delete from {schema}.service_topology where seen_at < now() - interval '400 days' and lost_since is null""";

    @Override
    public Past read(String transport) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(READ))) {
                statement.setString(1, transport);
                var past = new Past(new HashMap<>(), new HashMap<>());
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) {
                        var part = partIn(rows);
                        var missedAt = part.kind() == Kind.MARKER ? SqlTimes.instant(rows, "lost_until") : null;
                        if (missedAt != null) past.missedMarkers().put(part, missedAt);
                        else past.seen().put(part, requireNonNull(SqlTimes.instant(rows, "seen_at")));
                    }
                }
                return past;
            }
        });
    }

    @Override
    public void write(String transport, Map<Part, Instant> seen, Map<Part, Instant> lost, Instant now) {
        var all = new HashMap<>(lost);
        all.putAll(seen);
        var rows = JsonNodeFactory.instance.arrayNode();
        all.forEach((part, time) -> {
            var row = rows.addObject()
                    .put("kind", part.kind().name().toLowerCase(Locale.ROOT))
                    .put("name", part.name())
                    .put("transport", transport)
                    .put("seen_at", time.toString());
            var since = lost.get(part);
            if (since != null) row.put("lost_until", now.toString());
            if (since != null && part.kind() != Kind.MARKER) row.put("lost_since", since.toString());
        });
        write(rows);
    }

    /** Only the function {@code work_due} reads this row. */
    @Override
    public void locate(String transport, String broker, Instant now) {
        var rows = JsonNodeFactory.instance.arrayNode();
        rows.addObject()
                .put("kind", "broker")
                .put("name", broker)
                .put("transport", transport)
                .put("seen_at", now.toString());
        write(rows);
    }

    private void write(ArrayNode rows) {
        database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(WRITE))) {
                statement.setString(1, rows.toString());
                return statement.execute();
            }
        });
    }

    /** Returns none if the role may not read the table. */
    public List<Trouble> losses() {
        return DatabaseOutage.ask(() -> {
            try {
                return database.call(this::lossesOn);
            } catch (SQLException e) {
                if (NO_RIGHT.equals(e.getSQLState())) return List.of();
                throw e;
            }
        });
    }

    private List<Trouble> lossesOn(Connection connection) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(LOST));
                var rows = statement.executeQuery()) {
            var all = new ArrayList<Trouble>();
            while (rows.next()) all.add(lossIn(rows));
            return all;
        }
    }

    public static Trouble lossIn(ResultSet row) throws SQLException {
        return LostTopology.trouble(
                partIn(row),
                requireNonNull(SqlTimes.instant(row, "lost_since")),
                requireNonNull(SqlTimes.instant(row, "lost_until")));
    }

    private static Part partIn(ResultSet row) throws SQLException {
        return new Part(Kind.valueOf(row.getString("kind").toUpperCase(Locale.ROOT)), row.getString("name"));
    }
}
