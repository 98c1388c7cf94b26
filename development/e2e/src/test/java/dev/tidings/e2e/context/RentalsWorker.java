package dev.tidings.e2e.context;

import static java.util.Objects.requireNonNull;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Message;
import dev.tidings.RelaySettings;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A process that runs the {@link Rentals}. Each handler stores the tenants that it sees. */
final class RentalsWorker {

    static final String TABLE =
            "create table seen (place text, key text, of_message text, of_thread text, of_sql text)";

    private RentalsWorker() {}

    /** @param arguments broker, database, user, password */
    public static void main(String[] arguments) {
        var running = new AtomicReference<Tidings>();
        var builder = Tidings.builder()
                .source("urn:test:rentals")
                .broker(RabbitBroker.builder(URI.create(arguments[0])).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool(arguments[1], arguments[2], arguments[3])))
                .relay(RelaySettings.DEFAULT.lease(Duration.ofSeconds(2)))
                .propagate("tenant", "x-tenant-id")
                .interceptor(new Tenants())
                .interceptor(new RowSecurity());
        var rentals = new Rentals(
                RentalsWorker::store, () -> requireNonNull(running.get()).events());
        var tidings = rentals.addTo(builder).build();
        running.set(tidings);
        tidings.start();
    }

    static HikariDataSource pool(String url, String user, String password) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setUsername(user);
        pool.setPassword(password);
        pool.setMaximumPoolSize(12);
        pool.setMinimumIdle(1);
        return pool;
    }

    private static void store(String place, String key, @Nullable Message<?> message, Transaction tx)
            throws SQLException {
        var tenant = Tenants.CURRENT.get();
        try (var insert = tx.connection()
                .prepareStatement("insert into seen values (?, ?, ?, ?, current_setting('app.tenant'))")) {
            insert.setString(1, place);
            insert.setString(2, key);
            insert.setString(3, message == null ? tenant : message.extensions().get("tenant"));
            insert.setString(4, tenant);
            insert.executeUpdate();
        }
    }
}
