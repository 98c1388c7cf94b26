package dev.tidings.spring.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spring.TidingsAutoConfiguration;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;

class StartersTest {

    @TempDir
    private Path jars;

    @Test
    void the_only_starter_chooses_the_transport_unless_a_property_does() throws IOException {
        var application = with("kafka");

        application.run(
                context -> assertThat(context).getFailure().hasMessageContaining("spring.kafka.bootstrap-servers"));
        application
                .withPropertyValues("tidings.broker.type=postgres")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("has no DataSource"));
    }

    /** Spring puts {@code @PropertySource} and an application's default properties last. */
    @ParameterizedTest
    @ValueSource(strings = {"rabbitmq", "kafka"})
    void a_property_of_the_lowest_rank_wins_too(String starter) throws IOException {
        var last = new MapPropertySource("last", Map.of("tidings.broker.type", "postgres"));

        with(starter)
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addLast(last))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("has no DataSource"));
    }

    /** A library may bring a second starter, which must not move a service on RabbitMQ. */
    @Test
    void two_starters_need_the_property() throws IOException {
        with("postgres", "rabbitmq")
                .withPropertyValues("spring.rabbitmq.host=127.0.0.1")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContaining("tidings.broker.type is not set")
                        .hasMessageContaining("postgres and rabbitmq"));
    }

    @Test
    void the_advice_for_containers_names_the_starter_of_this_version_of_boot() {
        assertThat(Containers.advice("rabbitmq", "3.5.16")).isEmpty();
        assertThat(Containers.advice("rabbitmq", "4.1.2")).endsWith("spring-boot-starter-amqp.");
        assertThat(Containers.advice("rabbitmq", "4.2.1")).endsWith("spring-boot-starter-rabbitmq.");
        assertThat(Containers.advice("kafka", "4.1.2")).endsWith("spring-boot-starter-kafka.");
    }

    private ApplicationContextRunner with(String... starters) throws IOException {
        var markers = Files.createDirectories(jars.resolve("META-INF/tidings"));
        for (var each : starters) Files.createFile(markers.resolve("starter-" + each));
        return new ApplicationContextRunner()
                .withClassLoader(new URLClassLoader(
                        new URL[] {jars.toUri().toURL()}, getClass().getClassLoader()))
                .withInitializer(context -> StarterDefaults.addTo(context.getEnvironment()))
                .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                .withPropertyValues("spring.application.name=harbour");
    }
}
