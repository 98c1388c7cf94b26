package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.tidings.EventClass;
import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.flow.UnroutedEvents;
import dev.tidings.operations.queue.Leftovers;
import dev.tidings.operations.queue.QueueAccess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

/** A service publishes events that no queue takes. */
class UnroutedEventsTest {

    private static final Leftovers.Consent DISCARDS = new Leftovers.Consent("ada", "by mistake", true);

    public record Moved(int number) {}

    abstract static class Cases {

        @RegisterExtension
        final Bank bank;

        @RegisterExtension
        final LogLines lines = new LogLines();

        final UnroutedEvents unrouted;
        private final Leftovers leftovers;

        Cases(Transport transport) {
            bank = new Bank(transport);
            var service = new Service(bank.name, bank.pool, bank.name);
            unrouted = new UnroutedEvents(service);
            leftovers = new Leftovers(service, QueueAccess.of(new EnvironmentVariables(transport.variables())));
        }

        /** Returns the next version, which has lost its handler for refunds. Event 0 was one. */
        Tidings withoutRefunds(int scheduled) {
            var first = bank.start(bank.on("a", Paid.class, Refunded.class).ordered());
            first.inTransaction(tx -> tx.publish(new Refunded("ada", 0)));
            await().until(() -> bank.bookings().size() == 1);
            for (int number : range(1, 1 + scheduled))
                first.inTransaction(tx -> tx.schedule(Duration.ofDays(14), new Refunded("ada", number)));
            first.close();
            return bank.start(bank.on("a", Paid.class).ordered());
        }

        /** On Kafka, a publisher learns of a removed binding within seconds. */
        Tidings afterUnbinding(Tidings running) throws Exception {
            leftovers.unbind(bank.queue("a"), null, DISCARDS);
            running.close();
            return bank.start(bank.on("a", Paid.class).ordered());
        }

        void awaitKept(long kept) {
            await().until(() -> unrouted.named("bank.refunded")
                    .filter(type -> type.kept() == kept)
                    .isPresent());
        }

        @Test
        void scheduled_events_are_counted_before_their_binding_goes_and_kept_afterwards() throws Exception {
            var second = withoutRefunds(10);
            assertThatThrownBy(() -> leftovers.unbind(bank.queue("a"), null, LeftoverCases.ASKS))
                    .hasMessageContaining("Scheduled or in an outbox: 10.");
            var third = afterUnbinding(second);

            bank.execute("update {schema}.scheduled set due_at = now()");
            awaitKept(10);
            for (int number : range(11, 21)) third.inTransaction(tx -> tx.publish(new Refunded("ada", number)));
            third.inTransaction(tx -> tx.publish(new Paid("ada", 100)));
            awaitKept(20);
            third.publisher().publish(new Refunded("ada", 21));
            awaitKept(21);
            Bank.awaitTrouble(third, "events-unrouted");
            await().until(() -> bank.bookings().equals(List.of(0, 100)));

            third.close();
            var fourth = bank.start(bank.on("a", Paid.class, Refunded.class).ordered());
            assertThat(unrouted.send("bank.refunded", "ada", "")).isEqualTo(21);

            await().untilAsserted(
                            () -> assertThat(bank.bookings().stream().skip(2)).isEqualTo(range(1, 22)));
            await().untilAsserted(() -> assertThat(fourth.troubles()).isEmpty());
        }

        @Test
        void events_are_kept_if_only_their_publisher_has_changed_their_route() {
            var first = bank.start(bank.on("a", Paid.class, Refunded.class));
            first.inTransaction(tx -> tx.publish(new Refunded("ada", 0)));
            await().until(() -> bank.count("outbox_route where reached_at is not null") == 1);
            first.close();
            var moved = EventClass.of(Moved.class, "bank.refunded")
                    .exchange(bank.name)
                    .routingKey("refunds");
            var second = bank.start(bank.withoutEvents().event(moved));

            second.inTransaction(tx -> tx.publish(new Moved(1)));

            awaitKept(1);
            Bank.awaitTrouble(second, "events-unrouted");
        }

        @Test
        void a_type_that_never_had_a_subscriber_is_only_counted() throws Exception {
            var instance = bank.start(bank.on("a", Paid.class));

            for (int number : range(0, 20)) instance.inTransaction(tx -> tx.publish(new Refunded("ada", number)));
            await().until(() -> bank.count("outbox") == 0);
            assertThat(instance.troubles()).isEmpty();
            instance.close();

            assertThat(unrouted.list())
                    .map(type -> type.name() + " " + type.state() + ": " + type.missed() + ", kept " + type.kept())
                    .containsExactly("bank.refunded reaches nobody: 20, kept 0");
        }
    }

