package dev.tidings.benchmarks.service;

import dev.tidings.Subscription;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.Externalized;
import org.springframework.util.ClassUtils;

/**
 * The Spring Boot applications and their settings. To try another setting, put {@code bench.} and the application's
 * name before it, as a system property: {@code -Dbench.modulith.spring.threads.virtual.enabled=true}.
 */
public enum Service {
    MODULITH(SpringStack.Publishing.class),
    NAMASTACK(WithNamastack.class),
    LISTENER(SpringStack.Subscribing.class),
    PUBLISHER(WithTidings.Publishing.class),
    SUBSCRIBER(WithTidings.Subscribing.class),
    REGISTRY(WithModulith.class),
    SCHEDULER(WithScheduler.class),
    QUEUES(WithTidings.Alone.class),
    EXTERNALIZER(KafkaStack.Publishing.class),
    KAFKA_LISTENER(KafkaStack.Subscribing.class),
    KAFKA_PUBLISHER(WithTidingsOnKafka.Publishing.class),
    FORWARDER(WithBridge.class),
    KAFKA_SUBSCRIBER(
            WithTidingsOnKafka.IS_EARLIER
                    ? WithTidingsOnKafka.SubscribingEarlier.class
                    : WithTidingsOnKafka.Subscribing.class);

    /** The size of the batches of the second subscription of {@link #SUBSCRIBER}. */
    public static final int BATCH = 50;

    /** The connections of each application, whatever its library. */
    public static final int POOL = 26;

    /** The property that adds a handler that takes a list. */
    static final String HAS_LISTS = "deposits.lists";

    private static final String BOOT_AMQP = "org.springframework.boot.rabbitmq.";
    private static final String BOOT_KAFKA = "org.springframework.boot.kafka.";

    private final Class<?> main;

    Service(Class<?> main) {
        this.main = main;
    }

    /**
     * Starts an instance of the application.
     *
     * @param addresses properties that lead to broker, database and schema
     * @param effects gets the due time of each deposit that this service has received and committed
     */
    public ConfigurableApplicationContext start(Map<String, String> addresses, LongConsumer effects) {
        System.setProperty(LoggingSystem.SYSTEM_PROPERTY, LoggingSystem.NONE); // logback.xml stays in charge
        var properties = new HashMap<String, Object>(addresses);
        properties.putIfAbsent("spring.datasource.hikari.maximum-pool-size", String.valueOf(POOL));
        properties.put("spring.datasource.hikari.minimum-idle", "4"); // the server has too few for all full pools
        properties.put("spring.application.name", applicationName());
        properties.put("spring.modulith.events.jdbc.schema", "bench");
        properties.put("spring.modulith.events.jdbc.schema-initialization.enabled", false);
        properties.put("tidings.store.migrate", false);
        var batchedQueue = main == WithTidingsOnKafka.SubscribingEarlier.class
                ? WithTidingsOnKafka.EARLIER_BATCHED_QUEUE
                : WithTidings.BATCHED_QUEUE;
        if (isSubscriber() || this == QUEUES)
            properties.put("tidings.subscriptions[" + batchedQueue + "].batched", String.valueOf(BATCH));
        // On a busy machine, the first turn may begin before the queues are declared.
        if (this == KAFKA_SUBSCRIBER) properties.put("spring.kafka.consumer.auto-offset-reset", "earliest");
        if (this == QUEUES) {
            properties.put("tidings.broker.type", "postgres");
            properties.put("tidings.subscriptions[" + WithTidings.ORDERED_QUEUE + "].ordered", "block");
        }
        properties.put(
                HAS_LISTS, this == SUBSCRIBER && ClassUtils.hasAtLeastOneMethodWithName(Subscription.class, "onBatch"));
        properties.putAll(settings());
        var environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(libraries());

        var application = new SpringApplication(main);
        application.setEnvironment(environment);
        application.setDefaultProperties(properties);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setBannerMode(Banner.Mode.OFF);
        application.addInitializers((GenericApplicationContext context) ->
                context.registerBean(Books.class, () -> new Books(context.getBean(JdbcTemplate.class), effects)));
        return application.run();
    }

