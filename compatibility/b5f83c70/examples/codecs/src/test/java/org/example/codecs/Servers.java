package org.example.codecs;

import dev.tidings.embedded.EmbeddedDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.DynamicPropertyRegistrar;

/** An empty PostgreSQL and a registry for the tests, on free ports. */
@TestConfiguration(proxyBeanMethods = false)
class Servers {

    @Bean
    EmbeddedDatabase database() throws IOException {
        return EmbeddedDatabase.at(Files.createTempDirectory(Path.of("target"), "database"))
                .programs(Path.of("target", "postgresql"))
                .port(0)
                .start();
    }

    @Bean
    StubRegistry registry() throws IOException {
        return new StubRegistry();
    }

    @Bean
    DynamicPropertyRegistrar addresses(EmbeddedDatabase database, StubRegistry registry) {
        return properties -> {
            properties.add("registry.url", registry::url);
            properties.add("spring.datasource.url", database::jdbcUrl);
            properties.add("spring.datasource.username", database::user);
            properties.add("spring.datasource.password", database::password);
        };
    }
}
