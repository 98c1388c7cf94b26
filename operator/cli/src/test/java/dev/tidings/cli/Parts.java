package dev.tidings.cli;

import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.postgres.Migrations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.postgresql.ds.PGSimpleDataSource;

/** A broker and a database for all tests, on free ports. Each test uses its own schemas and queues. */
public final class Parts implements AutoCloseable {

    private final EmbeddedBroker broker;
    private final EmbeddedDatabase database;
    private final AtomicInteger schemas = new AtomicInteger();

    Parts(Path directory) {
        this.broker = EmbeddedBroker.at(directory.resolve("broker")).port(0).start();
        this.database = EmbeddedDatabase.at(directory.resolve("database"))
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
    }

    public EmbeddedBroker broker() {
        return broker;
    }

    public EmbeddedDatabase database() {
        return database;
    }

    /** Returns an operator with access to both. */
    public Operator operator() {
        return atDatabase().with("TIDINGS_BROKER_URI", broker.uri().toString());
    }

    /** Returns an operator with access to the database. */
    public Operator atDatabase() {
        return at(database);
    }

    public static Operator at(EmbeddedDatabase database) {
        return Operator.withoutEnvironment()
                .with("TIDINGS_DATABASE_URL", database.jdbcUrl())
                .with("TIDINGS_DATABASE_USER", database.user())
                .with("TIDINGS_DATABASE_PASSWORD", database.password());
    }

    public DataSource dataSource() {
        var source = new PGSimpleDataSource();
        source.setUrl(database.jdbcUrl());
        source.setUser(database.user());
        source.setPassword(database.password());
        return source;
    }

    /** Creates a new schema with the tables of Tidings. */
    public String freshSchema() throws SQLException {
        var name = "fresh_" + schemas.incrementAndGet();
        execute(Migrations.script(name));
        return name;
    }

    public void execute(String sql) throws SQLException {
        try (var connection = connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    public long count(String query) throws SQLException {
        try (var connection = connect();
                var statement = connection.createStatement();
                var row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
    }

    @Override
    public void close() {
        try (broker) {
            database.close();
        }
    }

    /** Extension that starts broker and database for the first test that needs them, and stops them after the last. */
    public static final class Extension implements ParameterResolver {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Parts.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            // With several JVMs, Surefire would close the root context's store after each class.
            return context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.GLOBAL)
                    .computeIfAbsent(Parts.class, key -> {
                        try {
                            Files.createDirectories(Path.of("target"));
                            return new Parts(
                                    Files.createTempDirectory(Path.of("target").toAbsolutePath(), "parts-"));
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
        }
    }
}
