package org.example.library;

import dev.tidings.embedded.EmbeddedDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.DynamicPropertyRegistrar;

/** An empty PostgreSQL for the tests, on a free port. */
@TestConfiguration(proxyBeanMethods = false)
class TestDatabase {

    @Bean
    EmbeddedDatabase database() throws IOException {
        return EmbeddedDatabase.at(Files.createTempDirectory(Path.of("target"), "database"))
                .programs(Path.of("target", "postgresql"))
                .port(0)
                .start();
    }

    @Bean
    DynamicPropertyRegistrar databaseProperties(EmbeddedDatabase database) {
        return properties -> {
            properties.add("spring.datasource.url", database::jdbcUrl);
            properties.add("spring.datasource.username", database::user);
            properties.add("spring.datasource.password", database::password);
        };
    }
}
