package dev.tidings.e2e;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** A PostgreSQL server with a table of mails and a connection pool. It can restart on the same port. */
public final class PooledDatabase implements AutoCloseable {

    private final Path directory;
    private final HikariDataSource pool;
    private EmbeddedDatabase server;

    public PooledDatabase(Path directory) throws SQLException {
        this.directory = directory;
        server = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        try (var connection = DriverManager.getConnection(server.jdbcUrl(), server.user(), server.password());
                var statement = connection.createStatement()) {
            statement.execute("create table mail (mail text not null)");
        }
        var config = new HikariConfig();
        config.setJdbcUrl(server.jdbcUrl());
        config.setUsername(server.user());
        config.setPassword(server.password());
        config.setMaximumPoolSize(4); // a store uses one connection to listen for other instances
        config.setConnectionTimeout(5_000);
        pool = new HikariDataSource(config);
    }

    String jdbcUrl() {
        return server.jdbcUrl() + "?user=" + server.user() + "&password=" + server.password();
    }

    public DataSource pool() {
        return pool;
    }

    /** Stops the server, which ends open connections. */
    void stop() {
        server.close();
    }

    void start() {
        server = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(server.port())
                .start();
    }

    public void run(String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    public long count(String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement();
                var row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }

    /** Returns the committed mails. */
    List<String> mails() throws SQLException {
        try (var connection = DriverManager.getConnection(server.jdbcUrl(), server.user(), server.password());
                var statement = connection.createStatement();
                var rows = statement.executeQuery("select mail from mail order by mail")) {
            var found = new ArrayList<String>();
            while (rows.next()) found.add(rows.getString(1));
            return found;
        }
    }

    @Override
    public void close() {
        pool.close();
        server.close();
    }
}
