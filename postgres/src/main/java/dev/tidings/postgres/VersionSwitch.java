package dev.tidings.postgres;

import static java.util.stream.Collectors.joining;

import dev.tidings.eventstore.Projections.Differences;
import dev.tidings.eventstore.SwitchResult;
import dev.tidings.eventstore.SwitchResult.Difference;
import dev.tidings.eventstore.SwitchResult.Different;
import dev.tidings.eventstore.SwitchResult.NotReady;
import dev.tidings.eventstore.SwitchResult.Switched;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * The switch of a projection to another version. Not thread-safe; for one switch.
 *
 * <p>First, both versions halt at the same position, so that their tables are comparable. Then one transaction locks
 * their rows, compares the tables and replaces the views.
 */
final class VersionSwitch {

    /** Selects the rows of the wanted version and of the live one. */
    private static final String BOTH = """
        select name, shard, position, is_live, views, tables, halts_at
          from {schema}.event_projection
         where not is_retired
           and family = (select family from {schema}.event_projection where name = ? limit 1)
           and (name = ? or is_live)
         order by name, shard""";

    private static final String BOTH_LOCKED = BOTH + " for update";

    private static final String PARKED = "select exists (select from {schema}.event_parked where projection = any(?))";

    /**
     * The halt expires if this process dies. The subquery for the horizon runs once, so all shards halt at the same
     * position.
     */
    private static final String HALT = """
        update {schema}.event_projection p
           set halts_until = clock_timestamp() + ? * interval '1 millisecond',
               halts_at = greatest((select {schema}.event_horizon()),
                                   (select max(position) from {schema}.event_projection where name = any(?)))
         where name = any(?)""";

    private static final String GO_ON =
            "update {schema}.event_projection set halts_at = null, halts_until = null where name = any(?)";

    private static final String MAKE_LIVE = """
        update {schema}.event_projection set is_live = (name = ?), halts_at = null, halts_until = null
         where family = (select family from {schema}.event_projection where name = ? limit 1)""";

    private static final String COMMON_COLUMNS = """
        select quote_ident(a.attname) from pg_attribute a join pg_attribute b on b.attname = a.attname
         where a.attrelid = ?::regclass and b.attrelid = ?::regclass
           and a.attnum > 0 and b.attnum > 0 and not a.attisdropped and not b.attisdropped
         order by a.attnum""";

    /**
     * Selects the columns for a view that gets another table. A view cannot lose columns, so a column that the new
     * table lacks is null.
     */
    private static final String COLUMNS_OF_VIEW = """
        select string_agg(c.text, ', ' order by c.place)
          from (select v.attnum as place,
                       case when t.attname is null then 'null::' || format_type(v.atttypid, v.atttypmod) || ' as ' else '' end
                           || quote_ident(v.attname) as text
                  from pg_attribute v
                  left join pg_attribute t on t.attrelid = ?::regclass and t.attname = v.attname and t.attnum > 0
                                          and not t.attisdropped
                 where v.attrelid = ?::regclass and v.attnum > 0 and not v.attisdropped
                union all
                select 10000 + t.attnum, quote_ident(t.attname)
                  from pg_attribute t
                 where t.attrelid = ?::regclass and t.attnum > 0 and not t.attisdropped
                   and not exists (select from pg_attribute v where v.attrelid = ?::regclass and v.attname = t.attname)) c""";

    private static final String LOCK_NOT_AVAILABLE = "55P03";
    private static final String INVALID_TABLE_DEFINITION = "42P16";

    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int FAR = 10_000;

    private final Database database;
    private final Schema schema;
    private final String wanted;

    VersionSwitch(Database database, Schema schema, String wanted) {
        this.database = database;
        this.schema = schema;
        this.wanted = wanted;
    }

    /**
     * A version with the positions of its shards.
     *
     * @param halt the position at which it halts; 0 for none
     */
    private record Version(String name, boolean isLive, Map<String, String> tables, List<Long> positions, long halt) {

        boolean hasHalted() {
            return positions.stream().allMatch(position -> position == halt);
        }
    }

    /** A rollback of the switch, with its result. */
    private static final class NotSwitchedException extends SQLException {

