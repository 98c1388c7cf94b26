package dev.tidings.shop.demo;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import java.nio.file.Path;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.FileSystemUtils;

/** One database for the tests of single services. It stops after the last cached context has closed. */
public final class ServiceDatabase implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final Path DIRECTORY = Path.of("target", "database-" + UUID.randomUUID());
    private static final EmbeddedDatabase SERVER = EmbeddedDatabase.at(DIRECTORY)
            .programs(SharedPrograms.POSTGRESQL)
            .port(0)
            .start();

    static {
        SpringApplication.getShutdownHandlers().add(() -> {
            SERVER.close();
            FileSystemUtils.deleteRecursively(DIRECTORY.toFile());
        });
    }

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        TestPropertyValues.of(
                        "tidings.database.url=" + SERVER.jdbcUrl(),
                        "tidings.database.user=" + SERVER.user(),
                        "tidings.database.password=" + SERVER.password())
                .applyTo(context);
    }
}
