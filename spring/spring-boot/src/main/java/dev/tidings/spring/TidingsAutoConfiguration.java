package dev.tidings.spring;

import dev.tidings.Correlation;
import dev.tidings.Publisher;
import dev.tidings.Recurring;
import dev.tidings.RelaySettings;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.Upcaster;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.Projection;
import dev.tidings.saga.Saga;
import dev.tidings.spi.Broker;
import dev.tidings.spi.MessageContracts;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.internal.bridge.BrokerSinks;
import dev.tidings.spring.internal.console.ConsoleConfiguration;
import dev.tidings.spring.internal.kafka.KafkaBrokerConfiguration;
import dev.tidings.spring.internal.kafka.KafkaCodecs;
import dev.tidings.spring.internal.kafka.NumberKeys;
import dev.tidings.spring.internal.messaging.BareBodies;
import dev.tidings.spring.internal.messaging.ConsumingLifecycle;
import dev.tidings.spring.internal.messaging.Declarations;
import dev.tidings.spring.internal.messaging.DeclaredSubscriptions;
import dev.tidings.spring.internal.messaging.EventClasses;
import dev.tidings.spring.internal.messaging.JsonFormatConfiguration;
import dev.tidings.spring.internal.messaging.LateBean;
import dev.tidings.spring.internal.messaging.MessageTypeScan;
import dev.tidings.spring.internal.messaging.RequesterConfiguration;
import dev.tidings.spring.internal.messaging.SpringEventsConfiguration;
import dev.tidings.spring.internal.messaging.SubscribeMethods;
import dev.tidings.spring.internal.monitoring.ActuatorConfiguration;
import dev.tidings.spring.internal.monitoring.CorrelationConfiguration;
import dev.tidings.spring.internal.monitoring.HealthConfiguration;
import dev.tidings.spring.internal.monitoring.MetricsConfiguration;
import dev.tidings.spring.internal.monitoring.MicrometerTracingConfiguration;
import dev.tidings.spring.internal.monitoring.ObservationConfiguration;
import dev.tidings.spring.internal.monitoring.RequestCorrelation;
import dev.tidings.spring.internal.monitoring.TracingConfiguration;
import dev.tidings.spring.internal.properties.ContextSettings;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.MisspeltKeys;
import dev.tidings.spring.internal.properties.SubscriptionSettings;
import dev.tidings.spring.internal.properties.SupportedBoot;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.queues.PostgresBrokerConfiguration;
import dev.tidings.spring.internal.rabbitmq.RabbitBrokerConfiguration;
import dev.tidings.spring.internal.store.StoreConfiguration;
import dev.tidings.spring.internal.transaction.CacheUpdates;
import dev.tidings.spring.internal.transaction.DatabaseSelection;
import dev.tidings.spring.internal.transaction.HoldInTransactions;
import dev.tidings.spring.internal.transaction.SpringTransactionsConfiguration;
import dev.tidings.spring.internal.transaction.TransactionConnection;
import dev.tidings.spring.internal.transaction.TransactionalPublisher;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.AbstractLazyCreationTargetSource;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Auto-configuration of {@link Tidings}, a {@link Publisher} and an {@link EventStore}, which start and stop with the
 * application. A {@link Broker}, {@link Store}, {@link MessageFormat} or {@link Transactions} bean of the application
 * replaces the default one.
 */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration",
            "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
            "org.springframework.boot.opentelemetry.autoconfigure.OpenTelemetrySdkAutoConfiguration",
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration",
            // The same in Spring Boot 3.5.
            "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
            "org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration",
            "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.opentelemetry.OpenTelemetryAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration"
        })
@Conditional(SupportedBoot.class)
@ConditionalOnBooleanProperty(name = "tidings.enabled", matchIfMissing = true)
@EnableConfigurationProperties(TidingsProperties.class)
@Import({
    RabbitBrokerConfiguration.class,
    PostgresBrokerConfiguration.class,
    KafkaBrokerConfiguration.class,
    JsonFormatConfiguration.class,
    SpringTransactionsConfiguration.class,
    StoreConfiguration.class,
    CorrelationConfiguration.class,
    SpringEventsConfiguration.class,
    RequesterConfiguration.class,
    HealthConfiguration.class,
    Boot3Beans.class,
    MetricsConfiguration.class,
    TracingConfiguration.class,
    MicrometerTracingConfiguration.class,
    ObservationConfiguration.class,
    ActuatorConfiguration.class,
    ContractsConfiguration.class,
    ConsoleConfiguration.class
})
public final class TidingsAutoConfiguration {

    private static final String SOURCE_REMEDY =
            "Set spring.application.name, or tidings.source to a URI such as urn:shop:user-service.";

    /** Runs before all beans, because a misspelt key may be the reason why one of them fails. */
    @Bean
    static BeanFactoryPostProcessor tidingsMisspeltKeys(Environment environment) {
        return beans -> MisspeltKeys.warnOf(environment);
    }

