package dev.tidings.spring.internal.console;

import dev.tidings.operations.access.BrokerAccess;
import dev.tidings.operations.access.KafkaAccess;
import dev.tidings.operations.services.Services;
import dev.tidings.spi.Broker;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.queues.PostgresBrokerConfiguration;
import dev.tidings.spring.internal.queues.QueueDatabase;
import dev.tidings.spring.internal.rabbitmq.BrokerLogin;
import dev.tidings.spring.internal.rabbitmq.RabbitBrokerConfiguration;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** The tables and the broker of this application, as a console needs them. */
public final class OwnService {

    private static final String BROKER = "tidingsBroker";

    private OwnService() {}

    /** The console shows only the application's own schema, because its roles say nothing about other services. */
    public static Supplier<Services> of(
            TidingsProperties properties, DataSource pool, ConfigurableApplicationContext context) {
        var schema = properties.store().schema();
        var name = context.getEnvironment().getProperty("spring.application.name", schema);
        var broker = brokerOf(properties, context);
        return () ->
                broker.apply(Services.builder().database(name, pool, schema)).build();
    }

    /** Ignores the properties if the application has its own broker, because they may then name another one. */
    private static UnaryOperator<Services.Builder> brokerOf(
            TidingsProperties properties, ConfigurableApplicationContext context) {
        var beans = context.getBeanFactory();
        var factory = beans.containsBeanDefinition(BROKER)
                ? beans.getBeanDefinition(BROKER).getFactoryBeanName()
                : null;
        if (PostgresBrokerConfiguration.class.getName().equals(factory))
            return builder -> builder.queues(
                    context.getBean(QueueDatabase.class).pool(),
                    properties.broker().postgres().schema());
        if (!RabbitBrokerConfiguration.class.getName().equals(factory))
            return builder -> withKafkaIfUsed(builder, context);
        var login = BrokerLogin.of(properties.broker(), context);
        var access = BrokerAccess.of(login.address(), login.credentials(), login.sslContexts());
        return builder -> builder.broker(access);
    }

    /** A broker on Kafka gives its own settings. */
    private static Services.Builder withKafkaIfUsed(Services.Builder builder, ConfigurableApplicationContext context) {
        if (!ClassUtils.isPresent("dev.tidings.kafka.KafkaBroker", context.getClassLoader()))
            return builder.withoutBroker();
        var broker = context.getBeanProvider(Broker.class).getIfUnique();
        var access = broker == null ? null : KafkaAccess.of(broker);
        return access == null ? builder.withoutBroker() : builder.kafka(access);
    }
}
