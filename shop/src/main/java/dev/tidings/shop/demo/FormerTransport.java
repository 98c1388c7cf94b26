package dev.tidings.shop.demo;

import dev.tidings.postgres.PostgresBroker;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The transport with which a database was used. On another one, nobody would read the messages that still wait. */
final class FormerTransport {

    /** The demo creates the queues' schema before those of the services, so an interrupted start is read correctly. */
    private static final String SCHEMAS =
            "select to_regnamespace(?) is not null, to_regnamespace('order_service') is not null,"
                    + " to_regnamespace('demo_on_kafka') is not null";

    private FormerTransport() {}

    /** @throws DemoException if the shop has used this database with another transport than that of the settings */
    static void requireSame(DemoSettings settings, DatabaseAccess database) {
        var former = of(database);
        if (former == null || former == settings.transport()) return;
        boolean embedded = settings.database() == null;
        throw new DemoException(
                (embedded ? "The data in " + settings.directory() : "The database of TIDINGS_DATABASE_URL")
                        + " was used with the transport " + former + ", where messages may still wait."
                        + " Start with --transport " + former + ", "
                        + (embedded
                                ? "choose another --directory, or delete the data with --fresh."
                                : "or choose another database."));
    }

    /** Creates an empty schema as a mark, because Kafka leaves no other trace in the database. */
    static void markKafka(DatabaseAccess database) {
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
                var statement = connection.createStatement()) {
            statement.execute("create schema if not exists demo_on_kafka");
        } catch (SQLException e) {
            throw new DemoException("The demo cannot create a schema in " + database + ": " + e.getMessage(), e);
        }
    }

    /** Returns null for a new database. */
    private static @Nullable Transport of(DatabaseAccess database) {
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
                var statement = connection.prepareStatement(SCHEMAS)) {
            statement.setString(1, PostgresBroker.DEFAULT_SCHEMA);
            try (var row = statement.executeQuery()) {
                row.next();
                if (row.getBoolean(1)) return Transport.POSTGRES;
                if (row.getBoolean(3)) return Transport.KAFKA;
                return row.getBoolean(2) ? Transport.RABBITMQ : null;
            }
        } catch (SQLException e) {
            throw new DemoException(
                    "The demo cannot use the database " + database + ". Check TIDINGS_DATABASE_URL, if it is set: "
                            + e.getMessage(),
                    e);
        }
    }
}
