package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Harbour;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** {@code Tidings.inTransaction} in the callbacks and nested parts of Spring transactions. */
@Tag("faults")
class CallbacksTest {

    private static final PublishOptions IN_ORDER = PublishOptions.none().subject("Argo");

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void work_in_an_after_commit_listener_has_own_transactions() {
        application().withBean(Listening.class).run(context -> {
            template(context).executeWithoutResult(status -> {
                context.getBean(JdbcClient.class)
                        .sql("insert into berth values ('Argo')")
                        .update();
                context.publishEvent(new Berthed("Argo"));
            });

            await().until(() -> harbour.entries().equals(List.of("first after Argo", "second after Argo")));
            assertThat(database.berths()).containsExactly("Argo", "first after Argo", "second after Argo");
        });
    }

    @Test
    void the_direct_publisher_works_only_after_the_commit() {
        application().run(context -> {
            var direct = context.getBean(Tidings.class).publisher();

            template(context).executeWithoutResult(status -> {
                assertThatIllegalStateException().isThrownBy(() -> direct.publish(new LogWritten("within")));
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        direct.publish(new LogWritten("committed"));
                    }

                    @Override
                    public void afterCompletion(int outcome) {
                        direct.publish(new LogWritten("completed"));
                    }
                });
            });

            await().untilAsserted(
                            () -> assertThat(harbour.entries()).containsExactlyInAnyOrder("committed", "completed"));
        });
    }

    @Test
    void a_rolled_back_nested_part_publishes_nothing() {
        application().run(context -> {
            var publisher = context.getBean(Publisher.class);
            var nested = template(context);
            nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
            template(context).executeWithoutResult(outer -> {
                nested.executeWithoutResult(part -> {
                    publisher.publish(new LogWritten("by the first part, which rolls back"));
                    part.setRollbackOnly();
                });
                publisher.publish(new LogWritten("before"), IN_ORDER);
                nested.executeWithoutResult(part -> {
                    publisher.publish(new LogWritten("by the bean, in a part that rolls back"));
                    context.getBean(Tidings.class).inTransaction(tx -> tx.publish(new LogWritten("and by transact")));
                    part.setRollbackOnly();
                });
                nested.executeWithoutResult(part -> publisher.publish(new LogWritten("kept"), IN_ORDER));
            });

            await().until(() -> harbour.entries().contains("kept"));
            assertThat(harbour.entries()).containsExactly("before", "kept");
        });
    }

    @Test
    void messages_of_a_before_commit_callback_keep_their_order() {
        application().run(context -> {
            var publisher = context.getBean(Publisher.class);
            template(context)
                    .executeWithoutResult(status -> register(new TransactionSynchronization() {
                        @Override
                        public void beforeCommit(boolean readOnly) {
                            context.getBean(Tidings.class).inTransaction(tx -> {
                                tx.publish(new LogWritten("first"), IN_ORDER);
                                publisher.publish(new LogWritten("second"), IN_ORDER);
                                tx.publish(new LogWritten("third"), IN_ORDER);
                            });
                        }
                    }));

            await().until(() -> harbour.entries().size() == 3);
            assertThat(harbour.entries()).containsExactly("first", "second", "third");
        });
    }

    @Test
    void work_after_the_commit_of_a_read_only_transaction_has_its_own() {
        application().run(context -> {
            readOnly(context)
                    .executeWithoutResult(status -> register(new TransactionSynchronization() {
                        @Override
                        public void afterCommit() {
                            context.getBean(Tidings.class).inTransaction(tx -> tx.publish(new LogWritten("was read")));
                        }
                    }));

            await().until(() -> harbour.entries().equals(List.of("was read")));
        });
    }

    @Test
    void a_publish_in_a_read_only_transaction_names_that_cause() {
        application().run(context -> {
            var publisher = context.getBean(Publisher.class);

            assertThatIllegalStateException()
                    .isThrownBy(() -> readOnly(context).execute(status -> publisher.publish(new LogWritten("read"))))
                    .withMessageContaining("without readOnly");
        });
    }

    /** Its own transaction would wait for a lock that its thread already holds. */
    @Test
    void work_before_the_completion_joins_the_transaction() {
        database.run("insert into berth values ('Argo')");
        application()
                .withPropertyValues("spring.datasource.hikari.connection-init-sql=set lock_timeout to '2s'")
                .run(context -> {
                    template(context).executeWithoutResult(status -> {
                        rename(context, "Argo", "Fram");
                        register(new TransactionSynchronization() {
                            @Override
                            public void beforeCompletion() {
                                context.getBean(Tidings.class).inTransaction(tx -> {
                                    rename(context, "Fram", "Vasa");
                                    tx.publish(new LogWritten("renamed"));
                                });
                            }
                        });
                    });

                    assertThat(database.berths()).containsExactly("Vasa");
                    await().until(() -> harbour.entries().equals(List.of("renamed")));
                });
    }

    private static void rename(ApplicationContext context, String from, String to) {
        context.getBean(JdbcClient.class)
                .sql("update berth set ship = ? where ship in (?, 'Argo')")
                .params(to, from)
                .update();
    }

    private static void register(TransactionSynchronization synchronization) {
        TransactionSynchronizationManager.registerSynchronization(synchronization);
    }

    private static TransactionTemplate readOnly(ApplicationContext context) {
        var template = template(context);
        template.setReadOnly(true);
        return template;
    }

    private static TransactionTemplate template(ApplicationContext context) {
        return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    }

    /** The pool's connections roll back if they are closed without a commit. */
    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 6)
                .withPropertyValues("spring.datasource.hikari.auto-commit=false");
    }

    record Berthed(String ship) {}

    static class Listening {

        private final Tidings tidings;
        private final JdbcClient jdbc;

        Listening(Tidings tidings, JdbcClient jdbc) {
            this.tidings = tidings;
            this.jdbc = jdbc;
        }

        @TransactionalEventListener
        void on(Berthed berthed) {
            for (var time : List.of("first", "second")) {
                var entry = time + " after " + berthed.ship();
                tidings.inTransaction(tx -> {
                    jdbc.sql("insert into berth values (?)").param(entry).update();
                    tx.publish(new LogWritten(entry), IN_ORDER);
                });
            }
        }
    }
}
