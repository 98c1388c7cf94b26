package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.SubscriptionCustomizer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** A listener catches the exception of a {@code @Transactional} service, and publishes a rejection. */
@Tag("faults")
class CaughtExceptionTest {
    private static final String QUEUE = "caught.queue";

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_dead_letter_names_the_remedies_and_its_replay_works_with_no_rollback_for(boolean hasJpa) {
        var application = hasJpa ? Ledger.withJpa(application()) : application();
        application.withBean(Berths.class).run(context -> {
            harbour.publish(ShipSighted.called("Vasa"));

            await().until(() -> database.deadLetters() == 1);
            assertThat(database.text("select detail from tidings.unhandled"))
                    .contains("rollback-only", "noRollbackFor", "propagation = NESTED");
            assertThat(harbour.entriesAfterAll(database)).isEmpty();
        });

        application.withBean(CheckingFirst.class).run(context -> {
            var deadLetters = context.getBean(Tidings.class).deadLetters();
            for (var each : deadLetters.list(UnhandledFilter.ALL, 0, 10)) deadLetters.replay(each.id());
            harbour.publishTwice(ShipSighted.called("Argo"));

            assertOutcome("rejected Vasa", "moored Argo");
        });
    }

    @Test
    void a_nested_transaction_undoes_the_writes_of_the_service() {
        application().withBean(Nested.class).run(context -> {
            harbour.publishTwice(ShipSighted.called("Vasa"));
            harbour.publishTwice(ShipSighted.called("Argo"));

            assertOutcome("rejected Vasa", "moored Argo");
        });
    }

    @Test
    void other_work_in_a_transaction_of_tidings_gets_the_same_advice() {
        application()
                .withBean(Berths.class)
                .run(context -> assertThatThrownBy(() -> context.getBean(Tidings.class)
                                .inTransaction(
                                        tx -> context.getBean(Lookout.class).on(ShipSighted.called("Vasa"))))
                        .isInstanceOf(UnexpectedRollbackException.class)
                        .hasMessageContaining("noRollbackFor"));
    }

    private void assertOutcome(String... entries) {
        await().until(() -> harbour.entries().containsAll(List.of(entries)));
        harbour.awaitEmpty(QUEUE);
        assertThat(harbour.entriesAfterAll(database)).containsExactlyInAnyOrder(entries);
        assertThat(database.berths()).containsExactly("Argo");
        assertThat(database.deadLetters()).isZero();
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 6)
                .withBean(SubscriptionCustomizer.class, () -> subscription -> subscription.retry(Backoff.none()))
                .withBean(Lookout.class);
    }

    record Lookout(Berths berths, Publisher publisher) {
        @Subscribe(queue = QUEUE)
        void on(ShipSighted ship) {
            try {
                berths.assign(ship.name());
                publisher.publish(new LogWritten("moored " + ship.name()));
            } catch (NoBerthException e) {
                publisher.publish(new LogWritten("rejected " + ship.name()));
            }
        }
    }

    static class NoBerthException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    static class Berths {
        private final JdbcClient jdbc;

        Berths(JdbcClient jdbc) {
            this.jdbc = jdbc;
        }

        @Transactional
        public void assign(String ship) {
            insert(ship);
            check(ship);
        }

        void insert(String ship) {
            jdbc.sql("insert into berth values (?)").param(ship).update();
        }

        void check(String ship) {
            if (ship.equals("Vasa")) throw new NoBerthException();
        }
    }

    static class CheckingFirst extends Berths {
        CheckingFirst(JdbcClient jdbc) {
            super(jdbc);
        }

        @Override
        @Transactional(noRollbackFor = NoBerthException.class)
        public void assign(String ship) {
            check(ship);
            insert(ship);
        }
    }

    static class Nested extends Berths {
        Nested(JdbcClient jdbc) {
            super(jdbc);
        }

        @Override
        @Transactional(propagation = Propagation.NESTED)
        public void assign(String ship) {
            super.assign(ship);
        }
    }
}
