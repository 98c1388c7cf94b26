package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.sailors.SailorNamed;
import dev.tidings.slips.Lookout;
import dev.tidings.slips.Lookout.WhaleSighted;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipLost;
import dev.tidings.spring.Fleet.ShipSighted;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.support.DelegatingErrorHandlingRunnable;
import org.springframework.transaction.support.TransactionOperations;

/** The application's own log and errors lead to the fix. */
@ExtendWith(OutputCaptureExtension.class)
class PlainLogTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    record Unmarked(String name) {}

    @EventType("ship.unscanned")
    record Unscanned(String name) {}

    static class Pilot {
        @Subscribe(queue = "pilot.queue")
        void board(ShipSighted ship) {
            if (ship.name().startsWith("Ghost")) findCrew();
            else findBerth();
        }

        private void findCrew() {
            throw new IllegalStateException("no crew", new ArithmeticException("secret-of-the-cause"));
        }

        private String findBerth() {
            return Optional.<String>empty().orElseThrow();
        }
    }

    static class Purser {
        @Subscribe(queue = "purser.queue")
        void pay(SailorNamed sailor) {
            throw new IllegalStateException("no account for " + sailor.name(), new Error(sailor.name()));
        }
    }

    @Test
    void the_frames_of_a_handlers_failure_are_logged_once_for_each_cause(CapturedOutput log) {
        database.under(harbour.application(), 4)
                .withPropertyValues(
                        "tidings.subscriptions.[pilot.queue].retry.attempts=2",
                        "tidings.subscriptions.[pilot.queue].retry.initial=10ms")
                .withBean(Pilot.class)
                .run(context -> {
                    for (var name : new String[] {"Argo", "Ghost 1", "Hesper", "Ghost 2"})
                        harbour.publish(ShipSighted.called(name));
                    await().until(() -> linesWith("parked", log) == 4);
                });

        assertThat(log.getAll())
                .containsOnlyOnce("Pilot.findBerth(PlainLogTest.java:")
                .contains("java.util.NoSuchElementException", "Caused by: java.lang.ArithmeticException")
                .containsOnlyOnce("IllegalStateException");
    }

    @Test
    void the_frames_come_without_personal_values(CapturedOutput log) {
        database.under(harbour.application(), 4)
                .withPropertyValues(
                        "tidings.personal-data.master-keys=AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=",
                        "tidings.subscriptions.[purser.queue].retry.attempts=1")
                .withBean(Purser.class)
                .run(context -> {
                    publish(context, new SailorNamed("sailor-1", "Orpheus"));
                    await().until(() -> linesWith("parked", log) == 1);
                });

        assertThat(log.getAll()).contains("Purser.pay(PlainLogTest.java:").doesNotContain("Orpheus");
    }

    @Test
    void the_start_lists_transport_subscriptions_and_types(CapturedOutput log) {
        database.under(onPostgres(), 6)
                .withPropertyValues("tidings.store.schema=listed", "tidings.scan-packages=dev.tidings.slips")
                .withBean(Pilot.class)
                .run(context -> assertThat(log.getAll())
                        .contains(
                                "started urn:tidings:app:harbour, transport=postgresql",
                                "subscribed pilot.queue to ship.sighted",
                                "types without a handler here: whale.sighted")
                        .doesNotContainPattern("started urn:tidings:app:harbour.*\\R.*there is no store"));
    }

    @Test
    void the_start_lists_only_the_first_of_many_subscriptions(CapturedOutput log) {
        var application = harbour.application();
        for (int i = 10; i < 40; i++) {
            var subscription = Subscription.of("queue-" + i).on(ShipLost.class, (message, tx) -> {});
            application = application.withBean("queue-" + i, Subscription.class, () -> subscription);
        }

        application.run(context -> assertThat(log.getAll())
                .contains("subscribed queue-19 ", "20 further subscriptions")
                .containsPattern("started urn:tidings:app:harbour.*\\R.*there is no store")
                .doesNotContain("subscribed queue-20 "));
    }

    @Test
    void a_handler_whose_class_is_no_bean_is_named(CapturedOutput log) {
        var application = harbour.application().withPropertyValues("tidings.scan-packages=dev.tidings.slips");
        var warning = Lookout.class.getName() + " has a @Subscribe method, but is no bean";

        application
                .withBean(Lookout.class)
                .run(context -> assertThat(log.getAll()).doesNotContain(warning));
        application.run(context -> assertThat(log.getAll()).contains(warning, "@Component"));
    }

    /** A scheduled message takes the relay's way. */
    @ParameterizedTest
    @ValueSource(strings = {"committer", "relay", "direct"})
    void the_first_event_of_a_type_that_reaches_no_queue_is_logged(String way, CapturedOutput log) {
        database.under(onPostgres(), 6)
                .withPropertyValues(
                        "tidings.store.schema=" + way,
                        "tidings.store.enabled=" + !way.equals("direct"),
                        "tidings.scan-packages=dev.tidings.slips")
                .run(context -> {
                    var tx = context.getBean(Transaction.class);
                    for (int i = 0; i < 3; i++)
                        context.getBean(TransactionOperations.class).executeWithoutResult(status -> {
                            if (way.equals("relay")) tx.schedule(Duration.ZERO, new WhaleSighted("Moby"));
                            else tx.publish(new WhaleSighted("Moby"));
                        });
                    await().until(() -> log.getAll().contains("reached no queue"));
                });

        assertThat(log.getAll()).containsOnlyOnce("event reached no queue, type=whale.sighted");
    }

    @Test
    void an_event_that_reaches_a_queue_is_not_logged(CapturedOutput log) {
        database.under(harbour.application(), 4).run(context -> {
            publish(context, new LogWritten("calm"));
            assertThat(harbour.entriesAfterAll(database)).containsExactly("calm");
        });

        assertThat(log.getAll()).doesNotContain("reached no queue");
    }

    @Test
    void open_publications_of_spring_modulith_for_a_moved_listener_are_named(CapturedOutput log) {
        var listener = Pilot.class.getName() + ".board";
        database.run("create table event_publication (listener_id text, completion_date timestamptz)");
        database.run("insert into event_publication values ('%s(Ship)', now()), ('Other.on(Ship)', null)"
                .formatted(listener));
        var application = database.under(harbour.application(), 4).withBean(Pilot.class);

        application.run(context -> assertThat(log.getAll()).doesNotContain("open publications"));
        database.run("update event_publication set completion_date = null");
        application.run(context -> assertThat(log.getAll()).containsOnlyOnce(listener + " has open publications"));
        database.run("drop table event_publication");
    }

    @Test
    void errors_speak_of_springs_way() {
        var application = harbour.application().withPropertyValues("tidings.scan-packages=dev.tidings.slips");

        application.run(context -> {
            Executor ofSpring = task -> Thread.startVirtualThread(new DelegatingErrorHandlingRunnable(task, e -> {}));
            assertThatThrownBy(CompletableFuture.supplyAsync(context.getBean(Tidings.class)::events, ofSpring)::join)
                    .hasMessageContaining("spring.datasource.url");
            var publisher = context.getBean(Publisher.class);
            assertThatThrownBy(() -> publisher.publish(new Unmarked("Argo")))
                    .hasMessageContainingAll("Unmarked", "@EventType", "tidings.events")
                    .hasMessageNotContaining("builder");
            assertThatThrownBy(() -> publisher.publish(new Unscanned("Argo")))
                    .hasMessageContainingAll("Unscanned", "tidings.scan-packages")
                    .hasMessageNotContaining("builder");
        });
        application
                .withBean(Pilot.class)
                .withPropertyValues("tidings.subscriptions.[pilot.queue].ordered=block")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll("needs a store", "spring.datasource.url")
                        .hasMessageNotContaining("builder"));
    }

    private static ApplicationContextRunner onPostgres() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                .withPropertyValues(
                        "spring.application.name=harbour", "tidings.broker.type=postgres", "tidings.start-timeout=2m");
    }

    private static void publish(ApplicationContext context, Record event) {
        context.getBean(TransactionOperations.class)
                .executeWithoutResult(status -> context.getBean(Publisher.class).publish(event));
    }

    private static long linesWith(String word, CapturedOutput log) {
        return log.getAll().lines().filter(line -> line.contains(word + " ")).count();
    }
}
