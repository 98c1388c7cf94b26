package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The bean, handlers and {@code Tidings.inTransaction} publish about one subject in one transaction. */
class OrderOfCallsTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void bean_and_transaction_publish_in_the_order_of_calls() {
        application().run(context -> {
            var tidings = context.getBean(Tidings.class);
            var bean = context.getBean(Publisher.class);
            tidings.inTransaction(tx -> {
                log(tx, "1");
                log(bean, "2");
                log(tx, "3");
            });
            inTransaction(context, () -> {
                log(bean, "4");
                tidings.inTransaction(tx -> {
                    log(tx, "5");
                    tidings.inTransaction(inner -> log(inner, "6"));
                    log(tx, "7");
                });
                log(bean, "8");
            });

            arrive("1", "2", "3", "4", "5", "6", "7", "8");
        });
    }

    @Test
    void a_handlers_messages_precede_those_of_its_callbacks() {
        application().withBean(Listening.class).run(context -> {
            harbour.publish(ShipSighted.called("Argo"));

            arrive("sighted", "before the commit");
        });
    }

    @Test
    void work_before_a_commit_publishes_with_the_transaction() {
        application().run(context -> {
            var bean = context.getBean(Publisher.class);
            var tidings = context.getBean(Tidings.class);
            inTransaction(context, () -> {
                log(bean, "1");
                beforeCommit(() -> tidings.inTransaction(tx -> log(tx, "2")));
                beforeCommit(() -> log(bean, "3"));
            });

            arrive("1", "2", "3");
        });
    }

    /** Spring would let it join the committed transaction, and a pool without auto-commit would roll it back. */
    @Test
    void work_after_a_commit_has_its_own_transaction() {
        application()
                .withPropertyValues("spring.datasource.hikari.auto-commit=false")
                .run(context -> {
                    var tidings = context.getBean(Tidings.class);
                    inTransaction(
                            context,
                            () -> TransactionSynchronizationManager.registerSynchronization(
                                    new TransactionSynchronization() {
                                        @Override
                                        public void afterCommit() {
                                            tidings.inTransaction(tx -> log(tx, "after the commit"));
                                        }
                                    }));

                    arrive("after the commit");
                });
    }

    private void arrive(String... entries) {
        await().until(() -> harbour.logs().size() == entries.length);
        assertThat(harbour.entries()).containsExactly(entries);
    }

    private static void log(Publisher publisher, String entry) {
        publisher.publish(new LogWritten(entry), PublishOptions.none().subject("Argo"));
    }

    private static void inTransaction(ApplicationContext context, Runnable work) {
        new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                .executeWithoutResult(status -> work.run());
    }

    private static void beforeCommit(Runnable action) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                action.run();
            }
        });
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 5);
    }

    static class Listening {

        private final Publisher publisher;

        Listening(Publisher publisher) {
            this.publisher = publisher;
        }

        @Subscribe(queue = "listening.queue")
        void on(ShipSighted sighted, Transaction tx) {
            beforeCommit(() -> log(publisher, "before the commit"));
            log(tx, "sighted");
        }
    }
}
