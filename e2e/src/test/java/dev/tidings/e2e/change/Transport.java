package dev.tidings.e2e.change;

import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Broker;
import dev.tidings.testkit.rabbit.RabbitNode;
import javax.sql.DataSource;

enum Transport {
    POSTGRES,
    RABBITMQ,
    KAFKA;

    Broker connect(DataSource pool, String prefix) {
        return switch (this) {
            case POSTGRES -> PostgresBroker.of(pool);
            case RABBITMQ -> RabbitBroker.builder(RabbitNode.shared().uri()).build();
            case KAFKA -> KafkaBroker.builder(SharedKafka.servers(), prefix).build();
        };
    }
}
