package dev.tidings.spring.dev;

import dev.tidings.ConfigurationException;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.embedded.EmbeddedStartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;

/**
 * The servers of this JVM, which stop after its last context. Their directories are fixed, so that the next start stops
 * a server that a killed JVM has left. Thread-safe.
 */
final class Servers {

    static final String PORT = "tidings.dev.database-port";

    private static final Logger log = LoggerFactory.getLogger(Development.class);
    private static final Path HOME = Path.of(Files.exists(Path.of("pom.xml")) ? "target" : "build", "tidings-dev")
            .toAbsolutePath();
    private static final int MOST_TEST_JVMS = 64;

    private static final Map<Path, EmbeddedDatabase> ofApplications = new HashMap<>();
    private static @Nullable EmbeddedDatabase ofTests;
    private static int testDatabases;

    private Servers() {}

    record Login(String url, String user, String password) {}

    /**
     * Returns the application's database, which keeps its rows until the build directory is cleaned.
     *
     * @param port 0 for any free one. A database that this JVM has started already keeps its port
     */
    static synchronized Login keptDatabase(String application, int port) {
        var directory = HOME.resolve("applications").resolve(application.replaceAll("[^\\w-]", "_"));
        var server = ofApplications.computeIfAbsent(directory, key -> startOnce(key, port));
        log.warn(
                "no database is configured, so one for development has started: url={} user={} directory={}",
                server.jdbcUrl(),
                server.user(),
                directory);
        return new Login(server.jdbcUrl(), server.user(), server.password());
    }

    /** Returns an empty database. Cached contexts of tests would take each other's messages in a shared one. */
    static synchronized Login newDatabase() {
        var server = ofTests == null ? startForTests() : ofTests;
        var name = "test_" + ++testDatabases;
        try (var connection = DriverManager.getConnection(server.jdbcUrl(), server.user(), server.password());
                var statement = connection.createStatement()) {
            var former = new ArrayList<String>();
            if (ofTests == null)
                try (var rows =
                        statement.executeQuery("select datname from pg_database where datname ~ '^test_[0-9]+$'")) {
                    while (rows.next()) former.add(rows.getString(1));
                }
            ofTests = server;
            for (var each : former) statement.execute("drop database " + each);
            statement.execute("create database " + name);
        } catch (SQLException e) {
            throw new IllegalStateException("Cannot create a database for a test in " + server, e);
        }
        var url = server.jdbcUrl().replaceFirst("[^/]+$", name);
        log.info("no database is configured, so the test gets a new one: url={} user={}", url, server.user());
        return new Login(url, server.user(), server.password());
    }

    /** A build may run several JVMs at once. */
    private static EmbeddedDatabase startForTests() {
        for (int jvm = 1; ; jvm++) {
            try {
                return start(HOME.resolve("tests").resolve(String.valueOf(jvm)), 0);
            } catch (EmbeddedStartException e) {
                if (jvm == MOST_TEST_JVMS || !isInUse(e)) throw e;
            }
        }
    }

    private static EmbeddedDatabase startOnce(Path directory, int port) {
        try {
            return start(directory, port);
        } catch (EmbeddedStartException e) {
            if (port != 0 && String.valueOf(e.getMessage()).contains("is taken"))
                throw new ConfigurationException(PORT + "=" + port + " cannot be used. " + e.getMessage());
            if (!isInUse(e)) throw e;
            throw new ConfigurationException(
                    "This application runs already, with the database for development in " + directory
                            + ". Stop it. Or give this instance the spring.datasource.url from its log, with the user and password tidings.");
        }
    }

    private static boolean isInUse(EmbeddedStartException failure) {
        return String.valueOf(failure.getMessage()).contains("is in use");
    }

    private static EmbeddedDatabase start(Path directory, int port) {
        var server = EmbeddedDatabase.at(directory)
                .programs(HOME.resolve("programs"))
                .port(port)
                .start();
        SpringApplication.getShutdownHandlers().add(server::close);
        return server;
    }
}
