package dev.tidings.testkit.contract.transactions;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tidings.Transaction;
import dev.tidings.spi.Transactions;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.contract.transactions.TransactionSteps.Noted;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The rules for a {@link Transactions}, one test case per rule. To test your own, implement this interface in a JUnit
 * test class and return a {@link TransactionsFixture} with an empty outbox. {@code docs/adapters/transactions-contract.md}
 * lists the rules.
 */
@Timeout(Patience.LONGEST_CASE)
public interface TransactionsContract {

    /** Returns the transactions under test: the same ones throughout a case, with an empty store for each case. */
    TransactionsFixture fixture();

    @Test
    default void writes_and_messages_commit_together() throws Exception {
        var steps = new TransactionSteps(fixture());

        var result = steps.unitOfWork().call(null, tx -> {
            tx.publish(new Noted("published"));
            steps.write(tx.connection());
            assertThat(steps.committed()).isZero();
            return "done";
        });

        assertThat(result).isEqualTo("done");
        assertThat(steps.committed()).isEqualTo(2);
        assertThat(fixture().connectionsInUse()).isZero();
    }

    @Test
    default void a_checked_exception_rolls_back_writes_and_messages() throws Exception {
        rollsBack(new IOException("checked"));
    }

    @Test
    default void an_unchecked_exception_rolls_back_writes_and_messages() throws Exception {
        rollsBack(new IllegalArgumentException("unchecked"));
    }

    /** The next call on the same thread gets a new transaction. */
    @Test
    default void an_error_rolls_back_and_ends_the_transaction() throws Exception {
        rollsBack(new StackOverflowError("an error"));
    }

    private void rollsBack(Throwable failure) throws Exception {
        var steps = new TransactionSteps(fixture());
        var unitOfWork = steps.unitOfWork();

        assertThatThrownBy(() -> unitOfWork.call(null, tx -> {
                    tx.publish(new Noted("never"));
                    steps.write(tx.connection());
                    if (failure instanceof Error error) throw error;
                    throw (Exception) failure;
                }))
                .isSameAs(failure);

        assertThat(fixture().connectionsInUse()).isZero();
        unitOfWork.call(null, tx -> tx.publish(new Noted("later")));
        assertThat(steps.committed()).isEqualTo(1);
        assertThat(steps.heard()).containsExactly(1L);
    }

    @Test
    default void a_commit_is_reported_after_its_rows_are_visible() throws Exception {
        var steps = new TransactionSteps(fixture());

        steps.unitOfWork().call(null, tx -> tx.publish(new Noted("one")));
        steps.unitOfWork()
                .callAll(batch -> batch.part(null, tx -> tx.publishAll(List.of(new Noted("two"), new Noted("three")))));

        assertThat(steps.heard()).containsExactly(1L, 3L);
    }

    @Test
    default void a_connection_is_taken_only_on_demand() throws Exception {
        int inUse = fixture().transactions().call(transaction -> fixture().connectionsInUse());

        assertThat(inUse).isZero();
    }

    @Test
    default void a_transaction_uses_one_connection() throws Exception {
        var steps = new TransactionSteps(fixture());
        fixture().transactions().call(transaction -> {
            steps.write(transaction.get());
            steps.write(transaction.get());
            return assertThat(fixture().connectionsInUse()).isEqualTo(1);
        });

        assertThat(steps.committed()).isEqualTo(2);
    }

    @Test
    default void a_savepoint_rollback_undoes_later_writes() throws Exception {
        var steps = new TransactionSteps(fixture());
        steps.unitOfWork().call(null, tx -> {
            steps.write(tx.connection());
            var savepoint = tx.connection().setSavepoint();
            steps.write(tx.connection());
            tx.connection().rollback(savepoint);
            return true;
        });

        assertThat(steps.committed()).isEqualTo(1);
    }

    @Test
    default void only_the_failed_part_publishes_nothing() throws Exception {
        var steps = new TransactionSteps(fixture());
        steps.unitOfWork().callAll(batch -> {
            batch.part(null, tx -> tx.publish(new Noted("first")));
            assertThatThrownBy(() -> batch.part(null, tx -> {
                        tx.publish(new Noted("never"));
                        throw new IOException("a part");
                    }))
                    .isInstanceOf(IOException.class);
            return batch.part(null, tx -> tx.publish(new Noted("last")));
        });

        assertThat(steps.committed()).isEqualTo(2);
    }

    /** H37. Otherwise its messages would be lost, and its changes would join another transaction. */
    @Test
    default void an_ended_transaction_refuses_all_calls() throws Exception {
        var steps = new TransactionSteps(fixture());
        var kept = new AtomicReference<Transaction>();
        steps.unitOfWork().call(null, tx -> {
            kept.set(tx);
            return tx.connection();
        });

        refusesAll(requireNonNull(kept.get()), "has ended");
        assertThat(steps.committed()).isZero();
        assertThat(fixture().connectionsInUse()).isZero();
    }

    /** H37. */
    @Test
    default void a_failed_transaction_refuses_all_calls() {
        var kept = new AtomicReference<Transaction>();
        assertThatThrownBy(() -> new TransactionSteps(fixture()).unitOfWork().call(null, tx -> {
                    kept.set(tx);
                    throw new IOException("it failed");
                }))
                .isInstanceOf(IOException.class);

        refusesAll(requireNonNull(kept.get()), "has ended");
        assertThat(fixture().connectionsInUse()).isZero();
    }

