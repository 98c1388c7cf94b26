package dev.tidings.postgres;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.testkit.internal.process.Watchdog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import org.apache.commons.io.FileUtils;

/** The server for all tests of this module. It ends with the JVM. */
final class SharedDatabase {

    private static final EmbeddedDatabase SERVER = start();

    private SharedDatabase() {}

    static EmbeddedDatabase server() {
        return SERVER;
    }

    /** Returns a new pool. The caller closes it. */
    static HikariDataSource pool() {
        return OwnSchema.pool(SERVER.jdbcUrl(), SERVER.user(), SERVER.password());
    }

    /** Returns the name of its database. */
    static String name() {
        return SERVER.jdbcUrl().replaceFirst(".*/", "");
    }

    private static EmbeddedDatabase start() {
        try {
            var directory = Files.createTempDirectory("tidings-postgres");
            var server = EmbeddedDatabase.at(directory)
                    .programs(SharedPrograms.POSTGRESQL)
                    .port(0)
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                server.close();
                FileUtils.deleteQuietly(directory.toFile());
            }));
            Watchdog.overPostgres(directory.resolve("data"));
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
