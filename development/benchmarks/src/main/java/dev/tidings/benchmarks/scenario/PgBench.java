package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.InboxContender;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.RoundTrips;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.report.Measurement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** PostgreSQL's own benchmark, with the statements that handle one message. */
final class PgBench {

    static final String NAME = "pgbench";

    private static final Path PACKAGES = Path.of("/usr/lib/postgresql");
    private static final int THREADS = 2;
    private static final Path STAT = Path.of("/proc/self/stat");
    private static final int CHILDRENS_TIME = 13;
    private static final long TICK_NANOS = 10_000_000;
    private static final Pattern RATE = Pattern.compile("tps = ([0-9.]+)");
    private static final Pattern TRANSACTIONS = Pattern.compile("number of transactions actually processed: (\\d+)");

    /** Uses ascending ids, like Tidings. Other ids would make the index slower. */
    private static final String SCRIPT = """
        \\set account random(1, %d)
        begin;
        insert into reader.inbox (consumer, source, id, time) values ('%s', 'tidings-pgbench', bench.rising_id(), now()) on conflict do nothing;
        update bench.account set balance = balance + 1 where id = :account;
        commit;
        """.formatted(Schemas.ACCOUNTS, Load.QUEUE);

    private final Path program;
    private final Place place;

    private PgBench(Path program, Place place) {
        this.program = program;
        this.place = place;
    }

    /**
     * Finds the program of the newest installed PostgreSQL; empty if there is none. The embedded PostgreSQL does not
     * include it.
     */
    static Optional<PgBench> installed(Place place) throws IOException {
        if (!Files.isDirectory(PACKAGES)) return Optional.empty();
        try (var versions = Files.list(PACKAGES)) {
            return versions.sorted(Comparator.<Path>naturalOrder().reversed())
                    .map(version -> version.resolve("bin").resolve(NAME))
                    .filter(Files::isExecutable)
                    .findFirst()
                    .map(program -> new PgBench(program, place));
        }
    }

    String settings() {
        return "-c " + InboxContender.CONNECTIONS + " -j " + THREADS
                + " -n -M prepared: begin; insert into inbox; update of a row at random; commit";
    }

    Measurement run(double seconds) throws IOException, InterruptedException {
        var script = Files.createTempFile("tidings-pgbench", ".sql");
        try {
            Files.writeString(script, SCRIPT);
            long cpu = childrensCpu();
            long roundTrips = RoundTrips.soFar();
            var told = told(script, Math.max(1, Math.round(seconds)));
            return measured(told, difference(childrensCpu(), cpu), difference(RoundTrips.soFar(), roundTrips));
        } finally {
            Files.delete(script);
        }
    }

    private String told(Path script, long seconds) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(List.of(
                        program.toString(),
                        "--client=" + InboxContender.CONNECTIONS,
                        "--jobs=" + THREADS,
                        "--no-vacuum",
                        "--protocol=prepared",
                        "--time=" + seconds,
                        "--file=" + script,
                        "--host=" + place.host(),
                        "--port=" + place.port(),
                        "--username=" + place.user(),
                        place.databaseName()))
                .redirectErrorStream(true);
        builder.environment().put("PGPASSWORD", place.password());
        var process = builder.start();
        try (var output = process.inputReader()) {
            var told = String.join("\n", output.lines().toList());
            if (process.waitFor() != 0) throw new BenchException("pgbench failed:\n" + told);
            return told;
        } finally {
            process.destroy();
        }
    }

    /** Returns the CPU time of this process's children that have ended; see proc_pid_stat(5). */
    private static long childrensCpu() throws IOException {
        if (!Files.isReadable(STAT)) return Measurement.UNKNOWN;
        var stat = Files.readString(STAT);
        var words = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(words[CHILDRENS_TIME]) + Long.parseLong(words[CHILDRENS_TIME + 1])) * TICK_NANOS;
    }

    private static long difference(long now, long before) {
        return before == Measurement.UNKNOWN ? Measurement.UNKNOWN : now - before;
    }

    private static Measurement measured(String told, long cpuNanos, long roundTrips) {
        var rate = RATE.matcher(told);
        var transactions = TRANSACTIONS.matcher(told);
        // On a busy machine, the logins can take a whole short turn. Such a turn is repeated.
        if (told.contains("actually processed: 0")) return Measurement.ofProgram(0, 1, cpuNanos, roundTrips);
        if (!rate.find() || !transactions.find()) throw new BenchException("pgbench printed no rate:\n" + told);
        long messages = Long.parseLong(transactions.group(1));
        return Measurement.ofProgram(
                messages, (long) (messages * 1e9 / Double.parseDouble(rate.group(1))), cpuNanos, roundTrips);
    }
}
