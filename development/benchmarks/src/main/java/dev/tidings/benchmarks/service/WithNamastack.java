package dev.tidings.benchmarks.service;

import dev.tidings.benchmarks.service.SpringStack.Made;
import io.namastack.outbox.Outbox;
import io.namastack.outbox.handler.OutboxRecordMetadata;
import io.namastack.outbox.handler.OutboxTypedHandler;
import io.namastack.outbox.trigger.OutboxPollingTrigger;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Import;
import org.springframework.modulith.events.EventExternalizationConfiguration;
import org.springframework.modulith.events.support.OutboxEventExternalizer;
import org.springframework.scheduling.TriggerContext;
import org.springframework.transaction.annotation.Transactional;

/**
 * The publisher of {@link SpringStack} in Modulith's outbox mode: Namastack Outbox stores and polls, and Modulith's
 * externalizer sends. It schedules each event itself, in place of the listener of spring-modulith-events-namastack.
 */
@EnableAutoConfiguration
@Import({SpringStack.Json.class, WithNamastack.Sending.class, WithNamastack.Polls.class})
class WithNamastack implements Deposits {

    /** By default, it polls every 2 s for 10 keys. */
    static final Map<String, String> SETTINGS = Map.of(
            "namastack.outbox.polling.fixed.interval", "25ms",
            "namastack.outbox.polling.batch-size", "1000",
            "namastack.outbox.processing.delete-completed-records", "true",
            "namastack.outbox.processing.executor-concurrency-limit", "64",
            "spring.threads.virtual.enabled", "true",
            "spring.rabbitmq.cache.channel.size", "64",
            "spring.rabbitmq.publisher-confirm-type", "correlated",
            "spring.rabbitmq.publisher-returns", "true",
            "spring.datasource.hikari.schema", "bench");

    private final Books books;
    private final Outbox outbox;

    WithNamastack(Books books, Outbox outbox) {
        this.books = books;
        this.outbox = outbox;
    }

    @Override
    @Transactional
    public void make(UUID account, long dueAt, Variant variant) {
        books.send(account);
        outbox.schedule(new Made(UUID.randomUUID(), account, dueAt, SpringStack.FILLER), account.toString());
    }

    static final class Sending implements OutboxTypedHandler<Made> {
        private final OutboxEventExternalizer externalizer;

        Sending(ApplicationEventPublisher events, RabbitTemplate rabbit) {
            externalizer = new OutboxEventExternalizer(
                    EventExternalizationConfiguration.defaults(Made.class.getPackageName())
                            .build(),
                    events,
                    (event, target) -> SpringStack.ConfirmedSends.send(rabbit, event, target));
        }

        @Override
        public void handle(Made deposit, OutboxRecordMetadata metadata) {
            externalizer.externalizeBlocking(deposit);
        }
    }

    /** Polls less often between its turns, so that the other contenders do not pay for it. */
    static final class Polls implements OutboxPollingTrigger {
        private static final Duration IDLE_AFTER = Duration.ofSeconds(1);
        private static final Duration IDLE_INTERVAL = Duration.ofMillis(250);

        private final Duration interval;
        private volatile long lastEvent = System.nanoTime();

        Polls(@Value("${namastack.outbox.polling.fixed.interval}") Duration interval) {
            this.interval = interval;
        }

        @Override
        public void onTaskComplete(int records) {
            if (records > 0) lastEvent = System.nanoTime();
        }

        @Override
        public Instant nextExecution(TriggerContext context) {
            boolean isIdle = System.nanoTime() - lastEvent > IDLE_AFTER.toNanos();
            return context.getClock().instant().plus(isIdle ? IDLE_INTERVAL : interval);
        }
    }
}
