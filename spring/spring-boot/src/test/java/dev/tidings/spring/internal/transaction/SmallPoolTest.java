package dev.tidings.spring.internal.transaction;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

/** Handlers that take their connection at their first statement, as by default. */
@Tag("faults")
class SmallPoolTest {

    private static final int HANDLERS = 300;
    private static final int POOL = 4;

    /** Five failures that look like an outage make one attempt. */
    private static final int REFUSALS = 5;

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void the_relay_finds_only_a_few_handlers_before_it_in_the_pool() {
        database.under(harbour.application(), POOL).withBean(Crowd.class).run(context -> {
            for (int i = 0; i < HANDLERS; i++) harbour.publish(ShipSighted.called("ship " + i));

            await().until(() -> database.berths().size() == HANDLERS);
            assertThat(context.getBean(Crowd.class).mostWaiting).hasValueLessThan(HANDLERS / 10);
        });
    }

    @Test
    void boot_still_finds_the_pool_for_its_metrics() {
        database.under(harbour.application(), POOL).run(context -> {
            var providers = context.getBeansOfType(DataSourcePoolMetadataProvider.class);
            var pool = requireNonNull(new CompositeDataSourcePoolMetadataProvider(providers.values())
                    .getDataSourcePoolMetadata(context.getBean(DataSource.class)));

            assertThat(pool.getMax()).isEqualTo(POOL);
            assertThat(pool.getIdle()).isNotNull();
        });
    }

    @Test
    void a_handler_that_gets_no_connection_uses_no_attempt() {
        var refusals = new AtomicInteger();
        handleOne("retry.attempts=1", connection -> {
            if (refusals.incrementAndGet() <= REFUSALS)
                throw new SQLTransientConnectionException("Connection is not available, request timed out");
        });
    }

    @Test
    void the_wait_for_the_pool_does_not_count_for_the_timeout() {
        handleOne("timeout=1s", connection -> {
            try (var statement = connection.createStatement()) {
                statement.execute("select pg_sleep(1.5)");
            }
        });
    }

    private void handleOne(String setting, Delay delay) {
        try (var connections = database.pool(POOL)) {
            var pool = new BusyPool(connections, delay);
            var lazy = new LazyConnectionDataSourceProxy(pool);
            database.under(harbour.application(), POOL)
                    .withPropertyValues("tidings.subscriptions[waiting.queue]." + setting)
                    .withBean("dataSource", DataSource.class, () -> lazy)
                    .withBean(Waiting.class, () -> new Waiting(pool, JdbcClient.create(lazy)))
                    .run(context -> {
                        int deadBefore = database.deadLetters();
                        harbour.publish(ShipSighted.called("Argo"));

                        await().until(() -> !database.berths().isEmpty() || database.deadLetters() > deadBefore);
                        assertThat(database.berths()).containsExactly("Argo");
                    });
        }
    }

    static class Crowd {
        final AtomicInteger mostWaiting = new AtomicInteger();
        private final CountDownLatch allBegun = new CountDownLatch(HANDLERS);
        private final JdbcClient jdbc;
        private final HikariDataSource pool;

        Crowd(JdbcClient jdbc, DataSource dataSource) throws SQLException {
            this.jdbc = jdbc;
            this.pool = dataSource.unwrap(HikariDataSource.class);
        }

        @Subscribe(queue = "crowd.queue", concurrency = HANDLERS)
        void on(ShipSighted sighted) throws InterruptedException {
            allBegun.countDown();
            allBegun.await();
            jdbc.sql("insert into berth values (?)").param(sighted.name()).update();
            mostWaiting.accumulateAndGet(pool.getHikariPoolMXBean().getThreadsAwaitingConnection(), Math::max);
        }
    }

    static class Waiting {
        private final BusyPool pool;
        private final JdbcClient jdbc;

        Waiting(BusyPool pool, JdbcClient jdbc) {
            this.pool = pool;
            this.jdbc = jdbc;
        }

        @Subscribe(queue = "waiting.queue")
        void on(ShipSighted sighted) {
            pool.nextToWait.set(Thread.currentThread());
            jdbc.sql("insert into berth values (?)").param(sighted.name()).update();
        }
    }

    interface Delay {
        void before(Connection connection) throws SQLException;
    }

    /** Is busy for one thread only, so Tidings finds that the database answers. */
    static final class BusyPool extends DelegatingDataSource {
        final AtomicReference<@Nullable Thread> nextToWait = new AtomicReference<>();
        private final Delay delay;

        BusyPool(DataSource pool, Delay delay) {
            super(pool);
            this.delay = delay;
        }

        @Override
        public Connection getConnection() throws SQLException {
            if (nextToWait.compareAndSet(Thread.currentThread(), null)) {
                try (var connection = super.getConnection()) {
                    delay.before(connection);
                }
            }
            return super.getConnection();
        }
    }
}
