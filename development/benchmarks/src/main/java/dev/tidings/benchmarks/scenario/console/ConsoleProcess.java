package dev.tidings.benchmarks.scenario.console;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.scenario.DatabaseStage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** A {@link ConsoleServer} in a JVM of its own, which ends if its heap overflows. Not thread-safe. */
final class ConsoleProcess implements AutoCloseable {

    static final String HEAP = "-Xmx128m";

    /** The benchmark's other programs have the driver's name. */
    private static final String SESSIONS =
            "select coalesce(string_agg(pid::text, ' '), '') from pg_stat_activity where application_name = 'tidings'";

    private final String token = UUID.randomUUID().toString();
    private final Process process;
    private final DatabaseStage database;
    private final URI address;

    /** Keeps the sessions that have ended, so that their sum never falls. */
    private final Map<Long, Long> cpuOfSessions = new HashMap<>();

    ConsoleProcess(DatabaseStage database, Place place) throws IOException {
        this.database = database;
        this.process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        HEAP,
                        "-XX:TieredStopAtLevel=1", // as the launchers start a console
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+DisplayVMOutputToStderr",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ConsoleServer.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        this.address = URI.create(ask(String.join(
                "\n",
                place.jdbcUrl(),
                place.user(),
                place.password(),
                place.broker().toString(),
                token)));
    }

    /** CPU time so far. That of the sessions is 0 for a given database, which may run on another machine. */
    record Cpu(long jvmNanos, long sessionNanos) {

        Cpu since(Cpu before) {
            return new Cpu(jvmNanos - before.jvmNanos, sessionNanos - before.sessionNanos);
        }

        long nanos() {
            return jvmNanos + sessionNanos;
        }
    }

    ConsoleClient logIn() throws IOException {
        return new ConsoleClient(address, token);
    }

    /** Returns the bytes in use after a full collection. */
    long heap() throws IOException {
        return Long.parseLong(ask(""));
    }

    Cpu cpu() throws SQLException {
        if (database.isPrivate())
            for (var pid : database.text(SESSIONS).split(" ", -1))
                if (!pid.isEmpty())
                    ProcessHandle.of(Long.parseLong(pid))
                            .ifPresent(session -> cpuOfSessions.merge(session.pid(), cpuOf(session), Math::max));
        return new Cpu(
                cpuOf(process.toHandle()),
                cpuOfSessions.values().stream().mapToLong(Long::longValue).sum());
    }

    private static long cpuOf(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    private String ask(String lines) throws IOException {
        var input = process.outputWriter();
        input.write(lines + "\n");
        input.flush();
        var answer = process.inputReader().readLine();
        if (answer == null) throw new BenchException("The console has ended; see its output above.");
        return answer;
    }

    @Override
    public void close() throws IOException {
        try {
            process.getOutputStream().close();
            process.waitFor(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroyForcibly();
        }
    }
}
