package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.report.Measurement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/** The CPU time of the database's processes during a turn. A process that ends within the turn does not count. */
final class DatabaseCpu {

    private static final String PROCESSES = "select string_agg(pid::text, ' ') from pg_stat_activity";

    private DatabaseCpu() {}

    /** Takes the turn. The time stays unknown for a given database, which may run on another machine. */
    static Measurement during(DatabaseStage database, Rounds.Turn turn) throws Exception {
        if (!database.isPrivate()) return turn.take();
        var before = byProcess(database);
        var measured = turn.take();
        return measured.withDatabaseCpu(byProcess(database).entrySet().stream()
                .mapToLong(now -> Math.max(0, now.getValue() - before.getOrDefault(now.getKey(), 0L)))
                .sum());
    }

    private static Map<String, Long> byProcess(DatabaseStage database) throws SQLException {
        var nanos = new HashMap<String, Long>();
        for (var pid : database.text(PROCESSES).split(" ", -1))
            nanos.put(pid, Fleet.cpuOf(ProcessHandle.of(Long.parseLong(pid)).stream()));
        return nanos;
    }
}
