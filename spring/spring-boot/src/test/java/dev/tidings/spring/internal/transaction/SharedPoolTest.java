package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Transactions;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** The application's pool, with its size and its settings. */
@Tag("release-large")
class SharedPoolTest {

    private static final int MESSAGES = 300;

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @ParameterizedTest
    @ValueSource(strings = {"lazy", "eager", "plain"})
    void handlers_that_need_a_second_connection_do_not_block_the_pool(String kind) {
        var calls = new AtomicInteger();
        var second = new CompletableFuture<Runnable>();
        var subscription = Subscription.of("twice.queue").on(ShipSighted.class, (message, tx) -> {
            calls.incrementAndGet();
            var inAnother = second.get();
            berth(tx);
            inAnother.run();
        });
        var application = database.under(harbour.application(), 10)
                .withPropertyValues(
                        "spring.datasource.hikari.connection-timeout=30000",
                        "spring.datasource.connection-fetch=" + kind.replace("plain", "eager"))
                .withBean(Subscription.class, () -> subscription);
        (kind.equals("plain") ? application.withUserConfiguration(PlainTransactions.class) : application)
                .run(context -> {
                    var another = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
                    another.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
                    var jdbc = context.getBean(JdbcClient.class);
                    for (int i = 0; i < MESSAGES; i++) harbour.publish(ShipSighted.called("Argo"));
                    second.complete(() -> another.executeWithoutResult(
                            status -> jdbc.sql("select 1").query().singleValue()));

                    await().until(() -> database.berths().size() == MESSAGES);
                    assertThat(calls).hasValue(MESSAGES);
                });
    }

    @Test
    void the_sizes_of_other_pools_are_known() throws SQLException {
        var tomcat = new org.apache.tomcat.jdbc.pool.DataSource();
        tomcat.setMaxActive(7);
        try (var dbcp = new BasicDataSource()) {
            dbcp.setMaxTotal(7);

            for (var pool : List.<DataSource>of(tomcat, dbcp)) {
                var lazy = new LazyConnectionDataSourceProxy(pool);
                PoolOfHandlers.putBehind(lazy);
                assertThat(List.of(
                                Transactions.jdbc(pool),
                                new SpringTransactions(new JdbcTransactionManager(lazy), lazy)))
                        .allSatisfy(transactions -> {
                            assertThat(transactions.poolSize()).isEqualTo(7);
                            assertThat(transactions.dependOnThread()).isFalse();
                        });
            }
        }
    }

    @Test
    void work_goes_on_after_a_switchover_with_read_only_connections() {
        database.under(harbour.application(), 10).run(context -> {
            var tidings = context.getBean(Tidings.class);
            try (var connection = database.another().getConnection();
                    var admin = connection.createStatement()) {
                admin.execute("alter database tidings set default_transaction_read_only = on");
                var pool = context.getBean(DataSource.class)
                        .unwrap(HikariDataSource.class)
                        .getHikariPoolMXBean();
                var since = database.text("select now()::text");
                pool.softEvictConnections();
                await().until(() -> database.count(
                                "select count(*) from pg_stat_activity where datname = 'tidings' and backend_start < '"
                                        + since + "'")
                        == 1);
                await().until(() -> pool.getTotalConnections() == 10);
                admin.execute("alter database tidings reset default_transaction_read_only");
                connection.setAutoCommit(false);
                tidings.join(connection).publish(new LogWritten("after"));
                connection.commit();
            }

            assertThat(harbour.entriesAfterAll(database)).containsOnly("after");
        });
    }

    @Test
    void a_retry_takes_effect_in_order_on_a_pool_with_repeatable_read() {
        var calls = new AtomicInteger();
        var ship = UUID.randomUUID();
        var subscription = Subscription.of("strict.queue")
                .ordered()
                .retry(Backoff.fixed(Duration.ofMillis(20)).attempts(2))
                .on(ShipSighted.class, (message, tx) -> {
                    if (calls.incrementAndGet() == 1) throw new IllegalStateException("once");
                    berth(tx);
                    if (calls.get() == 2) {
                        harbour.publish(new ShipSighted(ship, "second"));
                        await().until(() -> harbour.broker().waiting("strict.queue") == 0);
                    }
                    tx.publish(
                            new LogWritten(message.data().name()),
                            PublishOptions.none().subject("Argo"));
                });
        database.under(harbour.application(), 6)
                .withPropertyValues("spring.datasource.hikari.transaction-isolation=TRANSACTION_REPEATABLE_READ")
                .withBean(Subscription.class, () -> subscription)
                .run(context -> {
                    harbour.publish(new ShipSighted(ship, "first"));

                    await().until(() -> database.berths().size() == 2 || database.deadLetters() > 0);
                    assertThat(harbour.entriesAfterAll(database)).containsExactly("first", "second");
                });
    }

    @Test
    void a_silent_session_is_ended_although_the_pool_sets_a_role() throws Exception {
        database.createRoles("worker");
        database.run("grant create on database tidings to worker");
        try (var pool = database.pool(2);
                var silent = database.another().getConnection()) {
            pool.setConnectionInitSql("set role worker");
            var store = PostgresStore.of(pool, "worked").migrate();
            silent.setAutoCommit(false);
            silent.setSavepoint();
            var proxy = new ProxyFactory(silent);
            proxy.addAdvice((MethodInterceptor) call -> {
                if (!call.getMethod().getName().endsWith("Statement")) return call.proceed();
                throw new SQLException("no answer", "08006", new SocketTimeoutException());
            });
            assertThatThrownBy(() -> store.parts().outbox().schedule().now((Connection) proxy.getProxy()))
                    .hasMessage("no answer");

            await().until(() -> store.parts().outboxView().waiting(1) == 0
                    && database.count("select count(*) from pg_stat_activity where state = 'idle in transaction'")
                            == 0);
            assertThat(JdbcClient.create(pool)
                            .sql("select current_user")
                            .query()
                            .singleValue())
                    .isEqualTo("worker");
        }
    }

    private static void berth(Transaction tx) throws SQLException {
        try (var statement = tx.connection().createStatement()) {
            statement.execute("insert into berth values ('Argo')");
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class PlainTransactions {
        @Bean
        Transactions transactions(DataSource pool) {
            return Transactions.jdbc(pool);
        }
    }
}
