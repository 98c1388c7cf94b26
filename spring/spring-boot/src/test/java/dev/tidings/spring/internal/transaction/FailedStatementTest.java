package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.jdbc.PgConnection;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** After a failed statement, PostgreSQL answers a commit with a rollback, and the driver reports success. */
@Tag("faults")
class FailedStatementTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void a_message_is_parked_if_a_callback_swallows_the_error() {
        var handler = Subscription.of("any.queue").on(ShipSighted.class, (message, tx) -> {
            var connection = tx.connection().unwrap(PgConnection.class);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    swallowError(connection);
                }
            });
        });

        assertThat(deadLettersOf(handler)).singleElement().asString().contains("A statement has failed");
    }

    @Test
    void a_handler_without_the_inbox_may_swallow_the_violation_of_its_own_key() {
        assertThat(deadLettersOf(Subscription.of("any.queue")
                        .atLeastOnce()
                        .on(ShipSighted.class, (message, tx) -> swallowError(tx.connection()))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_transaction_does_not_report_a_lost_message_as_scheduled(boolean isPlain) {
        var application = database.under(harbour.applicationWithoutHealing(), 4);
        Tidings.Work work = tx -> {
            tx.schedule(Duration.ZERO, new LogWritten("lost"));
            swallowError(tx.connection());
        };
        (isPlain ? application.withUserConfiguration(SharedPoolTest.PlainTransactions.class) : application)
                .run(context -> assertThatThrownBy(
                                () -> context.getBean(Tidings.class).inTransaction(work))
                        .hasMessageContaining("A statement has failed"));
    }

    @Test
    void a_savepoint_that_one_statement_has_moved_keeps_the_messages_before_it() {
        database.under(harbour.applicationWithoutHealing(), 4).run(context -> {
            context.getBean(Tidings.class).inTransaction(tx -> {
                try (var statement = tx.connection().createStatement()) {
                    statement.execute("savepoint a");
                    tx.publish(new LogWritten("kept"));
                    statement.execute("release a; savepoint a");
                    tx.publish(new LogWritten("undone"));
                    swallowError(tx.connection());
                    statement.execute("rollback to a");
                }
            });

            assertThat(harbour.entriesAfterAll(database)).containsExactly("kept");
        });
    }

    private List<String> deadLettersOf(Subscription handler) {
        database.under(harbour.applicationWithoutHealing(), 4)
                .withBean(Subscription.class, () -> handler.retry(Backoff.none()))
                .run(context -> {
                    database.run("delete from tidings.unhandled");
                    harbour.publish(ShipSighted.called("Argo"));
                    harbour.awaitEmpty("any.queue");
                });
        return database.texts("select detail from tidings.unhandled");
    }

    private static void swallowError(Connection connection) {
        assertThatThrownBy(() -> connection.createStatement().execute("select 1 / 0"))
                .hasMessageContaining("by zero");
    }
}
