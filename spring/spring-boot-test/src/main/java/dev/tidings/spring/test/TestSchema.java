package dev.tidings.spring.test;

import dev.tidings.ConfigurationException;
import dev.tidings.StoreException;
import dev.tidings.postgres.PostgresStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The schema of one application context. All SQL of this module runs in a schema that it has created. Thread-safe. */
final class TestSchema {

    private static final Logger log = LoggerFactory.getLogger(AutoConfigureTidings.class);

    static final String MARK = "Created by @AutoConfigureTidings for one run of tests. Safe to drop.";

    private static final String NO_PRIVILEGE = "42501";
    private static final Duration LONGEST_DROP = Duration.ofSeconds(5);

    /** Schemas of killed JVMs. Name, comment and owner must all match, and the name says that a day has passed. */
    private static final String ABANDONED = """
        select nspname from pg_namespace
         where substring(nspname from '^tidings_test_([0-9]{10})_[0-9a-f]{8}$')::bigint < extract(epoch from now()) - 86400
           and obj_description(oid, 'pg_namespace') = '%s' and pg_get_userbyid(nspowner) = current_user""".formatted(MARK);

    private final DataSource dataSource;
    private final String name;
    private final PostgresStore store;

    private TestSchema(DataSource dataSource, String name) {
        this.dataSource = dataSource;
        this.name = name;
        this.store = PostgresStore.of(dataSource, name);
    }

    static String newName() {
        return "tidings_test_" + Instant.now().getEpochSecond() + "_"
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    }

    /** Creates the schema with the tables of Tidings. Fails if it exists. */
    static TestSchema create(DataSource dataSource, String name) {
        var schema = new TestSchema(dataSource, name);
        schema.inTransaction(schema::createEmpty);
        schema.store.migrate();
        schema.dropAbandoned();
        return schema;
    }

    private boolean createEmpty(Connection connection) throws SQLException {
        var product = connection.getMetaData().getDatabaseProductName();
        if (!product.equals("PostgreSQL"))
            throw new ConfigurationException("The DataSource of this test leads to " + product + ", and Tidings needs"
                    + " PostgreSQL. In a slice, add @AutoConfigureTestDatabase(replace = Replace.NONE). Or set"
                    + " tidings.store.enabled=false, to test without outbox and inbox.");
        // A failed transaction answers no more questions.
        var grant = "grant create on database " + connection.getCatalog() + " to "
                + connection.getMetaData().getUserName();
        try {
            return execute(connection, "create schema {schema}; comment on schema {schema} is '" + MARK + "'");
        } catch (SQLException e) {
            if (!NO_PRIVILEGE.equals(e.getSQLState())) throw e;
            throw new ConfigurationException(
                    "@AutoConfigureTidings creates a schema for each context, and the user of this test may not."
                            + " Allow it in the test's database: " + grant,
                    e);
        }
    }

    private void dropAbandoned() {
        var abandoned = inTransaction(connection -> {
            var names = new ArrayList<String>();
            try (var statement = connection.createStatement();
                    var rows = statement.executeQuery(ABANDONED)) {
                while (rows.next()) names.add(rows.getString(1));
            }
            return names;
        });
        abandoned.forEach(this::drop);
    }

    /** Waits for a short time only: at the end of the JVM, the database may have stopped first. */
    void drop() throws InterruptedException {
        var dropping = Thread.ofVirtual().name("tidings-test-schema").start(() -> drop(name));
        if (!dropping.join(LONGEST_DROP)) dropping.interrupt();
    }

    private void drop(String schema) {
        try {
            inTransaction(connection -> execute(connection, "drop schema if exists " + schema + " cascade"));
        } catch (StoreException e) {
            log.info("schema not dropped, a later run drops it, schema={}: {}", schema, String.valueOf(e.getCause()));
        }
    }

    /** Returns the store in which time passes. */
    PostgresStore store() {
        return store;
    }

    /** Replaces <code>{schema}</code>. */
    String in(String sql) {
        return sql.replace("{schema}", name);
    }

    boolean execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            return statement.execute(in(sql));
        }
    }

    interface Work<R> {
        R on(Connection connection) throws SQLException;
    }

    /** Commits on a connection of its own, whatever transaction the test has open. */
    <R> R inTransaction(Work<R> work) {
        try (var connection = dataSource.getConnection()) {
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(false);
            try {
                R result = work.on(connection);
                connection.commit();
                return result;
            } catch (SQLException | RuntimeException e) {
                connection.rollback();
                throw e;
            } finally {
                connection.setAutoCommit(autoCommit);
            }
        } catch (SQLException e) {
            throw new StoreException("cannot use the test's schema " + name, e);
        }
    }
}
