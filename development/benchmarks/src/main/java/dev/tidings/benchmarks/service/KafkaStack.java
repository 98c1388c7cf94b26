package dev.tidings.benchmarks.service;

import dev.tidings.benchmarks.service.SpringStack.Made;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.support.SendResult;
import org.springframework.kafka.support.converter.ByteArrayJacksonJsonMessageConverter;
import org.springframework.kafka.support.converter.RecordMessageConverter;
import org.springframework.messaging.Message;
import org.springframework.modulith.events.EventExternalizationConfiguration;
import org.springframework.modulith.events.Externalized;
import org.springframework.modulith.events.RoutingTarget;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Two services on the usual Spring stack for Kafka: Spring Modulith's own externalization, and a {@link KafkaListener}
 * with a transaction and a row against duplicates. They use the tables of {@link SpringStack}.
 */
public final class KafkaStack {

    public static final String TOPIC = "modulith.events";

    /** Partitions of each contender's topic. They limit the listener's threads, of which it has 12 on RabbitMQ. */
    public static final int PARTITIONS = Integer.getInteger("bench.kafka.partitions", 12);

    static final String MODULE = "org.springframework.modulith.events.kafka";

    /** The registry of {@link SpringStack#PUBLISHING}. Each send under way occupies a thread. */
    static final Map<String, String> PUBLISHING = Map.of(
            "spring.modulith.events.completion-mode", "delete",
            "spring.modulith.events.jdbc.use-legacy-structure", "true",
            "spring.modulith.events.republish-outstanding-events-on-restart", "true",
            "spring.task.execution.pool.core-size", "64",
            "spring.kafka.producer.acks", "all",
            "spring.kafka.producer.properties.linger.ms", "5",
            "spring.datasource.connection-fetch", "lazy");

    /** A thread for each partition. The row against duplicates allows rare commits of offsets. */
    static final Map<String, String> SUBSCRIBING = Map.of(
            "spring.kafka.listener.concurrency",
            String.valueOf(PARTITIONS),
            "spring.kafka.listener.ack-mode",
            "time",
            "spring.kafka.listener.ack-time",
            "1s",
            "spring.kafka.consumer.auto-offset-reset",
            "earliest",
            "spring.kafka.consumer.value-deserializer",
            ByteArrayDeserializer.class.getName());

    private KafkaStack() {}

    /** Call it after the start of {@link Publishing}, which loads the module. */
    static String versions() {
        return "Spring Modulith " + Externalized.class.getPackage().getImplementationVersion()
                + " with its Kafka module "
                + KafkaStack.class.getClassLoader().getDefinedPackage(MODULE).getImplementationVersion()
                + ", Spring Kafka " + KafkaListener.class.getPackage().getImplementationVersion();
    }

    @EnableAutoConfiguration
    @Import({Json.class, Routing.class, Template.class})
    static class Publishing implements Deposits {

        private final Books books;
        private final ApplicationEventPublisher events;
        private final Template template;

        Publishing(Books books, ApplicationEventPublisher events, Template template) {
            this.books = books;
            this.events = events;
            this.template = template;
        }

        @Override
        @Transactional
        public void make(UUID account, long dueAt, Variant variant) {
            template.variant = variant;
            books.send(account);
            events.publishEvent(new Made(UUID.randomUUID(), account, dueAt, SpringStack.FILLER));
        }
    }

    /** The account is the key. Modulith would parse an expression in the annotation again for each event. */
    @Configuration(proxyBeanMethods = false)
    static class Routing {

        @Bean
        EventExternalizationConfiguration externalized() {
            return EventExternalizationConfiguration.externalizing()
                    .selectByType(Made.class)
                    .route(
                            Made.class,
                            made -> RoutingTarget.forTarget(TOPIC)
                                    .andKey(made.account().toString()))
                    .build();
        }
    }

    /** Can wait for the confirm on the sender's thread. Otherwise the producer's only thread deletes every row. */
    static final class Template extends KafkaTemplate<Object, Object> {

        private final KafkaTemplate<Object, Object> withoutLinger;
        private volatile Variant variant = Variant.USUAL;

        Template(ProducerFactory<Object, Object> producers, RecordMessageConverter converter) {
            super(producers);
            setMessageConverter(converter);
            withoutLinger = new KafkaTemplate<>(producers, Map.of("linger.ms", "0"));
            withoutLinger.setMessageConverter(converter);
        }

        @Override
        public CompletableFuture<SendResult<Object, Object>> send(Message<?> message) {
            boolean lingers = variant == Variant.USUAL || variant == Variant.WAITING;
            var sent = lingers ? super.send(message) : withoutLinger.send(message);
            if (variant == Variant.WAITING || variant == Variant.WAITING_NO_LINGER) sent.join();
            return sent;
        }
    }

    @EnableAutoConfiguration
    @Import(Json.class)
    static class Subscribing {

        private final Books books;
        private final JdbcTemplate jdbc;

        Subscribing(Books books, JdbcTemplate jdbc) {
            this.books = books;
            this.jdbc = jdbc;
        }

        @KafkaListener(topics = TOPIC, groupId = "modulith.deposits")
        @Transactional
        public void on(Made deposit) {
            if (jdbc.update(SpringStack.REMEMBER, deposit.id()) == 1) books.receive(deposit.account(), deposit.dueAt());
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Json {

        /** Without this bean, Modulith builds a mapper for each event. */
        @Bean
        JsonMapper mapper() {
            return JsonMapper.shared();
        }

        @Bean
        RecordMessageConverter converter(JsonMapper mapper) {
            return new ByteArrayJacksonJsonMessageConverter(mapper);
        }
    }
}
