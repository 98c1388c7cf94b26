package dev.tidings.spring.internal.queues;

import dev.tidings.postgres.PostgresBroker;
import dev.tidings.spi.Broker;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.transaction.DatabaseSelection;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.StringUtils;

/** Queues in PostgreSQL, if {@code tidings.broker.type} asks for them and the application defines no broker. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "tidings.broker.type", havingValue = "postgres")
public class PostgresBrokerConfiguration {

    @Bean
    @Lazy // a test may replace the broker, and have no database
    QueueDatabase tidingsQueueDatabase(TidingsProperties properties, ObjectProvider<DatabaseSelection> own) {
        return QueueDatabase.of(properties.broker().postgres(), own.getIfAvailable());
    }

    @Bean
    @ConditionalOnMissingBean
    Broker tidingsBroker(TidingsProperties properties, QueueDatabase database) {
        if (StringUtils.hasText(properties.broker().uri()))
            throw new InvalidPropertyException(
                    "tidings.broker.uri",
                    "is set, but tidings.broker.type is postgres",
                    "Remove one of the two. Services on different transports do not get each other's messages.");
        var schema = properties.broker().postgres().schema();
        if (schema.equals(properties.store().schema()))
            throw new InvalidPropertyException(
                    "tidings.broker.postgres.schema",
                    "is the schema of the store",
                    "Give the queues a schema of their own.");
        return PostgresBroker.builder(database.pool())
                .schema(schema)
                .migrate(properties.store().migrate())
                .build();
    }
}
