package dev.tidings.e2e.change;

import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Broker;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.util.Map;
import javax.sql.DataSource;

public enum Transport {
    POSTGRES,
    RABBITMQ,
    KAFKA;

    /** Returns the variables with which an operator reaches it. */
    Map<String, String> variables() {
        return switch (this) {
            case POSTGRES -> Map.of();
            case RABBITMQ ->
                Map.of(
                        EnvironmentVariables.BROKER_URI,
                        RabbitNode.shared().uri().toString());
            case KAFKA -> Map.of(EnvironmentVariables.KAFKA_SERVERS, SharedKafka.servers());
        };
    }

    public Broker connect(DataSource pool, String prefix) {
        return switch (this) {
            case POSTGRES -> PostgresBroker.of(pool);
            case RABBITMQ ->
                RabbitBroker.builder(RabbitNode.shared().uri())
                        .confirmTimeout(Patience.OF_CONTRACTS)
                        .build();
            case KAFKA -> KafkaBroker.builder(SharedKafka.servers(), prefix).build();
        };
    }
}