    @Bean
    static SubscribeMethods tidingsSubscribeMethods(ConfigurableListableBeanFactory beans) {
        return SubscribeMethods.in(beans);
    }

    @Bean
    @ConditionalOnMissingBean
    Tidings tidings(
            TidingsProperties properties,
            ApplicationContext context,
            Broker broker,
            MessageFormat format,
            DatabaseParts database,
            Declarations declarations,
            ObjectProvider<TidingsListener> listeners,
            ObjectProvider<MessageTracing> tracing,
            ObjectProvider<Upcaster> upcasters) {
        if (database.store() == null && properties.store().enabled()) requireNoDataSource(context);
        var builder = Tidings.builder()
                .source(source(properties, context.getEnvironment()))
                .broker(broker)
                .format(format.upcasting(upcasters.orderedStream().toList()))
                .limits(properties.limits().toLimits())
                .startTimeout(properties.startTimeout())
                .failFast(properties.failFast())
                .drainTimeout(properties.drainTimeout())
                .masterKeys(properties.personalData().masterKeys().toArray(String[]::new))
                .expectErased(properties.personalData().expectErased().toArray(String[]::new))
                .placeholders(context.getEnvironment()::resolveRequiredPlaceholders)
                .types(declarations.types());
        var owner = properties.owner();
        if (owner != null && !owner.isBlank()) builder.owner(owner);
        declarations.events().all().forEach(builder::event);
        database.addTo(builder, properties.store());
        for (var each : declarations.subscriptions())
            builder.subscribe(declarations.events().withoutWiderBinding(each, properties.broker()));
        builder.tracing(tracing.getIfAvailable(() -> MessageTracing.NONE));
        listeners
                .orderedStream()
                .filter(listener -> !(listener instanceof MessageTracing))
                .forEach(builder::listener);
        ContextSettings.addTo(builder, properties.propagate(), context);
        declarations.sagas().forEach(builder::saga);
        context.getBeansOfType(Projection.class).values().forEach(builder::project);
        context.getBeansOfType(Recurring.class).values().forEach(builder::recurring);
        context.getBeanProvider(dev.tidings.spi.Environment.class).ifAvailable(builder::environment);
        var tidings = builder.build();
        NumberKeys.requireDeclared(properties, declarations.messageTypes(), context.getEnvironment());
        BareBodies.requireSameNames(properties, declarations.messageTypes(), format, context);
        return tidings;
    }

    @Bean
    KafkaCodecs tidingsKafkaCodecs(ApplicationContext context) {
        return new KafkaCodecs(context);
    }

    @Bean
    EventClasses tidingsEventClasses(TidingsProperties properties, ApplicationContext context, KafkaCodecs codecs) {
        return EventClasses.of(properties, context, codecs::addTo);
    }

    @Bean
    BrokerSinks tidingsBrokerSinks(TidingsProperties properties, ApplicationContext context) {
        return BrokerSinks.of(properties, context);
    }

    @Bean
    Declarations tidingsDeclarations(
            EventClasses events,
            TidingsProperties properties,
            ApplicationContext context,
            SubscribeMethods methods,
            ObjectProvider<SubscriptionCustomizer> customizers) {
        var declared = new DeclaredSubscriptions(
                events.types(), properties.broker().concurrencyOfListeners(context.getEnvironment()));
        methods.all()
                .forEach(
                        method -> declared.add(method, context.getEnvironment()::resolveRequiredPlaceholders, context));
        context.getBeansOfType(Subscription.class).forEach((name, bean) -> declared.add(bean, name));
        for (var each : properties.forward())
            declared.addForwarder(each.subscription(context.getBean(BrokerSinks.class)::to));
        var sagas = new ArrayList<Saga<?>>();
        for (Saga<?> saga : context.getBeansOfType(Saga.class).values()) sagas.add(saga);
        return new Declarations(
                events,
                new MessageTypeScan(context).below(packages(properties, context)),
                declared.with(
                        customizers.orderedStream().toList(),
                        SubscriptionSettings.of(properties.subscriptions(), context.getEnvironment())),
                sagas);
    }

