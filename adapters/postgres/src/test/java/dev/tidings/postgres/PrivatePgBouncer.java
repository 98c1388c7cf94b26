package dev.tidings.postgres;

import static org.awaitility.Awaitility.await;

import dev.tidings.testkit.rabbit.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Debian's PgBouncer in transaction mode, as a child process that listens on 127.0.0.1 only. */
final class PrivatePgBouncer implements AutoCloseable {

    static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

    static final String MISSING = "no PgBouncer in " + PROGRAM + "; `apt-get install pgbouncer` brings it";

    private final Path log;
    private final int port;
    private final Process process;

    private PrivatePgBouncer(Path log, int port, Process process) {
        this.log = log;
        this.port = port;
        this.process = process;
    }

    static boolean isInstalled() {
        return Files.isExecutable(PROGRAM);
    }

    /**
     * Starts a pooler for the shared server, and waits until clients can connect.
     *
     * @param sessions maximum number of its sessions, which clients share
     */
    static PrivatePgBouncer start(Path directory, int sessions) throws IOException {
        return start(directory, sessions, FreePort.take());
    }

    static PrivatePgBouncer start(Path directory, int sessions, int port) throws IOException {
        var server = SharedDatabase.server();
        var log = directory.resolve("pgbouncer.log");
        var settings = Files.writeString(directory.resolve("pgbouncer.ini"), """
                [databases]
                * = host=127.0.0.1 port=%d user=%s password=%s
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                default_pool_size = %d
                max_client_conn = 200
                ignore_startup_parameters = extra_float_digits,options
                """.formatted(
                        server.port(), server.user(), server.password(), port, sessions));
        var process = PrivatePostgres.program(log, PROGRAM, List.of(settings.toString()))
                .start();
        var started = new PrivatePgBouncer(log, port, process);
        Runtime.getRuntime().addShutdownHook(new Thread(started::close)); // for tests that are interrupted
        try {
            await().until(started::answers);
        } catch (RuntimeException e) {
            started.close();
            throw e;
        }
        return started;
    }

    /**
     * Returns the URL for clients. It turns off the driver's prepared statements, because these belong to a session.
     */
    String jdbcUrl(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?prepareThreshold=0";
    }

    private boolean answers() throws IOException {
        if (!process.isAlive()) throw new IllegalStateException("PgBouncer ended: " + Files.readString(log));
        try (var connection = DriverManager.getConnection(jdbcUrl(SharedDatabase.name()), "any", "")) {
            return connection.isValid(5);
        } catch (SQLException notYet) {
            return false;
        }
    }

    /** Idempotent. */
    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(2, TimeUnit.MINUTES)) process.destroyForcibly();
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
