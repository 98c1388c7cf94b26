package dev.tidings.postgres.internal.queues;

import static org.assertj.core.api.Assertions.assertThatCode;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.spi.Broker;
import dev.tidings.testkit.contract.broker.BrokerFixture;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/** A database of its own for the broker's contract, which stops and starts it. */
final class QueueServer implements BrokerFixture, AutoCloseable {

    private final Callable<AutoCloseable> restart;
    private final HikariDataSource pool;
    private AutoCloseable server;

    QueueServer(AutoCloseable server, Callable<AutoCloseable> restart, HikariDataSource pool) {
        this.server = server;
        this.restart = restart;
        this.pool = pool;
        pool.setMaximumPoolSize(10);
        pool.setMinimumIdle(0);
    }

    DataSource pool() {
        return pool;
    }

    @Override
    public Broker connect() {
        return PostgresBroker.of(pool);
    }

    /** A session is to this broker what a connection is to others. */
    @Override
    public void dropConnections() {
        new Database(pool)
                .ask(connection ->
                        SqlTexts.strings(connection, "delete from tidings_broker.session returning id::text"));
    }

    @Override
    public void stop() {
        assertThatCode(server::close).doesNotThrowAnyException();
    }

    @Override
    public void start() {
        pool.getHikariPoolMXBean().softEvictConnections();
        assertThatCode(() -> server = restart.call()).doesNotThrowAnyException();
    }

    @Override
    public void close() {
        pool.close();
        stop();
    }
}
