package dev.tidings.e2e.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.change.Transport;
import dev.tidings.e2e.load.Studio.Signed;
import dev.tidings.internal.publish.Copy;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.ForwardingBroker;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

/** A real database and a real broker, which many threads saturate for a while. */
@Tag("release-large")
class SaturationTest {

    private static final int WRITERS = 16;

    abstract static class Cases extends AppenderBase<ILoggingEvent> {

        @RegisterExtension
        final Studio studio;

        private final Logger log = (Logger) LoggerFactory.getLogger("dev.tidings.internal.outbox.Pressure");
        private final @Nullable Level level = log.getLevel();
        private final AtomicInteger published = new AtomicInteger();
        private final AtomicInteger direct = new AtomicInteger();
        private final Set<Integer> handled = ConcurrentHashMap.newKeySet();
        private volatile boolean hasSeenPressure;
        private volatile boolean isOver;

        Cases(Transport transport) {
            studio = new Studio(transport);
        }

        @BeforeEach
        void listen() {
            start();
            log.addAppender(this);
            log.setLevel(Level.DEBUG);
        }

        @AfterEach
        void stopListening() {
            log.setLevel(level);
            log.detachAppender(this);
        }

        @Override
        protected void append(ILoggingEvent event) {
            if (event.getMessage().startsWith("commits queue up")) hasSeenPressure = true;
        }

        @Test
        void the_relay_takes_over_only_while_commits_queue_up() {
            var tidings = studio.start(
                            WRITERS + 6,
                            this::counting,
                            Subscription.of(studio.mails)
                                    .on(
                                            Signed.class,
                                            (message, tx) ->
                                                    handled.add(message.data().number())))
                    .tidings();
            for (int i = 0; i < 300; i++) signUp(tidings);
            assertThat(hasSeenPressure).as("with one thread and a cold broker").isFalse();

            try (var writers = Executors.newFixedThreadPool(WRITERS)) {
                for (int i = 0; i < WRITERS; i++)
                    writers.execute(() -> {
                        while (!isOver) signUp(tidings);
                    });
                try {
                    await().until(() -> hasSeenPressure);
                } finally {
                    isOver = true;
                }
            }

            await().until(() -> handled.size() == published.get());
            direct.set(0);
            await().until(() -> {
                signUp(tidings);
                return direct.get() > 0;
            });
        }

        private void signUp(Tidings tidings) {
            tidings.inTransaction(tx -> tx.publish(new Signed(published.incrementAndGet())));
        }

        private Broker counting(Broker broker) {
            return new ForwardingBroker(broker) {

                @Override
                public CompletionStage<PublishOutcome> publish(
                        OutgoingMessage message, @Nullable String key, boolean mustRoute) {
                    return broker.publish(counted(message), key, mustRoute);
                }
            };
        }

        private OutgoingMessage counted(OutgoingMessage message) {
            if (Copy.FIRST.marks(message.properties())) direct.incrementAndGet();
            return message;
        }
    }

    @Nested
    class OnPostgres extends Cases {

        OnPostgres() {
            super(Transport.POSTGRES);
        }
    }

    @Nested
    @Tag("rabbitmq")
    class OnRabbit extends Cases {

        OnRabbit() {
            super(Transport.RABBITMQ);
        }
    }

    @Nested
    class OnKafka extends Cases {

        OnKafka() {
            super(Transport.KAFKA);
        }
    }
}
