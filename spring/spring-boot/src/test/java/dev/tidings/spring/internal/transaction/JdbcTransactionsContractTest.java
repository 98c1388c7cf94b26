package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spring.Database;
import dev.tidings.testkit.contract.transactions.TransactionsContract;
import dev.tidings.testkit.contract.transactions.TransactionsFixture;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

class JdbcTransactionsContractTest implements TransactionsContract {

    @RegisterExtension
    static final Database database = new Database();

    private SpringPool pool;

    @BeforeEach
    void openPool() {
        pool = new SpringPool(database, JdbcTransactionManager::new);
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    @Test
    void an_outage_before_the_commit_is_not_unconfirmed() {
        var outage = new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                throw new IllegalStateException(new SQLException("connection lost", "08006"));
            }
        };

        assertThatThrownBy(() -> pool.transactions().call(begun -> {
                    TransactionSynchronizationManager.registerSynchronization(outage);
                    return true;
                }))
                .isExactlyInstanceOf(UnavailableException.class);
    }

    @Test
    void a_failed_rollback_does_not_hide_the_cause() {
        var cause = new IllegalArgumentException("as this test wants it");
        var kept = new AtomicReference<Supplier<Connection>>();

        assertThatThrownBy(() -> pool.transactions().call(begun -> {
                    kept.set(begun);
                    begun.get().abort(Runnable::run);
                    throw cause;
                }))
                .isSameAs(cause);

        assertThat(cause.getSuppressed()).hasSize(1);
        assertThatThrownBy(Objects.requireNonNull(kept.get())::get).hasMessageContaining("transaction has ended");
    }

    @Test
    void a_connection_whose_server_refuses_to_write_leaves_the_pool() throws Exception {
        try (var one = database.pool(1)) {
            var jdbc = JdbcClient.create(one);
            var transactions = new SpringTransactions(new JdbcTransactionManager(one), one);
            var tidings = Tidings.builder()
                    .source("urn:test:berths")
                    .broker(InMemoryBroker.create().connect())
                    .format(CloudEventsJson.format())
                    .transactions(transactions)
                    .build();
            Tidings.Computation<Integer> moor =
                    tx -> jdbc.sql("insert into berth values ('Ada')").update();
            jdbc.sql("set default_transaction_read_only to on").update(); // as on a standby

            assertThatThrownBy(() -> tidings.callInTransaction(moor)).isInstanceOf(UnavailableException.class);

            assertThat(tidings.callInTransaction(moor)).isOne();
        }
    }

    @Override
    public TransactionsFixture fixture() {
        return pool;
    }
}
