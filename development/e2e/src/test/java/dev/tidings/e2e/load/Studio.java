package dev.tidings.e2e.load;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventClass;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.e2e.change.SharedDatabase;
import dev.tidings.e2e.change.Transport;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Broker;
import dev.tidings.testkit.Patience;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.jdbc.datasource.AbstractDataSource;

/** A service that renders videos slowly, and sends mails quickly. Each instance has its own pool. */
final class Studio implements AfterEachCallback {

    /** HikariCP's default. */
    static final int USUAL_POOL = 10;

    final String name = "studio_" + UUID.randomUUID().toString().substring(0, 8);
    final String videos = name + ".videos";
    final String mails = name + ".mails";

    private final Transport transport;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    public record Uploaded(int number) {}

    public record Signed(int number) {}

    /** An instance, with its client of the broker. */
    record Instance(Tidings tidings, Broker broker) {}

    Studio(Transport transport) {
        this.transport = transport;
    }

    Instance start(int connections, Subscription... subscriptions) {
        return start(connections, UnaryOperator.identity(), subscriptions);
    }

    /** Starts an instance on a pool that Tidings does not know. */
    Instance startOnUnknownPool(Subscription... subscriptions) {
        var pool = newPool(USUAL_POOL);
        opened.push(pool);
        var unknown = new AbstractDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return pool.getConnection();
            }

            @Override
            public Connection getConnection(String user, String password) throws SQLException {
                return pool.getConnection();
            }
        };
        return start(unknown, UnaryOperator.identity(), subscriptions);
    }

    Instance start(int connections, UnaryOperator<Broker> wrapping, Subscription... subscriptions) {
        var pool = newPool(connections);
        opened.push(pool);
        return start(pool, wrapping, subscriptions);
    }

    private Instance start(DataSource pool, UnaryOperator<Broker> wrapping, Subscription... subscriptions) {
        var broker = wrapping.apply(transport.connect(pool, name));
        var builder = Tidings.builder()
                .source("urn:test:" + name)
                .startTimeout(Patience.OF_CONTRACTS)
                .broker(broker)
                .store(PostgresStore.of(pool, name).migrate())
                .format(CloudEventsJson.format())
                .event(EventClass.of(Uploaded.class, "video.uploaded").exchange(name + ".video"))
                .event(EventClass.of(Signed.class, "user.signed").exchange(name + ".user"));
        List.of(subscriptions).forEach(builder::subscribe);
        var tidings = builder.build();
        opened.push(tidings);
        tidings.start();
        return new Instance(tidings, broker);
    }

    private static HikariDataSource newPool(int connections) {
        return new HikariDataSource(SharedDatabase.poolOf(connections));
    }

    static void readRow(Transaction tx) throws SQLException {
        try (var statement = tx.connection().createStatement()) {
            statement.execute("select 1");
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        for (var each : opened) each.close();
    }
}
