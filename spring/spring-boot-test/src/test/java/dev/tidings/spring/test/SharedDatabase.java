package dev.tidings.spring.test;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import java.nio.file.Path;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.FileSystemUtils;

/** One database for all contexts of this JVM. It stops after the last cached context has closed. */
final class SharedDatabase implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    static final EmbeddedDatabase SERVER = start();

    private static EmbeddedDatabase start() {
        var directory = Path.of("target", "database-" + UUID.randomUUID());
        var server = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        SpringApplication.getShutdownHandlers().add(() -> {
            server.close();
            FileSystemUtils.deleteRecursively(directory.toFile());
        });
        return server;
    }

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        TestPropertyValues.of(
                        "spring.datasource.url=" + SERVER.jdbcUrl(),
                        "spring.datasource.username=" + SERVER.user(),
                        "spring.datasource.password=" + SERVER.password())
                .applyTo(context);
    }
}
