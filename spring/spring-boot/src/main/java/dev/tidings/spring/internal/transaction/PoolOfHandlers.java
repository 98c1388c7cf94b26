package dev.tidings.spring.internal.transaction;

import dev.tidings.internal.transaction.ConnectionLease;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.TrackedConnection;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

/**
 * The pool behind lazy connections or behind Hibernate. It tells a handler's lease of each lazy connection, and sees the
 * savepoints that are set through Hibernate.
 */
final class PoolOfHandlers extends DelegatingDataSource {

    private final boolean isLazy;

    PoolOfHandlers(DataSource pool, boolean isLazy) {
        super(pool);
        this.isLazy = isLazy;
    }

    /** Leaves other data sources as they are: their transactions take the connection when they begin. */
    static void putBehind(DataSource dataSource) {
        var lazy = unwrap(dataSource, LazyConnectionDataSourceProxy.class);
        if (lazy == null) return;
        var pool = lazy.getTargetDataSource();
        if (pool != null && !(pool instanceof PoolOfHandlers)) lazy.setTargetDataSource(new PoolOfHandlers(pool, true));
    }

    /** Looks behind decorators, such as those that trace statements. */
    static <T> @Nullable T unwrap(DataSource dataSource, Class<T> type) {
        try {
            return dataSource.isWrapperFor(type) ? dataSource.unwrap(type) : null;
        } catch (SQLException | RuntimeException e) { // a routing data source has no target on this thread
            return null;
        }
    }

    /** Returns the pool's connection behind a lazy one that has connected, and any other as it is. */
    static Connection behindLazy(Connection connection) {
        if (!Proxy.isProxyClass(connection.getClass())
                || Proxy.getInvocationHandler(connection).getClass().getNestHost()
                        != LazyConnectionDataSourceProxy.class) return connection;
        var inner = ((ConnectionProxy) connection).getTargetConnection();
        return inner instanceof Leased leased ? leased.target : inner;
    }

    @Override
    public Connection getConnection() throws SQLException {
        var lease = isLazy ? ConnectionLease.ofThread() : null;
        return new Leased(lease == null ? super.getConnection() : lease.take(super::getConnection), lease);
    }

    private static final class Leased extends TrackedConnection implements ConnectionProxy {

        private final Connection target;
        private final AtomicReference<@Nullable ConnectionLease> lease;

        Leased(Connection target, @Nullable ConnectionLease lease) {
            this.target = target;
            this.lease = new AtomicReference<>(lease);
        }

        @Override
        protected Connection target() {
            return target;
        }

        @Override
        public Connection getTargetConnection() {
            return target;
        }

        @Override
        protected @Nullable OwnedTransaction owner() {
            var current = SpringTransaction.writing();
            return current != null && current.hasEntitiesOn(target) ? current.owner() : null;
        }

        @Override
        protected @Nullable OwnedTransaction likelyOwner() {
            var current = SpringTransaction.writing();
            return current != null && current.hasEntities() ? current.owner() : null;
        }

        @Override
        public void close() throws SQLException {
            try {
                target.close();
            } finally {
                var held = lease.getAndSet(null);
                if (held != null) held.giveBack();
            }
        }
    }
}
