package dev.tidings.benchmarks.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release-tools")
class AutoConfigurationsTest {

    @Test
    void an_application_with_modulith_gets_no_kafka_unless_it_asks() {
        var excluded =
                AutoConfigurations.only("org.springframework.modulith.").getProperty("spring.autoconfigure.exclude");

        assertThat(String.valueOf(excluded))
                .contains("KafkaAutoConfiguration", "KafkaEventExternalizerConfiguration", "KafkaJacksonConfiguration")
                .doesNotContain("JdbcEventPublicationAutoConfiguration");
    }
}
