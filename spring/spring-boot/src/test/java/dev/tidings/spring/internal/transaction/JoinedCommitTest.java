package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.springframework.transaction.support.TransactionSynchronization.STATUS_ROLLED_BACK;
import static org.springframework.transaction.support.TransactionSynchronization.STATUS_UNKNOWN;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.MessageHandler;
import dev.tidings.Ordering;
import dev.tidings.Publisher;
import dev.tidings.StoreException;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.internal.publish.Copy;
import dev.tidings.internal.transaction.ForwardingConnection;
import dev.tidings.spi.Broker;
import dev.tidings.spi.DatabaseOutage.Query;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.testkit.ForwardingBroker;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tidings' last writes travel with Spring's commit, and the instance sends only what it has committed. */
class JoinedCommitTest {

    private static final String QUEUE = "joined.queue";
    private static final String PROBE = "probe";

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private final AtomicBoolean sawFirstCopy = new AtomicBoolean();
    private final AtomicInteger beforeCommits = new AtomicInteger();
    private final List<Integer> outcomes = new CopyOnWriteArrayList<>();

    @AfterEach
    void dropTrigger() {
        database.run("drop function if exists refuse cascade");
    }

    @Test
    void the_committer_sends_with_jpa() {
        var jpa = application()
                .withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
                .withPropertyValues("spring.jpa.hibernate.ddl-auto=none");

        assertCommits(List.of("Argo"), jpa, context -> {
            assertThat(context.getBeansOfType(JpaTransactionManager.class)).hasSize(1);
            transact(context, status -> berth(context, "Argo"));
        });
    }

    @Test
    void the_committer_sends_nothing_of_a_savepoint_that_was_rolled_back() {
        assertCommits(
                List.of("Argo"),
                application(),
                context -> transact(context, status -> {
                    berth(context, "Argo");
                    var savepoint = status.createSavepoint();
                    berth(context, "Bounty");
                    status.rollbackToSavepoint(savepoint);
                }));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_failed_commit_sends_nothing_and_has_the_exception_of_spring(boolean translates) {
        Function<DataSource, PlatformTransactionManager> manager =
                translates ? JdbcTransactionManager::new : DataSourceTransactionManager::new;
        var application = application()
                .withInitializer(context -> ((GenericApplicationContext) context)
                        .registerBean(
                                PlatformTransactionManager.class,
                                () -> manager.apply(context.getBean(DataSource.class))));

        assertCommits(List.of(), application, context -> {
            refuseInserts("berth deferrable initially deferred");
            var ofSpringAlone = failureWithoutTidings(manager);

            assertThatThrownBy(() -> berthWithCallback(context)).hasSameClassAs(ofSpringAlone);
            int outcome = translates ? STATUS_ROLLED_BACK : STATUS_UNKNOWN;
            assertThat(outcomes).containsExactly(outcome, outcome);
        });
    }

    private RuntimeException failureWithoutTidings(Function<DataSource, PlatformTransactionManager> manager) {
        var plain = database.another();
        return assertThrows(
                RuntimeException.class,
                () -> new TransactionTemplate(manager.apply(plain)).executeWithoutResult(status -> {
                    addCallback();
                    JdbcClient.create(plain)
                            .sql("insert into berth values ('Argo')")
                            .update();
                }));
    }

    @Test
    void a_failed_held_write_commits_nothing_and_has_the_exception_of_tidings() {
        assertCommits(List.of(), application(), context -> {
            refuseInserts("tidings.outbox");
            assertThatThrownBy(() -> berthWithCallback(context))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("cannot be stored in the outbox");
            assertThat(outcomes).containsExactly(STATUS_ROLLED_BACK);
            dropTrigger();
        });
    }

    @Test
    void writes_wait_for_the_commit_unless_a_listener_acts_before_it() {
        application().run(context -> {
            var manager = context.getBean(JdbcTransactionManager.class);
            refuseInserts("tidings.outbox");

            manager.addListener(new TransactionExecutionListener() {
                @Override
                public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {}
            });
            assertThat(callersOfRefusedWrite(context)).contains("doCommit");

            manager.addListener(new TransactionExecutionListener() {
                @Override
                public void beforeCommit(TransactionExecution transaction) {}
            });
            assertThat(callersOfRefusedWrite(context)).doesNotContain("doCommit");
        });
    }

    @Test
    void writes_do_not_wait_for_the_commit_of_a_subclass_of_the_manager() {
        application().withBean(OwnManager.class).run(context -> {
            refuseInserts("tidings.outbox");

            assertThat(callersOfRefusedWrite(context)).doesNotContain("doCommit");
        });
    }

    static class OwnManager extends JdbcTransactionManager {
        private static final long serialVersionUID = 1;

        OwnManager(DataSource dataSource) {
            super(dataSource);
        }
    }

    private static Stream<String> callersOfRefusedWrite(ApplicationContext context) {
        var failure = assertThrows(StoreException.class, () -> transact(context, status -> berth(context, "Argo")));
        return Stream.of(failure.getStackTrace()).map(StackTraceElement::getMethodName);
    }

    @Test
    void an_outage_before_the_commit_of_tidings_is_not_unconfirmed() {
        assertCommits(
                List.of(),
                application(),
                context -> assertThatThrownBy(
                                () -> context.getBean(Tidings.class).inTransaction(tx -> {
                                    berth(context, "Argo");
                                    endSessionOf(tx.connection());
                                }))
                        .isExactlyInstanceOf(UnavailableException.class));
    }

    @Test
    void a_wrapper_that_turns_the_commit_into_a_rollback_sends_nothing() {
        var dryThread = new AtomicReference<@Nullable Thread>();

        assertCommits(List.of(), application().withBean(DataSource.class, () -> rollingBackOn(dryThread)), context -> {
            dryThread.set(Thread.currentThread());
            transact(context, status -> berth(context, "Argo"));
            dryThread.set(null);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_duplicate_on_another_instance_has_no_effect_and_reaches_no_callback(boolean hasCallback) {
        var both = new CyclicBarrier(2);
        var instance = handling((message, tx) -> {
            both.await();
            if (hasCallback) addCallback();
        });

        instance.run(other -> assertCommits(List.of("Argo"), instance, context -> {
            harbour.publishTwice(ShipSighted.called("Argo"));
            harbour.awaitEmpty(QUEUE);
            assertThat(beforeCommits).hasValue(hasCallback ? 1 : 0);
        }));
    }

    @Test
    void an_outage_before_the_commit_of_a_handler_costs_no_attempt() {
        var isFirst = new AtomicBoolean(true);
        var instance = handling((message, tx) -> {
            if (isFirst.getAndSet(false)) endSessionOf(tx.connection());
        });

        assertCommits(List.of("Argo"), instance, context -> {
            harbour.publish(ShipSighted.called("Argo"));
            await().until(() -> database.berths().size() + database.deadLetters() > 0);
        });
    }

    private void assertCommits(
            List<String> ships, ApplicationContextRunner application, Consumer<ApplicationContext> work) {
        application.run(context -> {
            awaitFirstCopy(context);
            work.accept(context);
            awaitFirstCopy(context); // a wrong message would have left before it

            assertThat(harbour.entriesAfterAll(database).stream().distinct())
                    .filteredOn(entry -> !entry.equals(PROBE))
                    .isEqualTo(ships);
            assertThat(database.berths()).isEqualTo(ships);
            assertThat(database.deadLetters()).isZero();
        });
    }

    /** At the start and on a slow machine, messages take the relay's way. */
    private void awaitFirstCopy(ApplicationContext context) {
        sawFirstCopy.set(false);
        await().until(() -> {
            transact(context, status -> context.getBean(Publisher.class).publish(new LogWritten(PROBE)));
            harbour.entriesAfterAll(database);
            return sawFirstCopy.get();
        });
    }

    private static void transact(ApplicationContext context, Consumer<TransactionStatus> work) {
        context.getBean(TransactionTemplate.class).executeWithoutResult(work);
    }

    private static void berth(ApplicationContext context, String ship) {
        context.getBean(Publisher.class).publish(new LogWritten(ship));
        context.getBean(JdbcClient.class)
                .sql("insert into berth values (?)")
                .param(ship)
                .update();
    }

    private void berthWithCallback(ApplicationContext context) {
        transact(context, status -> {
            addCallback();
            berth(context, "Argo");
        });
    }

    private void addCallback() {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                beforeCommits.incrementAndGet();
            }

            @Override
            public void afterCompletion(int status) {
                outcomes.add(status);
            }
        });
    }

    private static void refuseInserts(String where) {
        database.run("create function refuse() returns trigger language plpgsql as 'begin raise check_violation; end'");
        database.run("create constraint trigger refuse after insert on " + where
                + " for each row execute function refuse()");
    }

    private static void endSessionOf(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select pg_backend_pid()")) {
            row.next();
            database.text("select pg_terminate_backend(" + row.getInt(1) + ", 60000)");
        }
    }

