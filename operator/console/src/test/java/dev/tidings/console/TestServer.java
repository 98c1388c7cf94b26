package dev.tidings.console;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.postgres.Migrations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** One PostgreSQL and one browser for all tests. Each test gets databases of its own. */
final class TestServer implements AutoCloseable {

    private final EmbeddedDatabase server;
    private final TestDatabase admin;
    private final AtomicInteger databases = new AtomicInteger();
    private @Nullable Browser browser;

    TestServer() {
        try {
            var target = Files.createDirectories(Path.of("target").toAbsolutePath());
            server = EmbeddedDatabase.at(Files.createTempDirectory(target, "database-"))
                    .programs(SharedPrograms.POSTGRESQL)
                    .port(0)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        admin = new TestDatabase(server, "postgres");
        // A copy of a database is much quicker than the migrations.
        admin.execute("create database migrated");
        new TestDatabase(server, "migrated").execute(Migrations.script(TestConsole.ORDERS));
    }

    /** Returns a new database with the schema {@code orders}, or with none. */
    TestDatabase create(boolean withOrders) {
        var name = "shop" + databases.incrementAndGet();
        admin.execute("create database " + name + (withOrders ? " template migrated" : ""));
        return new TestDatabase(server, name);
    }

    synchronized Browser browser() {
        if (browser == null) browser = Browser.start();
        return browser;
    }

    synchronized void leavePage() {
        if (browser != null) browser.leave();
    }

    @Override
    public synchronized void close() {
        try (server) {
            if (browser != null) browser.close();
        }
    }
}
