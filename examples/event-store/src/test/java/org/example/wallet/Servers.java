package org.example.wallet;

import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.embedded.EmbeddedDatabase;
import java.net.URI;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A broker and a PostgreSQL for the tests, on free ports. */
final class Servers implements AutoCloseable {

    private final EmbeddedBroker broker;
    private final EmbeddedDatabase database;

    Servers(Path data) {
        broker = EmbeddedBroker.at(data.resolve("broker")).port(0).start();
        database = EmbeddedDatabase.at(data.resolve("database"))
                .programs(Path.of("target", "postgresql"))
                .port(0)
                .start();
    }

    URI broker() {
        return broker.uri();
    }

    DataSource database() {
        var dataSource = new PGSimpleDataSource();
        dataSource.setUrl(database.jdbcUrl());
        dataSource.setUser(database.user());
        dataSource.setPassword(database.password());
        return dataSource;
    }

    @Override
    public void close() {
        database.close();
        broker.close();
    }
}
