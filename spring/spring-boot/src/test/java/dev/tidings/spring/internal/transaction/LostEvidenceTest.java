package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.Trouble;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipArrived;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.ProgramRunner;
import dev.tidings.spring.SqlForm;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.jdbc.PgConnection;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Rows commit only with their messages, and a message counts as handled only with all of its rows. */
@Tag("faults")
class LostEvidenceTest {
    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_reset_of_all_settings_is_no_rollback(boolean isPlain) {
        application(isPlain).run(context -> {
            for (var form : SqlForm.values())
                context.getBean(Tidings.class).inTransaction(tx -> {
                    var driver = tx.connection().unwrap(PgConnection.class);
                    berth(tx, form + ": before");
                    form.run(tx.connection(), "RESET ALL");
                    var savepoint = driver.setSavepoint();
                    berth(tx, form + ": undone");
                    driver.rollback(savepoint);
                    berth(tx, form + ": after");
                });

            assertThat(harbour.entriesAfterAll(database)).hasSize(10).hasSameElementsAs(database.berths());
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"reset all", "do $$ begin execute 'reset all'; end $$"})
    void nothing_commits_after_an_unseen_reset(String sql) {
        application(false).run(context -> {
            assertThatThrownBy(() -> context.getBean(Tidings.class).inTransaction(tx -> {
                        var driver = tx.connection().unwrap(PgConnection.class);
                        berth(tx, "Argo");
                        SqlForm.ALONE.run(driver, sql);
                    }))
                    .hasMessageContainingAll("RESET ALL", "Nothing was committed");

            assertThat(database.berths()).isEmpty();
        });
    }

    @Test
    void a_switch_to_auto_commit_takes_the_messages_along() {
        application(false).run(context -> {
            assertThatThrownBy(() -> template(context).executeWithoutResult(status -> {
                        berth(context, "Argo");
                        jdbc(context).execute((ConnectionCallback<Connection>) connection -> {
                            connection.setAutoCommit(true);
                            connection.setAutoCommit(false);
                            return connection;
                        });
                        throw new ProgramRunner.PlannedException();
                    }))
                    .isInstanceOf(ProgramRunner.PlannedException.class);

            assertThat(harbour.entriesAfterAll(database))
                    .containsExactly("Argo")
                    .isEqualTo(database.berths());
        });
    }

    @Test
    void the_messages_commit_although_the_application_has_dropped_the_callbacks() {
        Ledger.withJpa(application(false)).run(context -> {
            template(context).executeWithoutResult(status -> {
                berth(context, "Argo");
                TransactionSynchronizationManager.clearSynchronization();
                TransactionSynchronizationManager.initSynchronization();
            });

            assertThat(harbour.entriesAfterAll(database))
                    .containsExactly("Argo")
                    .isEqualTo(database.berths());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_handler_that_leaves_a_transaction_open_fails_and_frees_its_connection(boolean hasJpa) {
        var running = new CompletableFuture<ApplicationContext>();
        var inner = new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        var subscription = Subscription.of("arrivals.queue")
                .retry(Backoff.none())
                .concurrency(1)
                .on(ShipArrived.class, (message, tx) -> {
                    var name = message.data().name();
                    if (name.equals("forgetful"))
                        running.join().getBean(PlatformTransactionManager.class).getTransaction(inner);
                    berth(running.join(), name);
                });
        var application = application(false).withBean(Subscription.class, () -> subscription);

        (hasJpa ? Ledger.withJpa(application) : application).run(context -> {
            running.complete(context);
            database.run("delete from tidings.unhandled");
            for (int i = 0; i < 8; i++) harbour.publish(new ShipArrived("forgetful"));
            harbour.publish(new ShipArrived("Argo"));
            harbour.awaitEmpty("arrivals.queue");

            assertThat(database.texts("select detail from tidings.unhandled"))
                    .hasSize(8)
                    .allMatch(detail -> detail.contains("neither committed nor rolled back"));
            assertThat(harbour.entriesAfterAll(database))
                    .containsExactly("Argo")
                    .isEqualTo(database.berths());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nothing_commits_after_the_interrupt_of_a_shutdown(boolean isInCallback) {
        var waiting = new CompletableFuture<Thread>();
        Runnable swallow = () -> {
            try {
                waiting.complete(Thread.currentThread());
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                // The work ends early, as if it had finished.
            }
        };
        var subscription = Subscription.of("arrivals.queue").on(ShipArrived.class, (message, tx) -> {
            berth(tx, "Argo");
            if (!isInCallback) swallow.run();
            else
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        swallow.run();
                    }
                });
        });
        application(false)
                .withPropertyValues("tidings.drain-timeout=1ms")
                .withBean(Subscription.class, () -> subscription)
                .run(context -> {
                    harbour.publish(new ShipArrived("Argo"));
                    var thread = waiting.get();

                    context.getBean(Tidings.class).stopConsuming();
                    thread.join();

                    assertThat(database.berths()).isEmpty();
                });
        await().until(() -> harbour.broker().waiting("arrivals.queue") == 1);
    }

    @Test
    void an_inner_transaction_does_not_commit_after_the_interrupt() {
        var running = new CompletableFuture<ApplicationContext>();
        var waiting = new CompletableFuture<Thread>();
        var subscription = Subscription.of("arrivals.queue").on(ShipArrived.class, (message, tx) -> {
            var inner = template(running.join());
            inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            inner.executeWithoutResult(status -> {
                jdbc(running.join()).update("insert into berth values ('half')");
                waiting.complete(Thread.currentThread());
                while (!Thread.interrupted()) LockSupport.park();
            });
        });
        application(false)
                .withPropertyValues("tidings.drain-timeout=1ms")
                .withBean(Subscription.class, () -> subscription)
                .run(context -> {
                    running.complete(context);
                    harbour.publish(new ShipArrived("Argo"));
                    var thread = waiting.get();

                    context.getBean(Tidings.class).stopConsuming();
                    thread.join();

                    assertThat(database.berths()).isEmpty();
                });
    }

    @ParameterizedTest
    @CsvSource({"call, true", "sql, true", "call, false"})
    void a_handler_that_commits_early_is_reported_unless_it_has_given_up_the_inbox(String way, boolean isOnce) {
        var running = new CompletableFuture<ApplicationContext>();
        var subscription = Subscription.of("arrivals.queue").concurrency(1).on(ShipArrived.class, (message, tx) -> {
            berth(running.join(), message.data().name());
            var connection = DataSourceUtils.getConnection(running.join().getBean(DataSource.class));
            if (way.equals("call")) connection.commit();
            else SqlForm.ALONE.run(connection, "commit");
        });
        application(false)
                .withBean(Subscription.class, () -> isOnce ? subscription : subscription.atLeastOnce())
                .run(context -> {
                    running.complete(context);
                    harbour.publish(new ShipArrived("Argo"));
                    harbour.awaitEmpty("arrivals.queue");

                    assertThat(context.getBean(Tidings.class).troubles())
                            .filteredOn(trouble -> trouble.code().equals("risky-setup"))
                            .map(Trouble::name)
                            .isEqualTo(isOnce ? List.of("arrivals.queue") : List.of());
                });
    }

    private static void berth(Transaction tx, String ship) throws SQLException {
        SqlForm.ALONE.run(tx.connection(), "insert into berth values ('" + ship + "')");
        tx.publish(new LogWritten(ship));
    }

    private static void berth(ApplicationContext context, String ship) {
        jdbc(context).update("insert into berth values (?)", ship);
        context.getBean(Publisher.class).publish(new LogWritten(ship));
    }

    private static JdbcTemplate jdbc(ApplicationContext context) {
        return new JdbcTemplate(context.getBean(DataSource.class));
    }

    private static TransactionTemplate template(ApplicationContext context) {
        return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    }

    private ApplicationContextRunner application(boolean isPlain) {
        var application = database.under(harbour.applicationWithoutHealing(), 6);
        return isPlain ? application.withUserConfiguration(SharedPoolTest.PlainTransactions.class) : application;
    }
}
