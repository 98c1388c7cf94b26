package dev.tidings.torture.process;

import static org.awaitility.Awaitility.await;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** PostgreSQL with the JVM that starts it. Both are killed together. Not thread-safe. */
public final class DatabaseProcess implements AutoCloseable {

    private static final String ROLE = "tidings"; // as the embedded database names user, password and database

    private static final String LOCK_AS_A_DUMP_DOES = """
        do $$
        declare
            each regclass;
        begin
            for each in select c.oid from pg_class c join pg_namespace n on n.oid = c.relnamespace
                         where c.relkind in ('r', 'p') and n.nspname !~ '^(pg_|information_schema$)' loop
                execute format('lock table only %s in access share mode', each);
            end loop;
        end $$""";

    private volatile Server server;

    private record Server(PostgresFiles files, int port, KillableProcess process) {}

    public DatabaseProcess(Path directory, int port, Path logs) {
        this(directory, port, logs, "database");
    }

    /** @param name name of the log file */
    public DatabaseProcess(Path directory, int port, Path logs, String name) {
        var files = new PostgresFiles(directory);
        var process = new KillableProcess(
                name,
                logs,
                Map.of(),
                files::killServer,
                Caretaker.class.getName(),
                directory.toString(),
                String.valueOf(port),
                SharedPrograms.POSTGRESQL.toString());
        server = new Server(files, port, process);
    }

    /** Exchanges the servers of two databases, as a failover moves an address. */
    void exchangeServers(DatabaseProcess other) {
        var former = server;
        server = other.server;
        other.server = former;
    }

    PostgresFiles files() {
        return server.files();
    }

    /** Returns the port of the current server. */
    public int port() {
        return server.port();
    }

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port() + "/" + ROLE;
    }

    public String user() {
        return ROLE;
    }

    public String password() {
        return ROLE;
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url(), user(), password());
    }

    /** Returns connections to the current server, also after a failover. */
    public DataSource dataSource() {
        return new PGSimpleDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return connect();
            }
        };
    }

    /** Starts the database and returns when it answers. */
    public void start() throws IOException {
        server.process().start();
        awaitAnswer(server.process()::requireAlive);
    }

    /** @param required throws if the process has ended */
    void awaitAnswer(Runnable required) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> answers(required));
    }

    private boolean answers(Runnable required) {
        required.run();
        try (var connection = connect()) {
            return connection.isValid(2);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Sends SIGSTOP to the server: connections stay open without answers. */
    public void pause() throws IOException, InterruptedException {
        files().signalServer("-STOP");
    }

    public void goOn() throws IOException, InterruptedException {
        files().signalServer("-CONT");
    }

    /**
     * Holds what a running {@code pg_dump} holds: a snapshot, and the weakest lock on each table. Close the connection
     * to release them.
     */
    public Connection beginDump() throws SQLException {
        var dump = connect();
        try (var statement = dump.createStatement()) {
            dump.setAutoCommit(false);
            statement.execute("set transaction isolation level repeatable read");
            statement.execute(LOCK_AS_A_DUMP_DOES);
            return dump;
        } catch (SQLException | RuntimeException e) {
            dump.close();
            throw e;
        }
    }

    /** Kills the JVM and the server. */
    public void kill() {
        server.process().kill();
    }

    @Override
    public void close() {
        server.process().close();
    }

    /** Main class of the JVM that starts PostgreSQL. */
    public static final class Caretaker {

        private Caretaker() {}

        public static void main(String[] arguments) throws InterruptedException {
            var database = EmbeddedDatabase.at(Path.of(arguments[0]))
                    .programs(Path.of(arguments[2]))
                    .port(Integer.parseInt(arguments[1]))
                    .start();
            System.out.println(database + " started");
            new CountDownLatch(1).await();
        }
    }
}
