package dev.tidings.torture.change;

import com.zaxxer.hikari.HikariDataSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The pools of one service in one process. They outlive its instances, because new connections are slow at first. */
final class Pools implements AutoCloseable {

    /** For two instances. The pools of all services must fit into one server. */
    private static final int SIZE = 14;

    private final Map<String, HikariDataSource> byUrl = new ConcurrentHashMap<>();

    HikariDataSource of(String url) {
        return byUrl.computeIfAbsent(url, unused -> {
            var pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            pool.setMinimumIdle(4);
            pool.setMaximumPoolSize(SIZE);
            return pool;
        });
    }

    @Override
    public void close() {
        byUrl.values().forEach(HikariDataSource::close);
    }
}
