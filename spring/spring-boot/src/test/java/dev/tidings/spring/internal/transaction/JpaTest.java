package dev.tidings.spring.internal.transaction;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.spi.Transactions;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Hibernate delays its changes until the commit; messages must still follow commit order. */
@Tag("faults")
class JpaTest {

    private static final int POOL = 5;

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private final CountDownLatch flushing = new CountDownLatch(1);
    private final CountDownLatch otherCommitted = new CountDownLatch(1);

    @BeforeEach
    void makeVessels() {
        database.run("drop table if exists vessel, versioned_vessel");
        database.run("create table vessel (id text primary key, name varchar(20) not null)");
        database.run("create table versioned_vessel (id text primary key, name text, version int not null)");
        database.run("insert into vessel values ('1', 'Argo')");
        database.run("insert into versioned_vessel values ('1', 'Argo', 0)");
    }

    @AfterEach
    void removeHook() {
        Vessel.beforeUpdate = vessel -> {};
    }

    @Test
    void transactions_on_one_entity_publish_in_commit_order() {
        application().run(context -> {
            var shipyard = context.getBean(Shipyard.class);
            overtaken(context, () -> shipyard.rename("first to begin"), () -> shipyard.rename("second"));
        });
    }

    @Test
    void transactions_of_tidings_publish_in_commit_order() {
        application().run(context -> {
            var shipyard = context.getBean(Shipyard.class);
            var tidings = context.getBean(Tidings.class);
            overtaken(
                    context,
                    () -> tidings.inTransaction(tx -> shipyard.renameIn(tx, "first to begin")),
                    () -> tidings.inTransaction(tx -> shipyard.renameIn(tx, "second")));
        });
    }

    @Test
    void handlers_on_one_entity_publish_in_commit_order() {
        application().withBean(Renaming.class).run(context -> {
            var shipyard = context.getBean(Shipyard.class);
            overtaken(
                    context,
                    () -> harbour.publish(ShipSighted.called("first to begin")),
                    () -> shipyard.rename("second"));
        });
    }

    @Test
    void a_publish_before_the_commit_follows_the_flush() {
        application().run(context -> {
            var shipyard = context.getBean(Shipyard.class);
            overtaken(context, () -> shipyard.renameWhileCommitting("first to begin"), () -> shipyard.rename("second"));
        });
    }

