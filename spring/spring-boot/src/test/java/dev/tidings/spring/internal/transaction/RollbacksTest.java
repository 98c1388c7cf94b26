package dev.tidings.spring.internal.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.spi.Transactions;
import dev.tidings.spring.Database;
import dev.tidings.spring.Detour;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.ProgramRunner;
import dev.tidings.spring.SqlForm;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.jdbc.PgConnection;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Rollbacks and commits that do not pass the methods of the connection that Tidings hands out. */
@Tag("faults")
class RollbacksTest {
    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void each_form_of_a_rollback_undoes_rows_and_messages_alike(boolean isPlain) {
        application(isPlain).run(context -> {
            for (var detour : Detour.values())
                for (var form : SqlForm.values())
                    for (var command : List.of("ROLLBACK", "abort and chain", "rollback to a"))
                        context.getBean(Tidings.class).inTransaction(tx -> {
                            var name = detour + " " + form + " " + command;
                            berth(tx, name + ": before");
                            var connection = detour.from(tx.connection());
                            form.run(connection, "savepoint a");
                            berth(tx, name + ": within");
                            form.run(connection, command);
                            berth(tx, name + ": after");
                        });

            assertThat(harbour.entriesAfterAll(database)).hasSize(100).hasSameElementsAs(database.berths());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_commit_as_text_takes_its_messages_along_and_a_quoted_rollback_drops_none(boolean isPlain) {
        application(isPlain).run(context -> {
            assertThatThrownBy(() -> context.getBean(Tidings.class).inTransaction(tx -> {
                        berth(tx, "committed");
                        SqlForm.ALONE.run(tx.connection(), "select '; rollback'");
                        SqlForm.AFTER_A_QUERY.run(tx.connection(), "commit");
                        berth(tx, "rolled back");
                        throw new ProgramRunner.PlannedException();
                    }))
                    .isInstanceOf(ProgramRunner.PlannedException.class);

            assertThat(harbour.entriesAfterAll(database))
                    .containsExactly("committed")
                    .isEqualTo(database.berths());
        });
    }

    @Test
    void the_drivers_connection_may_copy_while_the_work_publishes_and_may_commit() {
        application(true).run(context -> {
            context.getBean(Tidings.class).inTransaction(tx -> {
                berth(tx, "Argo");
                var driver = tx.connection().unwrap(PgConnection.class);
                var copy = driver.getCopyAPI().copyIn("copy berth from stdin");
                copy.writeToCopy("Fram\n".getBytes(UTF_8), 0, 5);
                tx.publish(new LogWritten("Fram"));
                copy.endCopy();
                driver.commit();
                berth(tx, "Vasa");
                driver.rollback();
            });

            assertThat(harbour.entriesAfterAll(database)).hasSize(2).hasSameElementsAs(database.berths());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_handler_that_rolls_everything_back_has_not_handled_its_message(boolean isPlain) {
        var handler = Subscription.of("any.queue").retry(Backoff.none()).on(ShipSighted.class, (message, tx) -> {
            SqlForm.ALONE.run(tx.connection(), "insert into berth values ('Argo')");
            SqlForm.ALONE.run(Detour.valueOf(message.data().name()).from(tx.connection()), "rollback");
        });
        application(isPlain).withBean(Subscription.class, () -> handler).run(context -> {
            database.run("delete from tidings.unhandled");
            for (var detour : Detour.values()) harbour.publish(ShipSighted.called(detour.name()));
            harbour.awaitEmpty("any.queue");

            assertThat(database.texts("select detail from tidings.unhandled"))
                    .hasSameSizeAs(Detour.values())
                    .allMatch(detail -> detail.contains("To roll back, throw an exception"));
        });
    }

    @Test
    void a_failed_statement_is_noticed_although_the_driver_does_not_tell_its_state() {
        application(true)
                .withBean(BeanPostProcessor.class, HiddenDriver::new)
                .run(context -> assertThatThrownBy(() -> context.getBean(Tidings.class)
                                .inTransaction(tx -> {
                                    tx.schedule(Duration.ZERO, new LogWritten("lost"));
                                    assertThatThrownBy(() -> SqlForm.ALONE.run(tx.connection(), "select 1 / 0"))
                                            .hasMessageContaining("by zero");
                                }))
                        .hasMessageContaining("A statement has failed"));
    }

    @Test
    void nothing_commits_if_a_rollback_leaves_the_row_of_a_message_in_a_batch_or_an_entity() {
        database.run(Ledger.TABLE);
        Ledger.withJpa(application(false)).run(context -> {
            var entities = Ledger.entities(context.getBean(EntityManagerFactory.class));
            Tidings.Work withBatch = tx -> {
                var savepoint = tx.connection().setSavepoint();
                try (var statement = tx.connection().createStatement()) {
                    statement.addBatch("insert into berth values ('Argo')");
                    tx.publish(new LogWritten("Argo"));
                    tx.connection().rollback(savepoint);
                    statement.executeBatch();
                }
            };
            Tidings.Work withEntity = tx -> {
                berth(tx, "Fram");
                entities.persist(new Ledger("Fram", () -> {}));
                entities.unwrap(Session.class).doWork(Connection::rollback);
            };

            for (var work : List.of(withBatch, withEntity))
                assertThatThrownBy(() -> context.getBean(Tidings.class).inTransaction(work))
                        .hasMessageContaining("cannot undo");
        });
    }

    /** Gives the application's transactions connections that do not unwrap. */
    static final class HiddenDriver implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof Transactions)) return bean;
            return Transactions.jdbc(new DelegatingDataSource(database.another()) {
                @Override
                public Connection getConnection() throws SQLException {
                    var factory = new ProxyFactory();
                    factory.setTarget(super.getConnection());
                    factory.setInterfaces(Connection.class);
                    factory.addAdvice(
                            (MethodInterceptor) call -> switch (call.getMethod().getName()) {
                                case "isWrapperFor" -> false;
                                case "unwrap" -> throw new SQLException("no wrapper");
                                default -> call.proceed();
                            });
                    return (Connection) factory.getProxy();
                }
            });
        }
    }

    private static void berth(Transaction tx, String ship) throws SQLException {
        SqlForm.ALONE.run(tx.connection(), "insert into berth values ('" + ship + "')");
        tx.publish(new LogWritten(ship));
    }

    private ApplicationContextRunner application(boolean isPlain) {
        var application = database.under(harbour.applicationWithoutHealing(), 6);
        return isPlain ? application.withUserConfiguration(SharedPoolTest.PlainTransactions.class) : application;
    }
}
