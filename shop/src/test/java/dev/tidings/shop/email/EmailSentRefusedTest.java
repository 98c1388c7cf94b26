package dev.tidings.shop.email;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** email-service on a broker that delivers but refuses to accept messages, as RabbitMQ does during an alarm. */
@Tag("release-examples")
class EmailSentRefusedTest {

    private static final String AUDIT = "audit.queue";

    private final InMemoryBroker memory = InMemoryBroker.create();
    private final DeliveringOnly broker = new DeliveringOnly(memory.connect());
    private final Broker outside = memory.connect();
    private final List<String> told = new CopyOnWriteArrayList<>();

    @Test
    void a_refused_event_is_published_later_without_second_mail(@TempDir Path directory) throws Exception {
        try (var database = EmbeddedDatabase.at(directory)
                        .programs(SharedPrograms.POSTGRESQL)
                        .port(0)
                        .start();
                var server = FickleMailServer.answering("250 ok");
                var service = start(database, server.port())) {
            assertThat(service.isRunning()).isTrue();
            listen();
            var event = event();
            publish(event);
            await().until(() -> broker.refused.get() >= 2);
            assertThat(told).isEmpty();
            broker.refuses = false;

            await().until(() -> told.size() == 1);
            assertThat(server.taken()).isOne();
            publish(event);
            publish(event());
            await().until(() -> told.size() == 2);
            assertThat(Set.copyOf(told)).as("one for each event").hasSize(2);
            assertThat(server.taken()).isEqualTo(2);
        } finally {
            outside.close();
        }
    }

    private void listen() {
        outside.start();
        outside.declare(Topology.empty().bind("email.events", "#", AUDIT));
        outside.consume(AUDIT, 10, delivery -> {
            told.add(new String(delivery.message().body(), StandardCharsets.UTF_8));
            delivery.ack();
        });
    }

    private void publish(String event) {
        outside.publish(
                new OutgoingMessage(
                        "user.events",
                        "user.created",
                        MessageProperties.none(),
                        event.getBytes(StandardCharsets.UTF_8)),
                null,
                true);
    }

    private ConfigurableApplicationContext start(EmbeddedDatabase database, int smtpPort) {
        ApplicationContextInitializer<GenericApplicationContext> withBroker =
                context -> context.registerBean("broker", Broker.class, () -> broker);
        return new SpringApplicationBuilder(EmailService.class)
                .initializers(withBroker)
                .run(
                        "--spring.config.name=shop,email-service",
                        "--server.port=0",
                        "--email.smtp.port=" + smtpPort,
                        "--tidings.database.url=" + database.jdbcUrl(),
                        "--tidings.database.user=" + database.user(),
                        "--tidings.database.password=" + database.password());
    }

    private static String event() {
        return """
            {"id":"%s","timestamp":"%s","type":"user.created",\
            "data":{"userId":"%s","email":"ada@example.org","name":"Ada"}}""".formatted(UUID.randomUUID(), Instant.now(), UUID.randomUUID());
    }

    /** Refuses to publish until {@code refuses} is false. */
    private static final class DeliveringOnly extends ForwardingBroker {

        private final AtomicInteger refused = new AtomicInteger();
        private volatile boolean refuses = true;

        DeliveringOnly(Broker broker) {
            super(broker);
        }

        @Override
        public CompletionStage<PublishOutcome> publish(
                OutgoingMessage message, @Nullable String key, boolean mustRoute) {
            if (!refuses) return super.publish(message, key, mustRoute);
            refused.incrementAndGet();
            return CompletableFuture.completedStage(new PublishOutcome.Refused("an alarm"));
        }
    }
}
