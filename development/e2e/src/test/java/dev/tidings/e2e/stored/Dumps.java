package dev.tidings.e2e.stored;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.FrozenRelease;
import dev.tidings.fixtures.SharedPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;

/** A PostgreSQL server that holds the dump of one release at a time. */
final class Dumps implements AutoCloseable {

    static final String FORMAT_1 = "5072611";
    static final String FORMAT_2 = "9e1fd961";
    static final String FORMAT_3 = "afad1c8e";
    static final String FORMAT_4 = "6f414867";
    static final String FORMAT_5 = "18ddc02a";
    static final String FORMAT_6 = "b5f83c70";

    static final String NEWEST = FrozenRelease.newest().commit();

    static final List<String> OLDER =
            FrozenRelease.older().stream().map(FrozenRelease::commit).toList();

    static final List<String> OLDER_FROM_FORMAT_5 =
            OLDER.stream().dropWhile(release -> !release.equals(FORMAT_5)).toList();

    /** The releases whose dumps have all that the writers write today. */
    static final List<String> FROM_FORMAT_6 = FrozenRelease.all().stream()
            .map(FrozenRelease::commit)
            .dropWhile(release -> !release.equals(FORMAT_6))
            .toList();

    private final EmbeddedDatabase server;

    Dumps(Path directory) {
        server = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
    }

    static Path file(String release, String name) {
        return Checkout.file("compatibility", release, name);
    }

    String jdbcUrl() {
        return server.jdbcUrl() + "?user=" + server.user() + "&password=" + server.password();
    }

    Sql empty() throws SQLException {
        var sql = Sql.at(jdbcUrl());
        sql.run("drop schema if exists tidings, tidings_broker cascade; drop table if exists public.effect");
        return sql;
    }

    Sql restore(String release) throws SQLException, IOException {
        var sql = empty();
        sql.run(Files.readString(file(release, "store.sql")));
        return sql;
    }

    void restoreCompressed(Path dump, UnaryOperator<String> edit) throws SQLException, IOException {
        try (var script = new GZIPInputStream(Files.newInputStream(dump))) {
            empty().run(edit.apply(new String(script.readAllBytes(), UTF_8)));
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
