package dev.tidings.spring.internal.transaction;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.Database;
import dev.tidings.spring.internal.store.FlywayMigration;
import dev.tidings.testkit.contract.transactions.TransactionsFixture;
import java.util.function.Function;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;

/** Spring transactions on a pool, configured as by the starter. */
final class SpringPool implements TransactionsFixture, AutoCloseable {

    private final HikariDataSource pool;
    private final DataSource lazy;
    private final PlatformTransactionManager manager;

    SpringPool(Database database, Function<DataSource, PlatformTransactionManager> manager) {
        this.pool = database.pool(8);
        this.lazy = new LazyConnectionDataSourceProxy(pool);
        this.manager = manager.apply(lazy);
        new FlywayMigration().migrate(pool, PostgresStore.DEFAULT_SCHEMA);
        database.run("delete from tidings.outbox");
    }

    @Override
    public Transactions transactions() {
        return new SpringTransactions(manager, lazy);
    }

    @Override
    public int connectionsInUse() {
        return pool.getHikariPoolMXBean().getActiveConnections();
    }

    @Override
    public Store store() {
        return PostgresStore.of(pool);
    }

    @Override
    public DataSource dataSource() {
        return pool;
    }

    PlatformTransactionManager manager() {
        return manager;
    }

    @Override
    public void close() {
        pool.close();
    }
}
