package dev.tidings.embedded;

import io.zonky.test.db.postgres.util.LinuxUtils;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A runner for initdb, postgres and pg_ctl that waits for the end of each program. */
final class PostgresPrograms {

    private static final int LONGEST_RUN_SECONDS = 120;

    private final Path binaries;
    private final Path output;

    /** @param output file for the output of the last program */
    PostgresPrograms(Path binaries, Path output) {
        this.binaries = binaries;
        this.output = output;
    }

    /** @throws IOException if the program fails, with its output */
    void run(String program, String... arguments) throws IOException {
        finish(command(program, arguments));
    }

    /** Runs statements in PostgreSQL's single-user mode, which creates the first role without a port or a password. */
    void runAlone(Path data, List<String> statements) throws IOException {
        var input = Files.write(data.resolveSibling("first-statements.sql"), statements);
        finish(command("postgres", "--single", "-D", data.toString(), "postgres")
                .redirectInput(input.toFile()));
        Files.delete(input);
    }

    private ProcessBuilder command(String program, String... arguments) {
        var words = new ArrayList<String>();
        // PostgreSQL refuses to run as root. In its own user namespace, it runs as another user.
        if (LinuxUtils.isUnshareAvailable()) words.addAll(List.of("unshare", "-U"));
        words.add(binaries.resolve("bin").resolve(program).toString());
        words.addAll(List.of(arguments));
        var builder = new ProcessBuilder(words);
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment().put("LC_ALL", "C");
        return builder;
    }

    private void finish(ProcessBuilder command) throws IOException {
        // A file instead of a pipe, because the server that pg_ctl starts would keep the pipe open.
        var process = command.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            if (!process.waitFor(LONGEST_RUN_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException(command.command() + " took longer than " + LONGEST_RUN_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + command.command(), e);
        } finally {
            process.destroyForcibly();
        }
        if (process.exitValue() != 0) {
            throw new IOException(command.command() + " failed: "
                    + Files.readString(output, StandardCharsets.UTF_8).strip());
        }
    }
}
