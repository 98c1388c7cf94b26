package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.internal.transaction.SmallPoolTest.BusyPool;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionTemplate;

/** A wait for the pool counts for a handler's timeout only while the handler holds another connection. */
@Tag("release-large")
class WaitForThePoolTest {

    private static final int POOL = 4;

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private final AtomicInteger takenByWatcher = new AtomicInteger();
    private final HikariDataSource connections = database.pool(POOL);
    private final BusyPool pool = new BusyPool(new NotesAborts(connections), WaitForThePoolTest::outlastTheTimeout);
    private DataSource dataSource = new LazyConnectionDataSourceProxy(pool);
    private final JdbcTransactionManager manager = new JdbcTransactionManager(dataSource);

    @AfterEach
    void closePool() {
        connections.close();
    }

    @Test
    void it_does_not_count_after_another_transaction_has_ended() {
        handleOne(() -> {
            inAnotherTransaction(this::ask);
            busy(this::berth);
        });

        assertThat(database.berths()).containsExactly("Argo");
    }

    @Test
    void it_does_not_count_behind_a_decorator_of_the_data_source() {
        dataSource = new DelegatingDataSource(dataSource);
        manager.setDataSource(dataSource);

        handleOne(() -> busy(this::berth));

        assertThat(database.berths()).containsExactly("Argo");
    }

    /** Otherwise handlers that each hold a connection would wait for each other until the pool gives up. */
    @Test
    void it_counts_for_a_second_connection_also_if_the_first_was_taken_at_the_begin() {
        manager.addListener(new TransactionExecutionListener() {
            @Override
            public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
                if (pool.nextToWait.get() == null) ask(); // only in the handler's own transaction
            }
        });

        handleOne(() -> {
            berth();
            busy(() -> inAnotherTransaction(this::ask));
        });

        assertThat(database.berths()).isEmpty();
    }

    /** On a busy pool, the interrupt would wait for that connection. */
    @Test
    void a_timeout_takes_no_connection_only_to_abort_it() {
        handleOne(() -> new CountDownLatch(1).await());

        assertThat(takenByWatcher).hasValue(0);
    }

    /** No connection was aborted, so only the clock keeps this handler from its commit. */
    @Test
    @Tag("sample")
    void a_handler_whose_first_statement_comes_after_its_timeout_commits_nothing_and_keeps_no_connection() {
        var hasEnded = new AtomicBoolean();

        handleOne(() -> {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException ignored) {
                berth();
            } finally {
                hasEnded.set(true);
            }
        });

        await().untilTrue(hasEnded);
        await().until(() -> connections.getHikariPoolMXBean().getActiveConnections() == 0);
        assertThat(database.berths()).isEmpty();
    }

    private void handleOne(Work work) {
        database.under(harbour.application(), POOL)
                .withPropertyValues(
                        "tidings.subscriptions[working.queue].timeout=1s",
                        "tidings.subscriptions[working.queue].retry.attempts=1")
                .withBean("dataSource", DataSource.class, () -> dataSource)
                .withBean(PlatformTransactionManager.class, () -> manager)
                .withBean(Working.class, () -> new Working(work))
                .run(context -> {
                    int deadBefore = database.deadLetters();
                    harbour.publish(ShipSighted.called("Argo"));
                    await().until(() -> !database.berths().isEmpty() || database.deadLetters() > deadBefore);
                });
    }

    private void busy(Runnable statement) {
        pool.nextToWait.set(Thread.currentThread());
        statement.run();
    }

    private void inAnotherTransaction(Runnable statement) {
        var another = new TransactionTemplate(manager);
        another.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        another.executeWithoutResult(status -> statement.run());
    }

    private void ask() {
        JdbcClient.create(dataSource).sql("select 1").query().singleValue();
    }

    private void berth() {
        JdbcClient.create(dataSource).sql("insert into berth values ('Argo')").update();
    }

    private static void outlastTheTimeout(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("select pg_sleep(1.5)");
        }
    }

    interface Work {
        void run() throws InterruptedException;
    }

    static class Working {
        private final Work work;

        Working(Work work) {
            this.work = work;
        }

        @Subscribe(queue = "working.queue")
        void on(ShipSighted sighted) throws InterruptedException {
            work.run();
        }
    }

    private final class NotesAborts extends DelegatingDataSource {

        NotesAborts(DataSource target) {
            super(target);
        }

        @Override
        public Connection getConnection() throws SQLException {
            boolean aborts = StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getMethodName().equals("abort")));
            if (aborts) takenByWatcher.incrementAndGet();
            return super.getConnection();
        }
    }
}