    /** H37. The transaction still runs, but for the other messages of the batch. */
    @Test
    default void an_ended_batch_part_refuses_all_calls() throws Exception {
        var steps = new TransactionSteps(fixture());
        var kept = new AtomicReference<Transaction>();
        steps.unitOfWork().callAll(batch -> {
            batch.part(null, tx -> {
                kept.set(tx);
                return true;
            });
            return batch.part(null, tx -> {
                refusesAll(requireNonNull(kept.get()), "has ended");
                return tx.publish(new Noted("of its own"));
            });
        });

        refusesAll(requireNonNull(kept.get()), "has ended");
        assertThat(steps.committed()).isEqualTo(1);
        assertThat(fixture().connectionsInUse()).isZero();
    }

    /** H37. */
    @Test
    default void a_transaction_refuses_other_threads() throws Exception {
        var steps = new TransactionSteps(fixture());
        steps.unitOfWork().call(null, tx -> {
            onAnotherThread(() -> refusesAll(tx, "belongs to the thread"));
            assertThat(fixture().connectionsInUse()).isZero();
            steps.write(tx.connection());
            return tx.publish(new Noted("here"));
        });

        assertThat(steps.committed()).isEqualTo(2);
        assertThat(fixture().connectionsInUse()).isZero();
    }

    /** H37. The same rule for work that uses {@link Transactions.Begun} directly. */
    @Test
    default void a_connection_is_available_only_within_its_transaction() throws Exception {
        var kept = new AtomicReference<Transactions.Begun>();
        fixture().transactions().call(transaction -> {
            kept.set(transaction);
            onAnotherThread(() -> refused(transaction::get));
            return assertThat(fixture().connectionsInUse()).isZero();
        });

        for (int i = 0; i < 20; i++) refused(requireNonNull(kept.get())::get); // more than the pool holds
        assertThat(fixture().connectionsInUse()).isZero();
    }

    @Test
    default void a_connection_is_closed_after_the_transaction() throws Exception {
        var kept = new AtomicReference<Connection>();
        new TransactionSteps(fixture()).unitOfWork().call(null, tx -> {
            kept.set(tx.connection());
            return assertThat(tx.connection().isClosed()).isFalse();
        });

        var connection = requireNonNull(kept.get());
        assertThat(connection.isClosed()).isTrue();
        refused(connection::createStatement);
        refused(() -> connection.prepareStatement("select 1"));
        refused(connection::commit);
        refused(connection::setSavepoint);
        refused(() -> connection.unwrap(Runnable.class));
    }

    @Test
    default void the_connection_refuses_to_end_its_transaction() throws Exception {
        var steps = new TransactionSteps(fixture());
        steps.unitOfWork().call(null, tx -> {
            var connection = tx.connection();
            steps.write(connection);
            refuses(connection::commit, "commit()");
            refuses(connection::close, "close()");
            refuses(() -> connection.abort(Runnable::run), "abort()");
            refuses(() -> connection.setAutoCommit(true), "setAutoCommit(true)");
            refuses(() -> connection.setReadOnly(true), "setReadOnly(true)");
            refuses(
                    () -> connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE),
                    "setTransactionIsolation()");
            connection.setAutoCommit(false);
            assertThat(connection.isClosed()).isFalse();
            assertThat(connection.getAutoCommit()).isFalse();
            assertThat(steps.committed()).isZero();
            return tx.publish(new Noted("after"));
        });

        assertThat(steps.committed()).isEqualTo(2);
        assertThat(fixture().connectionsInUse()).isZero();
    }

    /** Otherwise the work after the rollback would commit, and the message would count as handled. */
    @Test
    default void an_explicit_rollback_prevents_the_commit() throws Exception {
        var steps = new TransactionSteps(fixture());

        assertThatThrownBy(() -> steps.unitOfWork().call(null, tx -> {
                    steps.write(tx.connection());
                    refuses(() -> tx.connection().rollback(), "rollback()");
                    return tx.publish(new Noted("as if nothing had happened"));
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("rollback() was called");

        assertThat(steps.committed()).isZero();
        assertThat(steps.heard()).isEmpty();
        assertThat(fixture().connectionsInUse()).isZero();
    }

    @Test
    default void the_connection_can_be_unwrapped() throws Exception {
        new TransactionSteps(fixture()).unitOfWork().call(null, tx -> {
            var connection = tx.connection();
            assertThat(connection.isWrapperFor(Connection.class)).isTrue();
            assertThat(connection.unwrap(Connection.class)).isSameAs(connection);
            return refuses(() -> connection.unwrap(Runnable.class), "");
        });
    }

    private static void refusesAll(Transaction tx, String why) {
        assertThat(catchThrowable(tx::connection))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(why);
        refused(() -> tx.publish(new Noted("into nothing")));
        refused(() -> tx.publishAll(List.of(new Noted("into nothing"))));
        refused(() -> tx.schedule(Instant.now(), new Noted("into nothing")));
        refused(() -> tx.cancel("an id"));
    }

    private static void refused(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(IllegalStateException.class);
    }

    private static boolean refuses(ThrowingCallable call, String named) {
        assertThatThrownBy(call).isInstanceOf(SQLException.class).hasMessageContaining(named);
        return true;
    }

    private static void onAnotherThread(Runnable work) throws InterruptedException {
        var failure = new AtomicReference<Throwable>();
        var thread = Thread.ofPlatform().start(() -> {
            try {
                work.run();
            } catch (RuntimeException | AssertionError e) {
                failure.set(e);
            }
        });
        thread.join();
        assertThat(failure.get()).isNull();
    }
}
