package dev.tidings.benchmarks.scenario;

import com.sun.management.OperatingSystemMXBean;
import dev.tidings.benchmarks.report.Measurement;
import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/** The CPU time of the database's processes during a turn. A process that ends within the turn does not count. */
final class DatabaseCpu {

    private static final String PROCESSES = "select string_agg(pid::text, ' ') from pg_stat_activity";

    private DatabaseCpu() {}

    /** Also notes how busy the cores are. The time stays unknown for a given database, which may run on another machine. */
    static Measurement during(DatabaseStage database, Rounds.Turn turn) throws Exception {
        var before = byProcess(database);
        var machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        machine.getCpuLoad(); // each answer covers the time since the last one
        var measured = turn.take();
        double busy = machine.getCpuLoad();
        long used = byProcess(database).entrySet().stream()
                .mapToLong(now -> Math.max(0, now.getValue() - before.getOrDefault(now.getKey(), 0L)))
                .sum();
        return measured.withCpu(
                database.isPrivate() ? used : Measurement.UNKNOWN,
                busy >= 0 ? Math.round(100 * busy) : Measurement.UNKNOWN);
    }

    private static Map<String, Long> byProcess(DatabaseStage database) throws SQLException {
        var nanos = new HashMap<String, Long>();
        if (!database.isPrivate()) return nanos;
        for (var pid : database.text(PROCESSES).split(" ", -1))
            nanos.put(pid, Fleet.cpuOf(ProcessHandle.of(Long.parseLong(pid)).stream()));
        return nanos;
    }
}
