package dev.tidings.shop.demo;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransportSettingsTest {

    @Test
    void queues_in_postgres_refuse_the_address_of_a_broker(@TempDir Path directory) {
        var settings = DemoSettings.of(directory, Map.of("TIDINGS_BROKER_URI", "amqp://user:secret@127.0.0.1"));

        assertThatThrownBy(() -> settings.on(Transport.POSTGRES))
                .isInstanceOf(DemoException.class)
                .hasMessageContainingAll("TIDINGS_BROKER_URI", "--transport")
                .hasMessageNotContaining("secret");
    }

    @Test
    void the_demo_refuses_another_kafka() {
        assertThatThrownBy(
                        () -> DemoKafka.refuseAnotherCluster(Map.of("SPRING_KAFKA_BOOTSTRAP_SERVERS", "127.0.0.1:1")))
                .isInstanceOf(DemoException.class)
                .hasMessageContainingAll("SPRING_KAFKA_BOOTSTRAP_SERVERS", "./tidings run");
    }

    @Test
    void the_demo_refuses_another_place_for_its_queues(@TempDir Path directory) {
        assertThatThrownBy(() -> DemoSettings.of(directory, Map.of("TIDINGS_BROKER_POSTGRES_SCHEMA", "queues")))
                .isInstanceOf(DemoException.class)
                .hasMessageContaining("TIDINGS_BROKER_POSTGRES_SCHEMA");
    }
}
