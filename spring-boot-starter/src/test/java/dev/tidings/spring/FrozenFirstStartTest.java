package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.postgres.PostgresStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The limit on an instance that stops while Flyway creates the tables. */
class FrozenFirstStartTest {

    @RegisterExtension
    static final Database database = new Database();

    @Test
    @Tag("faults")
    void another_instance_creates_the_tables_if_the_first_freezes() {
        var records = new Semaphore(3);
        var first = new FutureTask<>(() -> new FlywayMigration().migrate(recordingOnly(records), "frozen"), true);
        Thread.ofVirtual().start(first);
        try {
            await().until(records::hasQueuedThreads);

            new FlywayMigration().migrate(database.another(), "frozen");
        } finally {
            records.release(1_000);
        }

        await().until(first::isDone);
        PostgresStore.of(database.another(), "frozen").verify();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_pool_that_resets_nothing_gets_its_session_back_without_the_limit(boolean autoCommit) throws SQLException {
        try (var session = database.another().getConnection()) {
            session.setAutoCommit(autoCommit);
            var pool = new SingleConnectionDataSource(session, true);

            try (var lent = new IdleLimitedDataSource(pool).getConnection()) {
                lent.setAutoCommit(false);
                assertThat(limit(pool)).isEqualTo("30s");
                lent.commit();
                lent.setAutoCommit(autoCommit);
            }

            assertThat(limit(pool)).isEqualTo("0");
        }
    }

    private static String limit(DataSource pool) {
        return JdbcClient.create(pool)
                .sql("show idle_in_transaction_session_timeout")
                .query(String.class)
                .single();
    }

    /** Returns connections that need a permit for each row of Flyway's history. */
    private static DataSource recordingOnly(Semaphore permits) {
        return new DelegatingDataSource(database.another()) {
            @Override
            public Connection getConnection() throws SQLException {
                var proxy = new ProxyFactory(super.getConnection());
                proxy.addAdvice((MethodInterceptor) call -> {
                    if (Arrays.toString(call.getArguments()).contains("INSERT INTO")) permits.acquire();
                    return call.proceed();
                });
                return (Connection) proxy.getProxy();
            }
        };
    }
}
