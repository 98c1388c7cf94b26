package dev.tidings.e2e.stored;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.testkit.internal.process.SharedPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/** A PostgreSQL server that holds the dump of one release at a time. */
final class Dumps implements AutoCloseable {

    static final String FORMAT_1 = "5072611";
    static final String FORMAT_2 = "9e1fd961";
    static final String FORMAT_3 = "afad1c8e";

    private final EmbeddedDatabase server;

    Dumps(Path directory) {
        server = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
    }

    static Path file(String release, String name) {
        return Path.of("..", "compatibility", release, name);
    }

    String jdbcUrl() {
        return server.jdbcUrl() + "?user=" + server.user() + "&password=" + server.password();
    }

    Sql empty() throws SQLException {
        var sql = Sql.at(jdbcUrl());
        sql.run("drop schema if exists tidings cascade; drop table if exists public.effect");
        return sql;
    }

    Sql restore(String release) throws SQLException, IOException {
        var sql = empty();
        sql.run(Files.readString(file(release, "store.sql")));
        return sql;
    }

    @Override
    public void close() {
        server.close();
    }
}
