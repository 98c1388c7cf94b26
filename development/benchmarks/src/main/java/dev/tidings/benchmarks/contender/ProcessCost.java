package dev.tidings.benchmarks.contender;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import dev.tidings.benchmarks.report.Measurement;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Resources that this process has used so far.
 *
 * @param cpuNanos user and system time, including JIT compiler and garbage collector
 * @param systemNanos time in the kernel, precise to 10 ms; {@link Measurement#UNKNOWN} outside Linux
 * @param contextSwitches of the current threads; {@link Measurement#UNKNOWN} outside Linux
 * @param roundTrips to the database, of all processes; {@link Measurement#UNKNOWN} without a proxy
 */
record ProcessCost(
        long allocatedBytes,
        long cpuNanos,
        long systemNanos,
        long contextSwitches,
        long roundTrips,
        long compilingNanos) {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    private static final Path STAT = Path.of("/proc/self/stat");
    private static final Path TASKS = Path.of("/proc/self/task");

    /** Index of the system time after the name in brackets; see proc_pid_stat(5). */
    private static final int SYSTEM_TIME = 12;

    private static final long TICK_NANOS = 10_000_000;

    static ProcessCost now() {
        return new ProcessCost(
                THREADS.getTotalThreadAllocatedBytes(),
                PROCESS.getProcessCpuTime(),
                systemTime(),
                switches(),
                RoundTrips.soFar(),
                TimeUnit.MILLISECONDS.toNanos(
                        ManagementFactory.getCompilationMXBean().getTotalCompilationTime()));
    }

    ProcessCost since(ProcessCost before) {
        return new ProcessCost(
                allocatedBytes - before.allocatedBytes,
                cpuNanos - before.cpuNanos,
                difference(systemNanos, before.systemNanos),
                difference(contextSwitches, before.contextSwitches),
                difference(roundTrips, before.roundTrips),
                compilingNanos - before.compilingNanos);
    }

    private static long difference(long now, long before) {
        return now == Measurement.UNKNOWN || before == Measurement.UNKNOWN
                ? Measurement.UNKNOWN
                : Math.max(0, now - before);
    }

    private static long systemTime() {
        try {
            var stat = Files.readString(STAT);
            var words = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return Long.parseLong(words[SYSTEM_TIME]) * TICK_NANOS;
        } catch (IOException e) {
            return Measurement.UNKNOWN;
        }
    }

    private static long switches() {
        try (var tasks = Files.list(TASKS)) {
            return tasks.flatMap(task -> linesOf(task.resolve("status")))
                    .filter(line -> line.contains("ctxt_switches:"))
                    .mapToLong(line ->
                            Long.parseLong(line.substring(line.indexOf(':') + 1).strip()))
                    .sum();
        } catch (IOException e) {
            return Measurement.UNKNOWN;
        }
    }

    private static Stream<String> linesOf(Path file) {
        try {
            return Files.readAllLines(file).stream();
        } catch (IOException e) {
            return Stream.empty(); // the thread has ended
        }
    }
}