    /**
     * The first transaction waits in its flush, before it locks the row, until the second has committed. The broker is
     * down meanwhile, so the row numbers alone decide the order of the messages.
     */
    private void overtaken(ApplicationContext context, Runnable first, Runnable second) throws Exception {
        assertThat(context.getBean(PlatformTransactionManager.class)).isInstanceOf(JpaTransactionManager.class);
        Vessel.beforeUpdate = vessel -> {
            if (!vessel.name().equals("first to begin")) return;
            flushing.countDown();
            awaitUninterruptibly(otherCommitted);
        };
        var slow = runAsync(first);
        await().until(() -> flushing.getCount() == 0);
        harbour.broker().stop();
        second.run();
        otherCommitted.countDown();
        slow.get();
        await().until(() -> database.text("select name from vessel").equals("first to begin"));
        harbour.broker().start();

        await().until(() -> harbour.logs().size() == 2);
        assertThat(harbour.entries()).containsExactly("renamed second", "renamed first to begin");
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void a_failed_flush_publishes_nothing_and_frees_its_connection() {
        application().run(context -> {
            var shipyard = context.getBean(Shipyard.class);
            var tidings = context.getBean(Tidings.class);
            var tooLong = "a name of more than twenty letters";
            for (int i = 0; i <= POOL; i++) {
                assertThatThrownBy(() -> shipyard.rename(tooLong)).isInstanceOf(DataIntegrityViolationException.class);
                assertThatThrownBy(() -> tidings.inTransaction(tx -> shipyard.renameIn(tx, tooLong)))
                        .isInstanceOf(DataIntegrityViolationException.class);
            }
            shipyard.rename("Fram");

            await().until(() -> !harbour.logs().isEmpty());
            await().until(() -> database.count("select count(*) from tidings.outbox") == 0);
            assertThat(harbour.entries()).containsExactly("renamed Fram");
            assertThat(database.text("select name from vessel")).isEqualTo("Fram");
            await().until(() -> idleInTransaction() == 0);
        });
    }

    @Test
    void an_optimistic_lock_failure_publishes_nothing() {
        application().run(context -> {
            var shipyard = context.getBean(Shipyard.class);
            assertThatThrownBy(() -> shipyard.renameVersioned(
                            "Fram", () -> database.run("update versioned_vessel set version = version + 1")))
                    .isInstanceOf(OptimisticLockingFailureException.class);
            shipyard.renameVersioned("Zarya", () -> {});

            await().until(() -> !harbour.logs().isEmpty());
            await().until(() -> database.count("select count(*) from tidings.outbox") == 0);
            assertThat(harbour.entries()).containsExactly("renamed Zarya");
        });
    }

    @Test
    void a_handlers_jpa_changes_commit_with_its_messages() {
        application().withBean(Renaming.class).run(context -> {
            var sighted = harbour.publishTwice(ShipSighted.called("Fram"));

            await().until(() -> !harbour.logs().isEmpty());
            assertThat(database.text("select name from vessel")).isEqualTo("Fram");
            assertThat(harbour.entries()).containsExactly("renamed Fram");
            assertThat(harbour.logs().getFirst().causationId()).isEqualTo(sighted.id());
        });
    }

    @Test
    void without_a_store_a_failed_flush_publishes_nothing() {
        application().withPropertyValues("tidings.store.enabled=false").run(context -> {
            var shipyard = context.getBean(Shipyard.class);
            assertThatThrownBy(() -> shipyard.rename("a name of more than twenty letters"))
                    .isInstanceOf(DataIntegrityViolationException.class);
            shipyard.rename("Fram");

            await().until(() -> harbour.entries().contains("renamed Fram"));
            assertThat(harbour.entries()).containsExactly("renamed Fram");
        });
    }

    @Test
    void a_change_in_a_callback_is_flushed_before_messages() {
        application().run(context -> {
            var shipyard = context.getBean(Shipyard.class);
            var tidings = context.getBean(Tidings.class);

            overtaken(
                    context,
                    () -> tidings.inTransaction(tx -> shipyard.publishAndRenameLater(tx, "first to begin")),
                    () -> shipyard.rename("second"));
        });
    }

    @Test
    void an_action_before_the_commit_sees_flushed_changes() {
        application()
                .run(context -> context.getBean(Transactions.class).call(begun -> {
                    context.getBean(Vessels.class).findById("1").orElseThrow().rename("Fram");
                    var name = context.getBean(JdbcClient.class)
                            .sql("select name from vessel")
                            .query(String.class);

                    var seen = new ArrayList<String>();
                    begun.beforeCommit(() -> seen.add(name.single()));

                    return assertThat(seen).containsExactly("Fram");
                }));
    }

    /** With these settings, Hibernate takes the connection at the first statement, and not through Tidings. */
    @Test
    void handlers_that_have_a_connection_do_not_wait_behind_those_that_need_one() {
        int handlers = 30;
        var calls = new AtomicInteger();
        var begun = new CountDownLatch(handlers);
        var holding = new CountDownLatch(POOL - 1); // one connection listens
        var othersWait = new CountDownLatch(1);
        var vessels = new AtomicReference<Vessels>();
        var subscription = Subscription.of("many.queue").on(ShipSighted.class, (message, tx) -> {
            boolean reads = calls.incrementAndGet() < POOL;
            begun.countDown();
            begun.await();
            if (reads) {
                requireNonNull(vessels.get()).count();
                holding.countDown();
            }
            (reads ? othersWait : holding).await();
        });
        application()
                .withPropertyValues(
                        "spring.datasource.connection-fetch=eager",
                        "spring.datasource.hikari.auto-commit=false",
                        "spring.datasource.hikari.connection-timeout=600000",
                        "spring.jpa.properties.hibernate.connection.provider_disables_autocommit=true")
                .withBean(Subscription.class, () -> subscription)
                .run(context -> {
                    vessels.set(context.getBean(Vessels.class));
                    var pool = context.getBean(HikariDataSource.class).getHikariPoolMXBean();
                    for (int i = 0; i < handlers; i++) harbour.publish(ShipSighted.called("ship" + i));
                    await().until(() -> holding.getCount() == 0 && pool.getThreadsAwaitingConnection() >= 16);
                    othersWait.countDown();

                    var broker = harbour.broker();
                    await().until(() -> broker.waiting("many.queue") + broker.unsettled("many.queue") == 0);
                    assertThat(calls).hasValue(handlers);
                });
    }

    private int idleInTransaction() {
        return database.count("select count(*) from pg_stat_activity where state like 'idle in transaction%'");
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), POOL)
                .withConfiguration(AutoConfigurations.of(
                        HibernateJpaAutoConfiguration.class, DataJpaRepositoriesAutoConfiguration.class))
                .withPropertyValues("spring.jpa.hibernate.ddl-auto=none", "spring.jpa.open-in-view=false")
                .withUserConfiguration(Entities.class)
                .withBean(Shipyard.class);
    }

    @Configuration(proxyBeanMethods = false)
    @AutoConfigurationPackage(basePackageClasses = JpaTest.class)
    @EnableJpaRepositories(considerNestedRepositories = true)
    static class Entities {}

    interface Vessels extends JpaRepository<Vessel, String> {}

    interface VersionedVessels extends JpaRepository<VersionedVessel, String> {}

    static class Shipyard {
        private final Vessels vessels;
        private final VersionedVessels versioned;
        private final Publisher publisher;

        Shipyard(Vessels vessels, VersionedVessels versioned, Publisher publisher) {
            this.vessels = vessels;
            this.versioned = versioned;
            this.publisher = publisher;
        }

        @Transactional
        public void rename(String name) {
            vessels.findById("1").orElseThrow().rename(name);
            publisher.publish(renamed(name), ofArgo());
        }

        void renameIn(Transaction tx, String name) {
            vessels.findById("1").orElseThrow().rename(name);
            tx.publish(renamed(name), ofArgo());
        }

        @Transactional
        public void renameWhileCommitting(String name) {
            var vessel = vessels.findById("1").orElseThrow();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    vessel.rename(name);
                    publisher.publish(renamed(name), ofArgo());
                }
            });
        }

        void publishAndRenameLater(Transaction tx, String name) {
            tx.publish(renamed(name), ofArgo());
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    vessels.findById("1").orElseThrow().rename(name);
                }
            });
        }

        @Transactional
        public void renameVersioned(String name, Runnable meanwhile) {
            versioned.findById("1").orElseThrow().rename(name);
            publisher.publish(renamed(name), ofArgo());
            meanwhile.run();
        }

        private static LogWritten renamed(String name) {
            return new LogWritten("renamed " + name);
        }

        private static PublishOptions ofArgo() {
            return PublishOptions.none().subject("Argo");
        }
    }

    static class Renaming {
        private final Shipyard shipyard;

        Renaming(Shipyard shipyard) {
            this.shipyard = shipyard;
        }

        @Subscribe(queue = "renaming.queue")
        void on(ShipSighted sighted, Transaction tx) {
            shipyard.renameIn(tx, sighted.name());
        }
    }
}
