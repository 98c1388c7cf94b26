package dev.tidings.embedded;

import io.zonky.test.db.postgres.util.LinuxUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL 18 server in a process of its own, reachable on 127.0.0.1 only. Its data directory is kept.
 *
 * <p>Commits are on disk before the server answers ({@code fsync}, {@code synchronous_commit} and
 * {@code full_page_writes} are on). They survive {@link #close()}, a killed process and a killed server. If this
 * process is killed, the server continues to run. The next start on the same directory stops it first.
 *
 * <p>This module contains the programs for Linux and macOS on x86-64 and arm64. They run as a normal user, and as root
 * where {@code unshare -U} works.
 *
 * <p>Thread-safe. The server runs until {@link #close()}. There is no shutdown hook, so the application decides the
 * order in which its parts stop.
 */
public final class EmbeddedDatabase implements AutoCloseable {

    private final DataDirectory directory;
    private final PostgresServer server;
    private final PostgresRole role;
    private final int port;
    private final AtomicBoolean closed = new AtomicBoolean();

    private EmbeddedDatabase(DataDirectory directory, PostgresServer server, PostgresRole role, int port) {
        this.directory = directory;
        this.server = server;
        this.role = role;
        this.port = port;
    }

    /** Returns the settings of a database that stores its data in this directory. A missing directory is created. */
    public static Builder at(Path directory) {
        return new Builder(directory);
    }

    /** Returns the URL, without user and password. */
    public String jdbcUrl() {
        return "jdbc:postgresql://" + LoopbackPort.HOST + ":" + port + "/" + role.database();
    }

    /** Returns the owner of the database. This user may create other databases, but is not a superuser. */
    public String user() {
        return role.name();
    }

    public String password() {
        return role.password();
    }

    public int port() {
        return port;
    }

    /** Rolls back open transactions and stops the server, within about 30 seconds. Idempotent. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) return;
        try (directory) {
            Uninterrupted.run(server::stop);
        }
    }

    /** Returns address and directory, without credentials. */
    @Override
    public String toString() {
        return "EmbeddedDatabase[" + jdbcUrl() + ", " + directory.path() + "]";
    }

    /** Settings of an embedded database. Not thread-safe. */
    public static final class Builder {

        private final Path directory;
        private int port = 5433;
        private @Nullable Path programs;

        private Builder(Path directory) {
            this.directory = directory;
        }

        /** Sets the port on 127.0.0.1 (default 5433); 0 means any free port. */
        public Builder port(int port) {
            this.port = LoopbackPort.validated(port);
            return this;
        }

        /**
         * Sets the directory for PostgreSQL's programs (default {@code programs} in the database's directory). The
         * first start unpacks them. Several databases may share the directory. Only this user may have write access to
         * it, because its files are run.
         */
        public Builder programs(Path directory) {
            this.programs = directory.toAbsolutePath();
            return this;
        }

        /**
         * Starts the server. Clients can connect when this method returns.
         *
         * @throws EmbeddedStartException if the port is taken, the directory is in use or not writable, this module has
         *     no programs for this machine, or the server does not start; the message then quotes the server's log
         */
        public EmbeddedDatabase start() {
            refuseBareRoot();
            var claimed = DataDirectory.claim(directory);
            try {
                return startIn(claimed);
            } catch (IOException e) {
                claimed.close();
                throw new EmbeddedStartException(
                        "The embedded database cannot start in " + claimed.path() + ": " + e.getMessage(), e);
            } catch (RuntimeException e) {
                claimed.close();
                throw e;
            }
        }

        private EmbeddedDatabase startIn(DataDirectory claimed) throws IOException {
            // A server that a killed process left behind may hold the port. Without one, a taken port fails here at
            // once.
            if (!PostgresServer.mayBeLeftIn(claimed.path())) LoopbackPort.available(port, PostgresServer.LISTENER);
            var binaries = PostgresBinaries.unpackedIn(programs == null ? claimed.resolve("programs") : programs);
            var server = PostgresServer.in(claimed.path(), binaries);
            var free = LoopbackPort.available(port, PostgresServer.LISTENER);
            server.start(free, PostgresRole.TIDINGS);
            return new EmbeddedDatabase(claimed, server, PostgresRole.TIDINGS, free);
        }

        private static void refuseBareRoot() {
            if ("root".equals(System.getProperty("user.name")) && !LinuxUtils.isUnshareAvailable()) {
                throw new EmbeddedStartException("PostgreSQL cannot run as root, and `unshare -U` does not work here."
                        + " Run as another user, or use your own PostgreSQL server.");
            }
        }
    }
}