        private static final long serialVersionUID = 1;

        private final transient SwitchResult result;

        NotSwitchedException(SwitchResult result) {
            super(result.toString());
            this.result = result;
        }
    }

    SwitchResult run(Differences differences, Duration atMost) {
        return DatabaseOutage.ask(() -> {
            try {
                var names = halt(atMost);
                try {
                    awaitHalt(atMost);
                    database.transact(connection -> compareAndSwitch(connection, differences));
                } finally {
                    goOn(names);
                }
                return new Switched();
            } catch (NotSwitchedException e) {
                return e.result;
            }
        });
    }

    private static NotSwitchedException notReady(String why) {
        return new NotSwitchedException(new NotReady(why));
    }

    private List<String> halt(Duration atMost) throws SQLException {
        return database.transact(connection -> {
            var both = versions(connection, BOTH_LOCKED);
            requireComparable(connection, both);
            var names = names(both);
            try (var statement = connection.prepareStatement(schema.in(HALT))) {
                var array = SqlArrays.of(connection, "text", names, name -> name);
                statement.setLong(1, atMost.plus(atMost).toMillis());
                statement.setArray(2, array);
                statement.setArray(3, array);
                statement.executeUpdate();
            }
            return names;
        });
    }

    private void requireComparable(Connection connection, List<Version> both) throws SQLException {
        var next =
                both.stream().filter(version -> version.name().equals(wanted)).findFirst();
        if (next.isEmpty()) throw notReady("No projection " + wanted + " has run with schema " + schema.name() + ".");
        if (next.get().isLive()) throw notReady(wanted + " is live already.");
        long reached = both.stream()
                .filter(Version::isLive)
                .flatMap(version -> version.positions().stream())
                .min(Long::compare)
                .orElse(0L);
        long behind =
                reached - next.get().positions().stream().min(Long::compare).orElse(0L);
        if (behind > FAR) throw notReady(wanted + " is " + behind + " positions behind. Wait until it has caught up.");
        requireNothingParked(connection, both);
    }