    @Nested
    @Tag("faults")
    class OnPostgres extends Cases {

        OnPostgres() {
            super(Transport.POSTGRES);
        }

        @Test
        void a_publisher_warns_of_the_events_before_the_first_subscriber() {
            var early = bank.start(bank.withoutEvents()
                    .event(EventClass.of(Moved.class, "bank.early").exchange(bank.name)));
            early.inTransaction(tx -> tx.publish(new Moved(0)));
            await().until(() -> bank.count("outbox_route where type = 'bank.early'") == 1);
            bank.start(
                    bank.withoutEvents()
                            .event(EventClass.of(Moved.class, "bank.early").exchange(bank.name)),
                    Subscription.of(bank.queue("a")).on(Moved.class, (message, tx) -> {}));

            early.inTransaction(tx -> tx.publish(new Moved(1)));

            await().until(() -> lines.has("its earlier events were dropped, type=bank.early"));
        }

        @Test
        void events_of_a_dismissed_type_are_deleted_and_later_ones_are_only_counted() throws Exception {
            var instance = afterUnbinding(withoutRefunds(0));
            instance.inTransaction(tx -> tx.publish(new Refunded("ada", 1)));
            awaitKept(1);

            assertThat(unrouted.dismiss("bank.refunded", "ada", "refunds have ended"))
                    .isOne();
            instance.inTransaction(tx -> tx.publish(new Refunded("ada", 2)));

            await().until(() -> unrouted.list().getFirst().missed() == 2 && bank.count("outbox") == 0);
            assertThat(bank.count("outbox_unrouted")).isZero();
            assertThat(unrouted.list().getFirst().needsPerson()).isFalse();
        }

        @Test
        void a_dismissal_ends_when_the_type_has_a_subscriber_again() throws Exception {
            var instance = afterUnbinding(withoutRefunds(0));
            instance.inTransaction(tx -> tx.publish(new Refunded("ada", 1)));
            awaitKept(1);
            unrouted.dismiss("bank.refunded", "ada", "refunds have ended");
            instance.close();
            var back = bank.start(bank.on("a", Paid.class, Refunded.class).ordered());
            back.inTransaction(tx -> tx.publish(new Refunded("ada", 2)));
            await().until(() -> bank.bookings().size() == 2);
            back.close();

            afterUnbinding(bank.start(bank.on("a", Paid.class).ordered()))
                    .inTransaction(tx -> tx.publish(new Refunded("ada", 3)));

            awaitKept(1);
        }

        @Test
        void the_log_names_the_setting_that_joins_two_databases() {
            var lines = new CopyOnWriteArrayList<String>();
            var appender = new AppenderBase<ILoggingEvent>() {
                @Override
                protected void append(ILoggingEvent event) {
                    lines.add(event.getFormattedMessage());
                }
            };
            var logger = (Logger) LoggerFactory.getLogger(Publisher.class);
            var level = logger.getLevel();
            appender.start();
            logger.addAppender(appender);
            logger.setLevel(Level.INFO);
            try {
                bank.start().inTransaction(tx -> tx.publish(new Paid("ada", 1)));

                await().untilAsserted(() -> assertThat(lines)
                        .anyMatch(line -> line.matches("event reached no queue.*tidings.broker.postgres.url.*")));
            } finally {
                logger.setLevel(level);
                logger.detachAppender(appender);
            }
        }

        @Test
        void the_events_of_its_own_broadcast_are_not_watched() throws Exception {
            var instance = bank.start(bank.on("cache", Paid.class).broadcast());
            await().until(() -> {
                instance.inTransaction(tx -> tx.publish(new Paid("ada", 1)));
                return !bank.bookings().isEmpty();
            });
            instance.close();

            assertThat(bank.count("outbox_route")).isZero();
        }
    }

    @Nested
    @Tag("rabbitmq")
    @Tag("release-large")
    class OnRabbit extends Cases {

        OnRabbit() {
            super(Transport.RABBITMQ);
        }
    }

    @Nested
    @Tag("release-large")
    class OnKafka extends Cases {

        OnKafka() {
            super(Transport.KAFKA);
        }
    }

    private static List<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }
}
