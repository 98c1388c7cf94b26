package dev.tidings.postgres.internal.eventstore;

import static dev.tidings.postgres.internal.eventstore.NotSwitchedException.notReady;

import dev.tidings.eventstore.Projections.Differences;
import dev.tidings.eventstore.SwitchResult;
import dev.tidings.eventstore.SwitchResult.Difference;
import dev.tidings.eventstore.SwitchResult.Different;
import dev.tidings.eventstore.SwitchResult.Switched;
import dev.tidings.postgres.internal.eventstore.JoinedSwitch.Companion;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The switch of a projection to another version. Not thread-safe; for one switch.
 *
 * <p>First, both versions halt at the same position, so that their tables are comparable. Then one transaction locks
 * their rows, compares the tables and replaces the views.
 */
final class VersionSwitch {

    private static final Logger log = LoggerFactory.getLogger(VersionSwitch.class);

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
         where family = (select family from {schema}.event_projection where name = ? limit 1) and (is_live or name = ?)""";

    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int FAR = 10_000;

    private final Database database;
    private final Schema schema;
    private final String wanted;
    private final Companion companion;

    VersionSwitch(Database database, Schema schema, String wanted, Companion companion) {
        this.database = database;
        this.schema = schema;
        this.wanted = wanted;
        this.companion = companion;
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

    SwitchResult run(Differences differences, Duration atMost) {
        return DatabaseOutage.ask(() -> {
            try {
                return switchWhenHalted(halt(atMost), differences, atMost);
            } catch (NotSwitchedException e) {
                return e.result();
            }
        });
    }

    private SwitchResult switchWhenHalted(List<String> names, Differences differences, Duration atMost)
            throws SQLException {
        try {
            awaitHalt(atMost);
            return database.transact(connection -> compareAndSwitch(connection, lock(connection, atMost), differences));
        } catch (SQLException | RuntimeException e) {
            goOn(names, atMost); // a successful switch ends the halt itself
            throw e;
        }
    }

    private List<Version> lock(Connection connection, Duration atMost) throws SQLException {
        SwitchLocks.limitWaits(connection, atMost);
        try {
            return versions(connection, BOTH_LOCKED);
        } catch (SQLException e) {
            throw SwitchLocks.isBusy(e)
                    ? notReady("A batch of the projection is still running. Try again when it has ended.")
                    : e;
        }
    }

    private static NotSwitchedException changedMeanwhile() {
        return notReady("The projection has changed in the meantime. Try again.");
    }

    private List<String> halt(Duration atMost) throws SQLException {
        return database.transact(connection -> {
            requireComparable(connection, versions(connection, BOTH)); // before a lock can stop the live version
            var names = names(lock(connection, atMost));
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
            if (late.getFirst().halt() == 0) throw changedMeanwhile();
            if (System.nanoTime() - end > 0 || Thread.currentThread().isInterrupted())
                throw notReady(late.getFirst().name() + " has not reached position "
                        + late.getFirst().halt() + " in time. Check that an instance runs it.");
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private void goOn(List<String> names, Duration atMost) {
        try {
            database.transact(connection -> {
                SwitchLocks.limitWaits(connection, atMost);
                try (var statement = connection.prepareStatement(schema.in(GO_ON))) {
                    statement.setArray(1, SqlArrays.of(connection, "text", names, name -> name));
                    return statement.executeUpdate();
                }
            });
        } catch (SQLException e) {
            log.warn("projections stay halted until the halt expires: names={} reason={}", names, e.toString());
        }
    }

    private SwitchResult compareAndSwitch(Connection connection, List<Version> both, Differences differences)
            throws SQLException {
        var next = both.stream().filter(version -> !version.isLive()).findFirst();
        if (next.isEmpty() || !both.stream().allMatch(Version::hasHalted)) throw changedMeanwhile();
        requireNothingParked(connection, both);
        var found = new ArrayList<Difference>();
        for (var live : both)
            if (live.isLive())
                found.addAll(ReadModelTables.compare(
                        connection, live.tables(), next.get().tables()));
        if (!found.isEmpty() && differences == Differences.REFUSED)
            throw new NotSwitchedException(new Different(found));

        try (var statement = connection.prepareStatement(schema.in(MAKE_LIVE))) {
            statement.setString(1, wanted);
            statement.setString(2, wanted);
            statement.setString(3, wanted);
            statement.executeUpdate();
        }
        companion.in(connection);
        // Last, because readers wait from here to the commit.
        ReadModelTables.replaceViews(connection, wanted, next.get().tables());

        return new Switched();
    }
}