    @Bean
    static HoldInTransactions tidingsHoldInTransactions() {
        return new HoldInTransactions();
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    @ConditionalOnBean(CacheInterceptor.class)
    static CacheUpdates tidingsCacheUpdates() {
        return new CacheUpdates();
    }

    @Bean
    @ConditionalOnMissingBean(Publisher.class)
    Transaction tidingsPublisher(
            TidingsProperties properties,
            ObjectProvider<Tidings> instances,
            ObjectProvider<Store> stores,
            ObjectProvider<DatabaseSelection> databases,
            ObjectProvider<RequestCorrelation> requests) {
        var tidings = new LateBean<Tidings>(instances::getObject);
        var direct = new LateBean<Publisher>(
                () -> stores.getIfAvailable() == null ? tidings.get().immediatePublisher() : null);
        var database = new LateBean<DataSource>(() -> databases.getIfAvailable() == null
                ? null
                : databases.getObject().dataSource());
        var request = new LateBean<RequestCorrelation>(requests::getIfAvailable);
        return new TransactionalPublisher(
                transaction -> transaction.messages(database.orNull(), tidings.get()::hold),
                () -> {
                    var late = database.orNull() == null ? null : TransactionConnection.lateMessagesOf(database.get());
                    return late == null ? null : late.join(tidings.get()::hold);
                },
                direct::orNull,
                () -> ofRequest(request),
                properties.springEvents());
    }

    /** Asks for {@link Tidings} at the first call, so that sagas and projections can use the event store. */
    @Bean
    @ConditionalOnMissingBean
    EventStore tidingsEventStore(ObjectProvider<Tidings> tidings) {
        var factory = new ProxyFactory();
        factory.setInterfaces(EventStore.class);
        factory.setTargetSource(new AbstractLazyCreationTargetSource() {
            @Override
            protected Object createObject() {
                return tidings.getObject().events();
            }
        });
        return (EventStore) factory.getProxy();
    }

    @Bean
    ConsumingLifecycle tidingsConsumingLifecycle(
            Tidings tidings, SubscribeMethods methods, TidingsProperties properties, ApplicationContext context) {
        // Only a SpringApplication has this bean, calls runners, and says when they have ended.
        boolean hasRunners = context.containsLocalBean("springApplicationArguments");
        return new ConsumingLifecycle(tidings, methods, hasRunners && !properties.handleBeforeRunners());
    }

    @Bean
    DatabaseParts tidingsDatabaseParts(
            ObjectProvider<Transactions> transactions,
            ObjectProvider<Store> store,
            ObjectProvider<MessageContracts> contracts) {
        return new DatabaseParts(transactions.getIfAvailable(), store.getIfAvailable(), contracts.getIfAvailable());
    }

    /** Optional parts. Most need a database. */
    record DatabaseParts(
            @Nullable Transactions transactions,
            @Nullable Store store,
            @Nullable MessageContracts contracts) {

        void addTo(Tidings.Builder builder) {
            if (transactions != null) builder.transactions(transactions);
            if (store != null) builder.store(store);
        }

        void addTo(Tidings.Builder builder, TidingsProperties.Store properties) {
            addTo(builder);
            builder.inboxRetention(properties.inboxRetention())
                    .relay(RelaySettings.DEFAULT.maxWaiting(properties.maxWaiting()));
            var archive = properties.archive();
            if (archive != null) builder.archive(archive);
            builder.archiveWithoutBodies(properties.archiveWithoutBodies().toArray(String[]::new));
            if (!properties.heal()) builder.withoutHealing();
            if (properties.besideOtherTransport()) builder.besideOtherTransport();
            if (store == null) return;
            builder.recordHistory(properties.history());
            var retention = properties.retention();
            if (retention != null) builder.retention(retention);
            if (contracts != null) builder.announceContracts(contracts);
        }
    }

    /** Conditions see only the beans that were defined before them. This check sees all. */
    private static void requireNoDataSource(ApplicationContext context) {
        if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, DataSource.class).length == 0) return;
        throw new InvalidPropertyException(
                "tidings.store.enabled",
                "is true and the application has a DataSource, but Tidings has no outbox and no inbox",
                "They need spring-jdbc, tidings-postgres and a PlatformTransactionManager. An"
                        + " auto-configuration that defines the DataSource must run before TidingsAutoConfiguration."
                        + " Or set the property to false: events then leave before the commit, and can take effect twice.");
    }

    private static @Nullable Correlation ofRequest(LateBean<RequestCorrelation> request) {
        var correlation = request.orNull();
        return correlation == null ? null : correlation.current();
    }

    private static String source(TidingsProperties properties, Environment environment) {
        if (StringUtils.hasText(properties.source())) return requireUri(properties.source(), "tidings.source");
        var application = environment.getProperty("spring.application.name");
        if (StringUtils.hasText(application))
            return requireUri("urn:tidings:app:" + application, "spring.application.name");
        throw new InvalidPropertyException(
                "tidings.source", "is not set, and neither is spring.application.name", SOURCE_REMEDY);
    }

    private static String requireUri(String source, String key) {
        try {
            return URI.create(source).toString();
        } catch (IllegalArgumentException e) {
            throw new InvalidPropertyException(key, "does not give a valid URI: " + e.getMessage(), SOURCE_REMEDY);
        }
    }

    private static List<String> packages(TidingsProperties properties, ApplicationContext context) {
        if (!properties.scanPackages().isEmpty()) return properties.scanPackages();
        return AutoConfigurationPackages.has(context) ? AutoConfigurationPackages.get(context) : List.of();
    }
}
