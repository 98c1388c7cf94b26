package dev.tidings.testkit.internal.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A guard that ends a server when this JVM is killed. A killed JVM runs no shutdown hook, and a mutation run kills
 * hundreds of JVMs. The guard is a shell that reads a pipe from this JVM; the system closes the pipe.
 */
public final class Watchdog {

    private Watchdog() {}

    /** Kills the child process if it outlives this JVM. */
    public static void over(Process child) {
        guard(child.pid(), "KILL", child.onExit());
    }

    /** Stops the PostgreSQL server of this data directory if it outlives this JVM. */
    public static void overPostgres(Path data) {
        try {
            long pid = Long.parseLong(
                    Files.readAllLines(data.resolve("postmaster.pid")).getFirst());
            ProcessHandle.of(pid).ifPresent(server -> guard(pid, "QUIT", server.onExit()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot find the PostgreSQL server of " + data, e);
        }
    }

    private static void guard(long pid, String signal, CompletableFuture<?> exit) {
        try {
            var shell = OwnSession.of(List.of("sh", "-c", "read -r line; kill -s " + signal + " " + pid))
                    .start();
            // Another program may get the same process id later.
            var unused = exit.thenRun(shell::destroyForcibly);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start a watchdog for process " + pid, e);
        }
    }
}
