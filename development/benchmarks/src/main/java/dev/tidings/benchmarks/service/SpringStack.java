package dev.tidings.benchmarks.service;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.amqp.core.BindingBuilder;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.core.TopicExchange;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.ContainerCustomizer;
import org.springframework.amqp.rabbit.connection.CorrelationData;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.EventExternalizationConfiguration;
import org.springframework.modulith.events.Externalized;
import org.springframework.modulith.events.RoutingTarget;
import org.springframework.modulith.events.support.EventExternalizerModuleListener;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Two services on the usual Spring stack: Spring Modulith's JDBC event publication with confirmed sends, and a
 * {@link RabbitListener} with a transaction and a row against duplicates.
 */
public final class SpringStack {

    public static final String PUBLICATIONS = "bench.event_publication";
    public static final String HANDLED = "bench.handled_event";

    /**
     * The vacuum of Tidings' outbox. It does not shrink the table, because a statement that is planned on an empty table
     * would scan it from then on.
     */
    static final String VACUUM = """
        with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000,
              autovacuum_vacuum_insert_scale_factor = 0, autovacuum_vacuum_insert_threshold = 50000,
              autovacuum_analyze_scale_factor = 0, autovacuum_analyze_threshold = 50000,
              autovacuum_vacuum_cost_delay = 0, vacuum_truncate = false)""";

    /**
     * Modulith's columns, without its two further indexes: it completes a publication by its id, and no completed row
     * stays.
     */
    public static final String TABLES = """
        create table %s (
            id uuid primary key, listener_id text not null, event_type text not null, serialized_event text not null,
            publication_date timestamptz not null, completion_date timestamptz, status text, completion_attempts int,
            last_resubmission_date timestamptz)
        %s;
        create table %s (id uuid primary key, handled_at timestamptz not null default now())
        """.formatted(PUBLICATIONS, VACUUM, HANDLED);

    static final int MESSAGES_PER_ACK = 16;

    /**
     * A fixed pool of senders bounds the channels: with confirms, each send under way needs its own. The legacy
     * structure saves the transaction that marks each publication as being processed.
     */
    static final Map<String, String> PUBLISHING = Map.of(
            "spring.modulith.events.completion-mode", "delete",
            "spring.modulith.events.jdbc.use-legacy-structure", "true",
            "spring.modulith.events.republish-outstanding-events-on-restart", "true",
            "spring.task.execution.pool.core-size", "32",
            "spring.rabbitmq.cache.channel.size", "64",
            "spring.rabbitmq.publisher-confirm-type", "correlated",
            "spring.rabbitmq.publisher-returns", "true",
            "spring.datasource.connection-fetch", "lazy");

    /** The direct container runs a listener without a hand-over to another thread. */
    static final Map<String, String> SUBSCRIBING = Map.of(
            "spring.rabbitmq.listener.type", "direct",
            "spring.rabbitmq.listener.direct.consumers-per-queue", "12",
            "spring.rabbitmq.listener.direct.prefetch", "64");

    private static final String EXCHANGE = "modulith.events";
    private static final String ROUTING_KEY = "deposit.made";
    private static final String QUEUE = "modulith.deposit.made.queue";
    private static final long CONFIRM_SECONDS = 60;

    /** Together with the data, it gives a body of 1,024 bytes, sometimes a digit more or less. */
    static final String FILLER = "x".repeat(895);

    static final String REMEMBER = "insert into " + HANDLED + " (id) values (?) on conflict do nothing";

    private SpringStack() {}

    /** @param id tells duplicates; Modulith sends no id of its own */
    @Externalized(EXCHANGE + "::" + ROUTING_KEY)
    public record Made(UUID id, UUID account, long dueAt, String filler) {}

    @EnableAutoConfiguration
    @Import({Json.class, ConfirmedSends.class})
    static class Publishing implements Deposits {

        private final Books books;
        private final ApplicationEventPublisher events;

        Publishing(Books books, ApplicationEventPublisher events) {
            this.books = books;
            this.events = events;
        }

        @Override
        @Transactional
        public void make(UUID account, long dueAt, Variant variant) {
            books.send(account);
            events.publishEvent(new Made(UUID.randomUUID(), account, dueAt, FILLER));
        }
    }

    /**
     * Replaces the listener of spring-modulith-events-amqp, which completes a publication as soon as it is sent. That
     * module waits for confirms only if another library is the outbox.
     */
    @Configuration(proxyBeanMethods = false)
    static class ConfirmedSends {

        @Bean
        EventExternalizerModuleListener externalizer(EventExternalizationConfiguration events, RabbitTemplate rabbit) {
            return new EventExternalizerModuleListener(events, (event, target) -> send(rabbit, event, target));
        }

        /** Waits on the sender's thread. Otherwise the thread that delivers confirms would delete every row. */
        static CompletableFuture<?> send(RabbitTemplate rabbit, Object event, RoutingTarget target) {
            var sent = new CorrelationData(((Made) event).id().toString());
            rabbit.convertAndSend(target.getTarget(), target.getKey(), event, sent);
            try {
                var confirm = sent.getFuture().get(CONFIRM_SECONDS, TimeUnit.SECONDS);
                return confirm.ack() && sent.getReturned() == null
                        ? CompletableFuture.completedFuture(confirm)
                        : CompletableFuture.failedFuture(new IllegalStateException("not confirmed: " + sent));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return CompletableFuture.failedFuture(e);
            } catch (ExecutionException | TimeoutException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
    }

    @EnableAutoConfiguration
    @Import({Json.class, Queue.class})
    static class Subscribing {

        private final Books books;
        private final JdbcTemplate jdbc;

        Subscribing(Books books, JdbcTemplate jdbc) {
            this.books = books;
            this.jdbc = jdbc;
        }

        @RabbitListener(queues = QUEUE)
        @Transactional
        public void on(Made deposit) {
            if (jdbc.update(REMEMBER, deposit.id()) == 1) books.receive(deposit.account(), deposit.dueAt());
        }
    }

    /** A queue like those of Tidings. */
    @Configuration(proxyBeanMethods = false)
    static class Queue {

        @Bean
        Declarables topology() {
            var exchange = new TopicExchange(EXCHANGE);
            var queue = QueueBuilder.durable(QUEUE)
                    .quorum()
                    .deliveryLimit(1_000_000_000)
                    .build();
            return new Declarables(
                    exchange, queue, BindingBuilder.bind(queue).to(exchange).with(ROUTING_KEY));
        }

        @Bean
        ContainerCustomizer<DirectMessageListenerContainer> acksInGroups() {
            return container -> container.setMessagesPerAck(MESSAGES_PER_ACK);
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
        MessageConverter converter(JsonMapper mapper) {
            return new JacksonJsonMessageConverter(mapper);
        }
    }
}
