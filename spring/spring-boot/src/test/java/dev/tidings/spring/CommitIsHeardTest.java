package dev.tidings.spring;

import static org.awaitility.Awaitility.await;

import dev.tidings.Publisher;
import dev.tidings.RelaySettings;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.fixtures.OnlyRelays;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.OutboxSignal;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.Broker;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.TidingsAutoConfiguration.DatabaseParts;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The relay polls only once an hour, so messages leave only if a commit wakes it. */
@Tag("faults")
class CommitIsHeardTest {

    private static final Duration HOUR = Duration.ofHours(1);

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void a_spring_commit_wakes_the_relay() {
        eachLeaves((context, entry) -> new TransactionTemplate(manager(context))
                .executeWithoutResult(status -> context.getBean(Publisher.class).publish(new LogWritten(entry))));
    }

    @Test
    void a_commit_of_tidings_wakes_the_relay() {
        eachLeaves(CommitIsHeardTest::transact);
    }

    @Test
    void a_handlers_commit_wakes_the_relay() {
        eachLeaves((context, entry) -> harbour.publish(ShipSighted.called(entry)));
    }

    /** The relay has already looked, and found nothing, when the outer transaction commits. */
    @Test
    void a_commit_of_joined_work_wakes_the_relay() {
        eachLeaves((context, entry) -> new TransactionTemplate(manager(context)).executeWithoutResult(status -> {
            transact(context, entry);
            var other = CompletableFuture.runAsync(() -> transact(context, "before " + entry));
            await().until(() -> other.isDone() && harbour.entries().contains("before " + entry));
        }));
    }

    private interface Publishing {
        void publish(ApplicationContext context, String entry);
    }

    private void eachLeaves(Publishing publishing) {
        run(context -> {
            database.run(OnlyRelays.script("tidings"));
            for (int i = 1; i <= 5; i++) {
                var entry = "log " + i;
                publishing.publish(context, entry);
                await(entry).until(() -> harbour.entries().contains(entry));
            }
        });
    }

    private void run(Consumer<ApplicationContext> test) {
        database.under(harbour.application(), 6)
                .withUserConfiguration(SlowToLook.class)
                .run(test::accept);
    }

    private static void transact(ApplicationContext context, String entry) {
        context.getBean(Tidings.class).inTransaction(tx -> tx.publish(new LogWritten(entry)));
    }

    private static PlatformTransactionManager manager(ApplicationContext context) {
        return context.getBean(PlatformTransactionManager.class);
    }

    @Configuration(proxyBeanMethods = false)
    static class SlowToLook {

        @Bean
        Tidings tidings(Broker broker, DatabaseParts database) {
            var builder = Tidings.builder()
                    .source("urn:test:slow-to-look")
                    .broker(broker)
                    .format(CloudEventsJson.format())
                    .types(LogWritten.class)
                    .relay(RelaySettings.DEFAULT.lease(HOUR).poll(HOUR, HOUR))
                    .subscribe(Subscription.of("berth.queue")
                            .on(
                                    ShipSighted.class,
                                    (message, tx) -> tx.publish(
                                            new LogWritten(message.data().name()))));
            database.addTo(builder);
            return builder.store(deaf(Objects.requireNonNull(database.store()))).build();
        }

        /** Removes the signals of other instances, which would wake the relay too. */
        private static Store deaf(Store store) {
            var parts = store.parts().outbox();
            OutboxSignal none = new OutboxSignal() {
                @Override
                public void send(long lanes) {}

                @Override
                public Listening listen(LongConsumer heard) {
                    return () -> {};
                }
            };
            var deaf = new OutboxParts(parts.outbox(), parts.schedule(), parts.lanes(), parts.records(), none);
            return ForwardingStore.withOutbox(store, deaf);
        }
    }
}
