package dev.tidings.postgres.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.Transactions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Handlers that exceed their timeout. On a slow machine the time may run out anywhere, so the tests allow retries. */
@Tag("faults")
class HandlerTimeoutTest {

    private static final String QUEUE = "moves.queue";
    private static final String TIMED_OUT =
            "select count(*) from {schema}.unhandled where exception like '%TimeoutException'";
    private static final String LOCKS_ON_EFFECT =
            "select count(*) from pg_locks where relation = '{schema}.effect'::regclass and mode = 'RowExclusiveLock'";

    @RegisterExtension
    final World world = new World();

    @Test
    void a_handler_that_is_blocked_in_a_statement_loses_its_locks_and_its_attempt() {
        start(Transactions.jdbc(world.dataSource()), (message, tx) -> {
            world.effect(tx::connection, "piano", "one");
            sleepInTheDatabase(tx);
        });

        await().until(() -> world.deadLetters() == 1);

        await().until(() -> world.count(LOCKS_ON_EFFECT) == 0);
        assertThat(world.count(TIMED_OUT)).isEqualTo(1);
        assertThat(world.effects("piano")).isZero();
    }

    @Test
    void a_handler_that_ignores_its_interrupt_loses_its_connection_and_never_commits() {
        var release = new Semaphore(0);
        var waiting = new AtomicInteger();
        try (HikariDataSource pool = SharedDatabase.pool()) {
            var tidings = start(Transactions.jdbc(pool), (message, tx) -> {
                try {
                    world.effect(tx::connection, "piano", "one");
                    tx.publish(new Moved("stool", 1));
                } finally {
                    waiting.incrementAndGet();
                    release.acquireUninterruptibly();
                }
            });

            await().until(() -> world.deadLetters() == 1 && waiting.get() > 0);
            await().until(() -> world.count(LOCKS_ON_EFFECT) == 0);
            await().until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
            await().until(() -> tidings.stuckHandlers().equals(Map.of(QUEUE, waiting.get())));
            release.release(1_000);
            await().until(() -> tidings.stuckHandlers().isEmpty());

            assertThat(world.effects("piano")).isZero();
            assertThat(world.count("select count(*) from {schema}.inbox")).isZero();
            assertThat(world.count(TIMED_OUT + " and stack like '%HandlerTimeoutTest%'"))
                    .isEqualTo(1);
        }
    }

    private Tidings start(Transactions transactions, MessageHandler<Moved> handler) {
        var tidings = world.start(application -> application
                .transactions(transactions)
                .subscribe(Subscription.of(QUEUE)
                        .retry(Backoff.none())
                        .timeout(Duration.ofMillis(500))
                        .on(Moved.class, handler)));
        tidings.publisher().publish(new Moved("piano", 1));
        return tidings;
    }

    private static void sleepInTheDatabase(Transaction tx) throws SQLException {
        try (var statement = tx.connection().createStatement()) {
            statement.execute("select pg_sleep(600)");
        }
    }
}