    private ApplicationContextRunner handling(MessageHandler<ShipSighted> atEnd) {
        var subscription = Subscription.of(QUEUE).on(ShipSighted.class, (message, tx) -> {
            try (var statement = tx.connection().createStatement()) {
                statement.execute("insert into berth values ('Argo')");
            }
            tx.publish(new LogWritten("Argo"));
            atEnd.on(message, tx);
        });
        return application()
                .withBean(
                        Subscription.class,
                        () -> subscription.retry(Backoff.none()).ordered(Ordering.NONE));
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 4)
                .withAllowBeanDefinitionOverriding(true)
                .withBean(
                        "broker",
                        Broker.class,
                        () -> new ForwardingBroker(harbour.broker().connect()) {
                            @Override
                            public CompletionStage<PublishOutcome> publish(
                                    OutgoingMessage message, @Nullable String key, boolean mustRoute) {
                                if (Copy.FIRST.marks(message.properties())) sawFirstCopy.set(true);
                                return super.publish(message, key, mustRoute);
                            }
                        });
    }

    private static DataSource rollingBackOn(AtomicReference<@Nullable Thread> thread) {
        return new HikariDataSource(database.pool(4)) {
            @Override
            public Connection getConnection() throws SQLException {
                var pooled = super.getConnection();
                return new ForwardingConnection() {
                    @Override
                    protected Connection target() {
                        return pooled;
                    }

                    @Override
                    protected <S extends Statement> S statement(Class<S> type, @Nullable String sql, Query<S> create)
                            throws SQLException {
                        return create.run();
                    }

                    @Override
                    public void commit() throws SQLException {
                        if (Thread.currentThread().equals(thread.get())) pooled.rollback();
                        else pooled.commit();
                    }
                };
            }
        };
    }
}
