package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.saga.SizedService.Figure;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The work of instances, database and broker so far. CPU times are in nanoseconds.
 *
 * @param databaseCpu of the server's current processes; 0 for a given database, which may run on another machine
 */
record IdleCost(long at, long statements, long transactions, long instancesCpu, long databaseCpu, long brokerCpu) {

    private static final String PROCESSES = "select string_agg(pid::text, ' ') from pg_stat_activity"
            + " where backend_type is distinct from 'autovacuum worker'"; // it may end between two readings

    /** The share of the time that passes first, so that the sessions have reported their earlier transactions. */
    private static final double SETTLING = 0.6;

    /** Waits for this time, and describes what it has cost. */
    static String during(double seconds, Fleet fleet, DatabaseStage database) throws Exception {
        Thread.sleep((long) (seconds * SETTLING * 1e3));
        var before = now(fleet, database);
        Thread.sleep((long) (seconds * 1e3));
        var after = now(fleet, database);
        double passed = (after.at - before.at) / 1e9;
        double statements = (after.statements - before.statements) / passed;
        return String.format(
                Locale.ROOT,
                "%.1f statements a second, %.1f of one instance, for which the server counts %.1f transactions;"
                        + " CPU ms a second: database %s, broker %.0f, one" + " instance %.0f",
                statements,
                statements / fleet.size(),
                (after.transactions - before.transactions) / passed / fleet.size(),
                database.isPrivate() ? Math.round((after.databaseCpu - before.databaseCpu) / 1e6 / passed) : "unknown",
                (after.brokerCpu - before.brokerCpu) / 1e6 / passed,
                (after.instancesCpu - before.instancesCpu) / 1e6 / passed / fleet.size());
    }

    private static IdleCost now(Fleet fleet, DatabaseStage database) throws SQLException {
        var server = database.isPrivate()
                ? Arrays.stream(database.text(PROCESSES).split(" ", -1))
                        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                : Stream.<ProcessHandle>empty();
        var broker = ProcessHandle.current()
                .descendants()
                .filter(each -> each.info().command().orElse("").contains("beam"));
        return new IdleCost(
                System.nanoTime(),
                fleet.sum(Figure.STATEMENTS),
                database.transactions(),
                fleet.cpuNanos(),
                Fleet.cpuOf(server),
                Fleet.cpuOf(broker));
    }
}
