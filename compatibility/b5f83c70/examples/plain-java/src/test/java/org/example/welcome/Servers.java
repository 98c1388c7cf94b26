package org.example.welcome;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.embedded.EmbeddedDatabase;
import java.net.URI;
import java.nio.file.Path;
import javax.sql.DataSource;

/** A broker and a PostgreSQL for the tests, on free ports. */
final class Servers implements AutoCloseable {

    private final EmbeddedBroker broker;
    private final EmbeddedDatabase database;
    private final HikariDataSource pool = new HikariDataSource();

    Servers(Path data) {
        broker = EmbeddedBroker.at(data.resolve("broker")).port(0).start();
        database = EmbeddedDatabase.at(data.resolve("database"))
                .programs(Path.of("target", "postgresql"))
                .port(0)
                .start();
        pool.setJdbcUrl(database.jdbcUrl());
        pool.setUsername(database.user());
        pool.setPassword(database.password());
    }

    URI broker() {
        return broker.uri();
    }

    DataSource database() {
        return pool;
    }

    @Override
    public void close() {
        pool.close();
        database.close();
        broker.close();
    }
}
