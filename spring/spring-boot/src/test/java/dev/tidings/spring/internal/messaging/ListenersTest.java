package dev.tidings.spring.internal.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipLost;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Fleet.VoyageEnded;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.ProgramRunner;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.internal.transaction.Ledger;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring's listeners beside Tidings. Spring only logs the exceptions of some of them. */
@Tag("faults")
@ExtendWith(OutputCaptureExtension.class)
class ListenersTest {
    private static final String QUEUE = "listeners.queue";

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @ParameterizedTest
    @CsvSource({"false, true", "false, false", "true, true"})
    void messages_follow_the_rows_that_a_listener_writes_after_the_commit(
            boolean hasJpa, boolean autoCommits, CapturedOutput log) {
        (hasJpa ? Ledger.withJpa(application()) : application())
                .withPropertyValues("spring.datasource.hikari.auto-commit=" + autoCommits)
                .run(context -> {
                    var berths = context.getBean(Berths.class);
                    raiseFive(context, ship -> new AfterCommit(() -> berths.assign(ship, new LogWritten(ship))));

                    assertThat(harbour.entriesAfterAll(database))
                            .hasSize(autoCommits ? 5 : 0)
                            .containsExactlyInAnyOrderElementsOf(database.berths());
                    assertThat(log).contains("REQUIRES_NEW").doesNotContain("or call", "manager that is no bean");
                });
    }

    @Test
    void a_publish_after_the_commit_that_fails_leaves_no_row_and_its_advice_works(CapturedOutput log) {
        application().run(context -> {
            var berths = context.getBean(Berths.class);
            var publisher = context.getBean(Publisher.class);
            raiseFive(context, ship -> new AfterCommit(() -> berths.assign(ship, new ProgramRunner.Undeclared())));
            raiseFive(
                    context,
                    ship -> new AfterCommit(() -> {
                        context.getBean(JdbcTemplate.class).execute("select 1");
                        publisher.publish(new LogWritten(ship));
                    }));
            assertThat(database.berths()).isEmpty();
            assertThat(log).contains("cannot be stored. Make the method @Transactional(propagation = REQUIRES_NEW)");

            raiseFive(context, ship -> new AfterCommit(() -> berths.assignAsAdvised(ship)));

            assertThat(harbour.entriesAfterAll(database)).hasSize(5).hasSameElementsAs(database.berths());
        });
    }

    @Test
    void a_failed_publish_commits_if_the_caller_catches_it_but_not_if_the_multicaster_does() {
        var multicaster = new SimpleApplicationEventMulticaster();
        multicaster.setErrorHandler(failure -> {});
        var tooLarge = new LogWritten("x".repeat(2_000_000));
        application()
                .withPropertyValues("tidings.spring-events=true")
                .withBean("applicationEventMulticaster", SimpleApplicationEventMulticaster.class, () -> multicaster)
                .run(context -> {
                    var transaction = context.getBean(TransactionTemplate.class);
                    var berths = context.getBean(Berths.class);
                    transaction.executeWithoutResult(status -> {
                        berths.insert("caught");
                        assertThatThrownBy(
                                        () -> context.getBean(Publisher.class).publish(tooLarge))
                                .isInstanceOf(IllegalArgumentException.class);
                    });
                    var failure = catchThrowable(() -> transaction.executeWithoutResult(status -> {
                        berths.insert("swallowed");
                        context.publishEvent(tooLarge);
                    }));

                    assertThat(database.berths()).containsExactly("caught");
                    assertThat(failure).hasMessageContaining("A publish has failed");
                });
    }

