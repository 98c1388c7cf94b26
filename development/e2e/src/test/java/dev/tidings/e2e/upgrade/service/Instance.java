package dev.tidings.e2e.upgrade.service;

import static java.util.Objects.requireNonNull;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Correlation;
import dev.tidings.PublishOptions;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.e2e.upgrade.service.Messages.Order;
import dev.tidings.e2e.upgrade.service.Messages.Placed;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.BiConsumer;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;

/** One process of a service. Tidings and the connection pool keep their default settings. */
final class Instance {

    /**
     * Takes the next order, unless the goal is reached or 100 orders are open. The lock on the row makes the numbers
     * rise in the order of the commits.
     */
    private static final String NEXT = """
        update control set placed = placed + 1
         where placed < goal
           and placed < 100 + (select count(*) from effect where kind in ('confirmed', 'rejected'))
           and placed < 100 + (select coalesce(max(number), 0) from effect where kind = 'ordered')
        returning placed % 8, placed, phase""";

    private final String name = requireNonNull(System.getenv("NAME"));
    private final HikariDataSource pool = new HikariDataSource();
    private boolean stopped; // guarded by this

    Instance() {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            LoggerFactory.getLogger(Instance.class).error("the service failed", failure);
            Runtime.getRuntime().halt(1);
        });
        pool.setJdbcUrl(System.getenv("DATABASE"));
    }

    DataSource pool() {
        return pool;
    }

    /** {@code Program} drops the statement of a transport that a release lacks. */
    Tidings.Builder builder(String service, PostgresStore store) {
        var builder = Tidings.builder()
                .source("urn:rehearsal:" + service)
                .format(CloudEventsJson.format())
                .store(store);
        var transport = requireNonNull(System.getenv("TRANSPORT"));
        var address = requireNonNull(System.getenv("BROKER"));
        var prefix = requireNonNull(System.getenv("PREFIX"));
        if (transport.equals("POSTGRES")) return builder.broker(PostgresBroker.of(pool));
        if (transport.equals("KAFKA"))
            return builder.broker(
                    KafkaBroker.builder(address, service).prefix(prefix).build());
        return builder.broker(RabbitBroker.builder(URI.create(address)).build());
    }

    /** Starts Tidings, and tells the test where its classes come from. */
    void start(Tidings tidings) throws SQLException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(tidings)));
        tidings.start();
        try (var connection = pool.getConnection();
                var insert = connection.prepareStatement("insert into started values (?, ?)")) {
            insert.setString(1, name);
            insert.setString(
                    2,
                    Tidings.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toString());
            insert.execute();
        }
    }

    private synchronized void stop(Tidings tidings) {
        stopped = true;
        tidings.close();
    }

    /** Places orders until the process ends. A transaction that fails ends the process, and thus the test. */
    void placeOrders(Tidings tidings, BiConsumer<Connection, Placed> also) throws SQLException, InterruptedException {
        while (true) {
            placeOrder(tidings, also);
            Thread.sleep(50); // a full load would only starve the instance that starts
        }
    }

    private synchronized void placeOrder(Tidings tidings, BiConsumer<Connection, Placed> also) throws SQLException {
        if (stopped) return;
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            var row = statement.executeQuery(NEXT);
            if (!row.next()) return;
            var order = new Order(row.getInt(1), row.getInt(2));
            var placed = new Placed("customer-" + order.customer(), order, row.getInt(3));
            note(connection, "placed", order);
            also.accept(connection, placed);
            tidings.join(connection)
                    .publish(
                            placed,
                            PublishOptions.none()
                                    .correlation(Correlation.of(order.key()))
                                    .extension("tenant", "north"));
            connection.commit();
        }
    }

    void note(Transaction tx, String kind, Order order) throws SQLException {
        note(tx.connection(), kind, order);
    }

    private void note(Connection connection, String kind, Order order) throws SQLException {
        try (var insert = connection.prepareStatement("insert into effect select ?, ?, ?, ?, phase from control")) {
            insert.setString(1, kind);
            insert.setInt(2, order.customer());
            insert.setInt(3, order.number());
            insert.setString(4, name);
            insert.execute();
        }
    }
}