    /** Refuses parked streams. After a switch, the messages of a parked event could be published twice, or never. */
    private void requireNothingParked(Connection connection, List<Version> both) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(PARKED))) {
            statement.setArray(1, SqlArrays.of(connection, "text", names(both), name -> name));
            try (var row = statement.executeQuery()) {
                if (row.next() && row.getBoolean(1))
                    throw notReady("A version of " + wanted + " has parked streams. Retry them first.");
            }
        }
    }

    private static List<String> names(List<Version> both) {
        return both.stream().map(Version::name).toList();
    }

    private List<Version> versions(Connection connection, String sql) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(sql))) {
            statement.setString(1, wanted);
            statement.setString(2, wanted);
            var versions = new LinkedHashMap<String, Version>();
            try (var rows = statement.executeQuery()) {
                while (rows.next()) {
                    var views = (String[]) rows.getArray("views").getArray();
                    var tables = (String[]) rows.getArray("tables").getArray();
                    var byView = new LinkedHashMap<String, String>();
                    for (int i = 0; i < views.length; i++) byView.put(views[i], tables[i]);
                    var version = new Version(
                            rows.getString("name"),
                            rows.getBoolean("is_live"),
                            byView,
                            new ArrayList<>(),
                            rows.getLong("halts_at"));
                    versions.computeIfAbsent(version.name(), name -> version)
                            .positions()
                            .add(rows.getLong("position"));
                }
            }
            return List.copyOf(versions.values());
        }
    }

    /** Waits without locks, so that the versions can continue. */
    private void awaitHalt(Duration atMost) throws SQLException {
        long end = System.nanoTime() + atMost.toNanos();
        while (true) {
            var late = database.call(connection -> versions(connection, BOTH)).stream()
                    .filter(version -> !version.hasHalted())
                    .toList();
            if (late.isEmpty()) return;
            if (System.nanoTime() - end > 0 || Thread.currentThread().isInterrupted())
                throw notReady(late.getFirst().name() + " has not reached position "
                        + late.getFirst().halt() + " in time. Check that an instance runs it.");
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private void goOn(List<String> names) throws SQLException {
        database.call(connection -> {
            try (var statement = connection.prepareStatement(schema.in(GO_ON))) {
                statement.setArray(1, SqlArrays.of(connection, "text", names, name -> name));
                return statement.executeUpdate();
            }
        });
    }

    private SwitchResult compareAndSwitch(Connection connection, Differences differences) throws SQLException {
        var both = versions(connection, BOTH_LOCKED);
        var next = both.stream().filter(version -> !version.isLive()).findFirst();
        if (next.isEmpty() || !both.stream().allMatch(Version::hasHalted))
            throw notReady("The projection has changed in the meantime. Try again.");
        requireNothingParked(connection, both);
        var found = new ArrayList<Difference>();
        for (var live : both) if (live.isLive()) found.addAll(compare(connection, live, next.get()));
        if (!found.isEmpty() && differences == Differences.REFUSED)
            throw new NotSwitchedException(new Different(found));
        replaceViews(connection, next.get());
        try (var statement = connection.prepareStatement(schema.in(MAKE_LIVE))) {
            statement.setString(1, wanted);
            statement.setString(2, wanted);
            statement.executeUpdate();
        }
        return new Switched();
    }

    private static List<Difference> compare(Connection connection, Version live, Version next) throws SQLException {
        var found = new ArrayList<Difference>();
        for (var view : next.tables().keySet()) {
            var before = live.tables().get(view);
            if (before != null)
                found.addAll(compare(connection, view, before, next.tables().get(view)));
        }
        return found;
    }

    /** Compares checksums first, which costs much less than to compare rows. */
    private static List<Difference> compare(Connection connection, String view, String before, String after)
            throws SQLException {
        var columns = commonColumns(connection, before, after);
        if (columns.isEmpty()) throw notReady(before + " and " + after + " have no column in common.");
        var row = "row(" + columns + ")::text";
        if (checksum(connection, row, before).equals(checksum(connection, row, after))) return List.of();
        return List.of(new Difference(
                view, rowsOnlyIn(connection, columns, before, after), rowsOnlyIn(connection, columns, after, before)));
    }

    private static String commonColumns(Connection connection, String before, String after) throws SQLException {
        try {
            return StoreInspection.strings(connection, COMMON_COLUMNS, before, after).stream()
                    .collect(joining(", "));
        } catch (SQLException e) {
            throw notReady("Cannot compare " + before + " with " + after + ": " + e.getMessage());
        }
    }

    private static String checksum(Connection connection, String row, String table) throws SQLException {
        var sql = "select count(*) || '/' || coalesce(sum(hashtextextended(" + row + ", 0)::numeric), 0) from " + table;
        return StoreInspection.strings(connection, sql).getFirst();
    }

    private static long rowsOnlyIn(Connection connection, String columns, String one, String other)
            throws SQLException {
        var row = "row(" + columns + ")::text"; // a column may have a type without equality
        var sql = "select count(*) from (select " + row + " from " + one + " except all select " + row + " from "
                + other + ") d";
        return Long.parseLong(StoreInspection.strings(connection, sql).getFirst());
    }

    /** Gives up after half a second if a reader locks a view, because other readers would queue behind this. */
    private static void replaceViews(Connection connection, Version next) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("set local lock_timeout = '500ms'");
            for (var each : next.tables().entrySet()) {
                var view = each.getKey();
                var table = each.getValue();
                var columns = StoreInspection.strings(connection, COLUMNS_OF_VIEW, table, view, table, view)
                        .getFirst();
                statement.execute("create or replace view " + view + " as select " + columns + " from " + table);
            }
        } catch (SQLException e) {
            throw notReady("Cannot replace a view of " + next.name() + ": " + e.getMessage() + ". " + remedy(e));
        }
    }

    private static String remedy(SQLException failure) {
        return switch (failure.getSQLState()) {
            case LOCK_NOT_AVAILABLE -> "A transaction is still reading the view. Try again when it has ended.";
            case INVALID_TABLE_DEFINITION -> "A column must have the same type in all versions.";
            case null, default -> "Check that the view and the table exist, and that this role owns the view.";
        };
    }
}