    @ParameterizedTest
    @ValueSource(classes = {StillListener.class, StillTransactionalListener.class})
    void a_handler_that_is_still_a_listener_gets_each_event_once(Class<?> handler) {
        application()
                .withPropertyValues("tidings.spring-events=true")
                .withBean(handler)
                .run(context -> {
                    raiseFive(context, LogWritten::new);
                    harbour.entriesAfterAll(database);
                    harbour.awaitEmpty(QUEUE);

                    assertThat(database.berths()).hasSize(5);
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_local_event_reaches_such_a_handler_without_a_warning(boolean hasSpringEvents, CapturedOutput log) {
        application()
                .withPropertyValues(
                        "tidings.spring-events=" + hasSpringEvents,
                        "tidings.local-events=" + LogWritten.class.getName())
                .withBean(StillListener.class)
                .run(context -> raiseFive(context, LogWritten::new));

        assertThat(database.berths()).hasSize(5);
        assertThat(log).doesNotContain("tidings.spring-events");
    }

    @Test
    void a_handler_with_a_listeners_condition_is_refused() {
        harbour.application()
                .withBean(WithCondition.class)
                .withPropertyValues("tidings.spring-events=true")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("WithCondition.on")
                        .hasStackTraceContaining("could take effect twice"));
    }

    @Test
    void a_handler_also_listens_to_rollbacks() {
        application()
                .withPropertyValues("tidings.spring-events=true")
                .withBean(Evicting.class)
                .run(context -> {
                    context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                        context.publishEvent(new LogWritten("rolled back"));
                        status.setRollbackOnly();
                    });
                    raiseFive(context, LogWritten::new);

                    var evicted = context.getBean(Evicting.class).keys;
                    await().untilAsserted(() -> assertThat(evicted).hasSize(6).contains("rolled back"));
                });
    }

    @Test
    void a_handler_for_a_parent_that_also_listens_to_a_local_subtype_is_refused() {
        application()
                .withPropertyValues("tidings.spring-events=true", "tidings.local-events=" + ShipLost.class.getName())
                .withBean(OfVoyages.class)
                .run(context ->
                        assertThat(context).getFailure().hasStackTraceContaining("OfVoyages.on is also a listener"));
    }

    @Test
    void a_raised_event_that_would_miss_its_subscription_is_refused() {
        application().withBean(SpringEventsTest.PassingOn.class).run(context -> {
            raiseFive(context, ShipSighted::called);
            harbour.publish(new LogWritten("a handler passes it on"));
            harbour.awaitEmpty("passing.queue");

            for (int call = 0; call < 2; call++)
                assertThatThrownBy(() -> raiseFive(context, LogWritten::new))
                        .hasMessageContainingAll("LogWritten", "tidings.spring-events=true", "tidings.local-events");
            assertThat(context.getBean(Tidings.class)
                            .retries()
                            .status(UnhandledFilter.ALL)
                            .waiting())
                    .isZero();
        });
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 6).withBean(Berths.class);
    }

    private static void raiseFive(ApplicationContext context, Function<String, Object> event) {
        for (var ship : List.of("a", "b", "c", "d", "e"))
            context.getBean(TransactionTemplate.class)
                    .executeWithoutResult(status -> context.publishEvent(event.apply(ship)));
    }

    record AfterCommit(Runnable work) {}

    static class Berths {
        private final JdbcClient jdbc;
        private final Publisher publisher;

        Berths(JdbcClient jdbc, Publisher publisher) {
            this.jdbc = jdbc;
            this.publisher = publisher;
        }

        @TransactionalEventListener
        public void on(AfterCommit event) {
            event.work().run();
        }

        public void insert(String ship) {
            jdbc.sql("insert into berth values (?)").param(ship).update();
        }

        @Transactional
        public void assign(String ship, Record event) {
            insert(ship);
            publisher.publish(event);
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void assignAsAdvised(String ship) {
            assign(ship, new LogWritten(ship));
        }
    }

    record WithCondition() {
        @Subscribe(queue = QUEUE)
        @EventListener(condition = "false")
        void on(LogWritten written) {}
    }

    static class Evicting {
        final List<String> keys = new CopyOnWriteArrayList<>();

        @Subscribe(queue = QUEUE)
        @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
        void on(LogWritten written) {
            keys.add(written.entry());
        }
    }

    record OfVoyages(Berths berths) {
        @Subscribe(queue = "voyages.queue")
        @EventListener
        void on(VoyageEnded voyage) {
            berths.insert(voyage.name());
        }
    }

    record StillListener(Berths berths) {
        @Subscribe(queue = QUEUE)
        @EventListener
        void on(LogWritten written) {
            berths.insert(written.entry());
        }
    }

    record StillTransactionalListener(Berths berths) {
        @Subscribe(queue = QUEUE)
        @TransactionalEventListener
        void on(LogWritten written) {
            berths.insert(written.entry());
        }
    }
}