    /** Returns whether it is an application of Tidings that only subscribes. */
    public boolean isSubscriber() {
        return this == SUBSCRIBER || this == KAFKA_SUBSCRIBER;
    }

    /** Returns its code and each setting that is not a default, for the report. */
    public String description() {
        var code = switch (this) {
            case MODULITH ->
                "Spring Boot " + SpringBootVersion.getVersion() + ", Spring Modulith "
                        + Externalized.class.getPackage().getImplementationVersion()
                        + ", JDBC registry with only its primary key, each send awaits its confirm";
            case NAMASTACK ->
                "Namastack Outbox with JDBC and Modulith's externalizer for outboxes, each send awaits its confirm";
            case LISTENER ->
                "@RabbitListener with @Transactional and a row against duplicates, an ack for "
                        + SpringStack.MESSAGES_PER_ACK + " messages";
            case EXTERNALIZER -> KafkaStack.versions() + ", JDBC registry with only its primary key";
            case KAFKA_LISTENER -> "@KafkaListener with @Transactional and a row against duplicates";
            case PUBLISHER, KAFKA_PUBLISHER, FORWARDER ->
                "Spring Boot " + SpringBootVersion.getVersion() + ", @Transactional and Publisher";
            case SUBSCRIBER, KAFKA_SUBSCRIBER -> "@Subscribe";
            case REGISTRY ->
                "Spring Modulith " + Externalized.class.getPackage().getImplementationVersion()
                        + ", JDBC registry with only its primary key, @ApplicationModuleListener";
            case SCHEDULER -> "one-time tasks with JSON, lock-and-fetch";
            case QUEUES -> "@Transactional, Publisher and @Subscribe, queues in PostgreSQL";
        };
        var settings = settings();
        return code + (settings.isEmpty() ? ", default settings" : " " + settings);
    }

    private Map<String, String> settings() {
        var settings = new TreeMap<String, String>();
        if (this == MODULITH) settings.putAll(SpringStack.PUBLISHING);
        if (this == NAMASTACK) settings.putAll(WithNamastack.SETTINGS);
        if (this == LISTENER) settings.putAll(SpringStack.SUBSCRIBING);
        if (this == REGISTRY) settings.putAll(WithModulith.SETTINGS);
        if (this == SCHEDULER) settings.putAll(WithScheduler.SETTINGS);
        if (this == EXTERNALIZER) settings.putAll(KafkaStack.PUBLISHING);
        if (this == FORWARDER) settings.putAll(WithBridge.SETTINGS);
        if (this == KAFKA_LISTENER) settings.putAll(KafkaStack.SUBSCRIBING);
        var prefix = "bench." + applicationName() + ".";
        for (var key : System.getProperties().stringPropertyNames())
            if (key.startsWith(prefix)) settings.put(key.substring(prefix.length()), System.getProperty(key));
        return settings;
    }

    private PropertySource<?> libraries() {
        return switch (this) {
            case MODULITH -> AutoConfigurations.only(BOOT_AMQP, "org.springframework.modulith.");
            case NAMASTACK -> AutoConfigurations.only(BOOT_AMQP, "io.namastack.");
            case LISTENER -> AutoConfigurations.only(BOOT_AMQP);
            case REGISTRY -> AutoConfigurations.only("org.springframework.modulith.");
            case SCHEDULER -> AutoConfigurations.only();
            case PUBLISHER, SUBSCRIBER, QUEUES -> AutoConfigurations.only("dev.tidings.");
            case EXTERNALIZER ->
                AutoConfigurations.only(BOOT_KAFKA, "org.springframework.modulith.", KafkaStack.MODULE + ".");
            case KAFKA_LISTENER -> AutoConfigurations.only(BOOT_KAFKA);
            case KAFKA_PUBLISHER, KAFKA_SUBSCRIBER, FORWARDER -> AutoConfigurations.only(BOOT_KAFKA, "dev.tidings.");
        };
    }

    private String applicationName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
