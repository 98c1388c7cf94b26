package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Transaction;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;

/** H37. A handler keeps its transaction or passes it to another thread. The pool hands out connections eagerly. */
class KeptTransactionTest {

    private static final int POOL = 6;

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_transaction_refuses_calls_after_its_end(boolean autoCommit) {
        application(autoCommit).run(context -> {
            harbour.publish(ShipSighted.called("Argo"));
            await().until(() -> harbour.entries().equals(List.of("kept Argo")));
            var kept = context.getBean(Keeping.class).kept.get();
            var pool = context.getBean(DataSource.class).unwrap(HikariDataSource.class);

            for (int i = 0; i < 4 * POOL; i++) {
                assertThatThrownBy(kept::connection).isInstanceOf(IllegalStateException.class);
                assertThatThrownBy(() -> kept.publish(new LogWritten("into nothing")))
                        .isInstanceOf(IllegalStateException.class);
            }

            // The relay takes a connection for each statement.
            await().until(() -> pool.getHikariPoolMXBean().getActiveConnections() <= 1);
            harbour.publish(ShipSighted.called("Fram"));
            await().until(() -> harbour.entries().equals(List.of("kept Argo", "kept Fram")));
            assertThat(database.berths()).containsExactly("Argo", "Fram");
        });
    }

    @Test
    void a_batch_ends_each_handlers_transaction_separately() {
        application(true)
                .withPropertyValues(
                        "tidings.subscriptions.\"keeping.queue\".batched=10",
                        "tidings.subscriptions.\"keeping.queue\".concurrency=1")
                .run(context -> {
                    for (int i = 0; i < 20; i++) harbour.publish(ShipSighted.called("ship " + i));

                    await().until(() -> harbour.logs().size() == 20);
                    assertThat(harbour.entries()).allMatch(entry -> entry.startsWith("kept "));
                    assertThat(database.berths()).hasSize(20);
                });
    }

    private ApplicationContextRunner application(boolean autoCommit) {
        return database.under(harbour.application(), POOL)
                .withPropertyValues(
                        "spring.datasource.connection-fetch=eager",
                        "spring.datasource.hikari.auto-commit=" + autoCommit)
                .withBean(Keeping.class);
    }

    static class Keeping {
        private final AtomicReference<Transaction> kept = new AtomicReference<>();
        private final JdbcClient jdbc;

        Keeping(JdbcClient jdbc) {
            this.jdbc = jdbc;
        }

        @Subscribe(queue = "keeping.queue")
        void on(ShipSighted sighted, Transaction tx) {
            var before = kept.getAndSet(tx);
            if (before != null)
                assertThatThrownBy(() -> before.publish(new LogWritten("by the one before")))
                        .isInstanceOf(IllegalStateException.class);
            for (int i = 0; i < POOL; i++)
                CompletableFuture.runAsync(
                                () -> assertThatThrownBy(tx::connection).isInstanceOf(IllegalStateException.class))
                        .join();
            jdbc.sql("insert into berth values (?)").param(sighted.name()).update();
            tx.publish(new LogWritten("kept " + sighted.name()));
        }
    }
}
