package org.example.sqs;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.embedded.EmbeddedDatabase;
import java.nio.file.Path;

/** A PostgreSQL for the tests, on a free port. */
final class Database implements AutoCloseable {

    final HikariDataSource pool = new HikariDataSource();
    private final EmbeddedDatabase server;

    Database(Path data) {
        server = EmbeddedDatabase.at(data)
                .programs(Path.of("target", "postgresql"))
                .port(0)
                .start();
        pool.setJdbcUrl(server.jdbcUrl());
        pool.setUsername(server.user());
        pool.setPassword(server.password());
    }

    @Override
    public void close() {
        pool.close();
        server.close();
    }
}
