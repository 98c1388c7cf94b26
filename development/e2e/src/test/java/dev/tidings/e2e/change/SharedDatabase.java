package dev.tidings.e2e.change;

import com.zaxxer.hikari.HikariConfig;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One PostgreSQL for the tests that have a schema of their own. The server ends with the JVM. */
public final class SharedDatabase {

    private static @Nullable EmbeddedDatabase database;

    private SharedDatabase() {}

    public static synchronized HikariConfig poolOf(int connections) {
        if (database == null) {
            database = EmbeddedDatabase.at(Path.of("target", "shared-" + UUID.randomUUID()))
                    .programs(SharedPrograms.POSTGRESQL)
                    .port(0)
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(database::close));
        }
        var config = new HikariConfig();
        config.setJdbcUrl(database.jdbcUrl());
        config.setUsername(database.user());
        config.setPassword(database.password());
        config.setMaximumPoolSize(connections);
        return config;
    }
}
