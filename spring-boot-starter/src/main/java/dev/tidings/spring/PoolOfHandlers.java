package dev.tidings.spring;

import dev.tidings.internal.consumer.pipeline.LateConnection;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

/**
 * The pool behind lazy connections. Through it, a handler's wait for its connection is known: it waits in line, and
 * the wait costs neither its time nor an attempt. Other threads pass straight through.
 */
final class PoolOfHandlers extends DelegatingDataSource {

    private PoolOfHandlers(DataSource pool) {
        super(pool);
    }

    /** Leaves other data sources as they are: their transactions take the connection when they begin. */
    static void putBehind(DataSource dataSource) {
        var lazy = lazyIn(dataSource);
        if (lazy == null) return;
        var pool = lazy.getTargetDataSource();
        if (pool != null && !(pool instanceof PoolOfHandlers)) lazy.setTargetDataSource(new PoolOfHandlers(pool));
    }

    /** Looks behind decorators, such as those that trace statements. */
    private static @Nullable LazyConnectionDataSourceProxy lazyIn(DataSource dataSource) {
        try {
            var type = LazyConnectionDataSourceProxy.class;
            return dataSource.isWrapperFor(type) ? dataSource.unwrap(type) : null;
        } catch (SQLException | RuntimeException e) { // a routing data source has no target on this thread
            return null;
        }
    }

    @Override
    public Connection getConnection() throws SQLException {
        return LateConnection.from(super::getConnection);
    }
}
