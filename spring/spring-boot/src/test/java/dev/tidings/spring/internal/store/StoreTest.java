package dev.tidings.spring.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Message;
import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.internal.transaction.HoldInTransactions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Publishing and handling with outbox and inbox in Spring transactions. */
class StoreTest {

    /** One connection listens for other instances, one is for the relay, the rest for the application. */
    private static final int POOL = 4;

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void events_leave_when_the_broker_is_back() {
        application().withBean(Service.class).run(context -> {
            var service = context.getBean(Service.class);
            harbour.broker().stop();
            service.berth("Argo");
            assertThat(database.berths()).containsExactly("Argo");
            assertThat(harbour.entries()).isEmpty();

            harbour.broker().start();
            await().until(() -> harbour.entries().equals(List.of("berthed Argo")));
        });
    }

    @Test
    void a_retention_deletes_old_answers() {
        application()
                .run(
                        context -> database.run(
                                "insert into tidings.saga_participation (saga, step) values ('01800000-0000-7000-8000-000000000001', 'old')"));

        application()
                .withPropertyValues("tidings.store.retention=90d")
                .run(context -> await().until(() ->
                        database.count("select count(*) from tidings.saga_participation where step = 'old'") == 0));
    }

    @Test
    void an_event_rolls_back_with_its_change() {
        application().withBean(Service.class).run(context -> {
            var service = context.getBean(Service.class);
            assertThatThrownBy(() -> service.sink("Vasa")).isInstanceOf(IllegalStateException.class);
            service.berth("Argo");

            await().until(() -> harbour.entries().contains("berthed Argo"));
            await().until(StoreTest::nothingWaits);
            assertThat(harbour.entries()).containsExactly("berthed Argo");
            assertThat(database.berths()).containsExactly("Argo");
        });
    }

    @Test
    void the_bean_schedules_and_cancels_in_springs_transaction() {
        application().withBean(Reminders.class).run(context -> {
            var reminders = context.getBean(Reminders.class);

            var kept = reminders.schedule("kept");
            var dropped = reminders.schedule("dropped");
            assertThatThrownBy(() -> reminders.scheduleAndFail("never")).hasMessage("as this test wants it");
            assertThat(database.count("select count(*) from tidings.scheduled")).isEqualTo(2);

            assertThat(reminders.cancel(dropped)).isTrue();
            assertThat(reminders.cancel(dropped)).isFalse();
            assertThat(database.count("select count(*) from tidings.scheduled")).isEqualTo(1);
            assertThat(reminders.cancel(kept)).isTrue();
            assertThatThrownBy(() -> context.getBean(Transaction.class).cancel(kept))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("@Transactional");
        });
    }

    /**
     * Another instance owns the lanes, so the commit must notify it. A message found by polling sends no signal. Under
     * REPEATABLE READ, the committer leaves a message with a subject to the relay.
     */
    @Test
    void a_commit_wakes_the_relay_at_once() {
        application().withBean(Service.class).run(context -> {
            var transaction = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            transaction.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
            var publisher = context.getBean(Publisher.class);
            await().until(StoreTest::allLanesAreOwned);
            database.run("update tidings.outbox_lane set owner = 'another', epoch = epoch + 1,"
                    + " expires_at = now() + interval '1 hour'");
            database.run("insert into tidings.outbox_relay values ('another', 'infinity', true)");
            try (var connection = database.another().getConnection();
                    var statement = connection.createStatement()) {
                statement.execute("listen tidings_outbox");
                var listening = connection.unwrap(PGConnection.class);

                await().until(() -> {
                    transaction.executeWithoutResult(
                            status -> publisher.publish(new ShipSighted(UUID.randomUUID(), "Argo")));
                    return listening.getNotifications(100).length > 0;
                });
            } finally {
                database.run("truncate tidings.outbox");
                database.run("delete from tidings.outbox_relay where owner = 'another'");
                database.run("update tidings.outbox_lane set expires_at = now()");
            }
        });
    }

    @Test
    void publishing_without_a_transaction_names_both_remedies() {
        application().withBean(Service.class).run(context -> {
            var publisher = context.getBean(Publisher.class);
            var service = context.getBean(Service.class);
            assertRefused(() -> publisher.publish(new LogWritten("alone")));
            assertRefused(() -> publisher.publishAll(List.of(new LogWritten("alone"))));
            assertRefused(() -> service.onlyRead());
            assertRefused(() -> service.publishAfterCommit());

            context.getBean(Tidings.class).publisher().publish(new LogWritten("straight"));
            await().until(() -> harbour.entries().equals(List.of("straight")));
            await().until(StoreTest::nothingWaits);
        });
    }

    @Test
    void publishing_in_another_data_sources_transaction_fails() {
        application().run(context -> {
            var publisher = context.getBean(Publisher.class);
            var manager = new JdbcTransactionManager(database.another());
            context.getBean(HoldInTransactions.class).postProcessBeforeInitialization(manager, "other");
            assertThatThrownBy(() -> new TransactionTemplate(manager)
                            .executeWithoutResult(status -> publisher.publish(new LogWritten("elsewhere"))))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("belongs to another DataSource");
            assertThat(nothingWaits()).isTrue();
        });
    }

    @Test
    void a_message_published_before_the_commit_leaves_too() {
        application().withBean(Service.class).run(context -> {
            context.getBean(Service.class).publishBeforeCommit(() -> {});
            await().until(() -> harbour.entries().equals(List.of("late")));

            var service = context.getBean(Service.class);
            service.publishBeforeCommit(() -> service.berth("Argo"));
            await().until(() -> harbour.logs().size() == 3);
            assertThat(harbour.entries()).containsExactlyInAnyOrder("late", "berthed Argo", "late");
        });
    }

    @Test
    void a_message_that_arrives_twice_takes_effect_once() {
        application().withBean(Berthing.class).run(context -> {
            var sighted = harbour.publishTwice(ShipSighted.called("Argo"));
            harbour.publish(ShipSighted.called("Fram"));

            await().until(() -> database.berths().equals(List.of("Argo", "Fram")));
            await().until(() -> harbour.broker().waiting("berth.queue") == 0);
            await().until(() -> harbour.entries().contains("berthed Fram"));
            await().until(StoreTest::nothingWaits);
            assertThat(harbour.entries()).containsExactlyInAnyOrder("berthed Argo", "berthed Fram");
            assertThat(harbour.logs()).anyMatch(log -> sighted.id().equals(log.causationId()));
            assertThat(harbour.broker().waiting("berth.queue.dlq")).isZero();
        });
    }

    @Test
    void an_at_least_once_queue_uses_no_inbox() {
        application()
                .withBean(Berthing.class)
                .withPropertyValues("tidings.subscriptions.\"berth.queue\".at-least-once=true")
                .run(context -> {
                    harbour.publishTwice(ShipSighted.called("Argo"));

                    await().until(() -> database.berths().equals(List.of("Argo", "Argo")));
                });
    }

    @Test
    void a_batched_queue_handles_waiting_messages_together() {
        application()
                .withBean(TransactionIds.class)
                .withPropertyValues(
                        "tidings.subscriptions.\"ids.queue\".batched=10",
                        "tidings.subscriptions.\"ids.queue\".concurrency=1")
                .run(context -> {
                    for (int i = 0; i < 5; i++) harbour.publish(ShipSighted.called("Argo " + i));
                    await().until(() -> harbour.broker().waiting("ids.queue") == 0);
                    context.getBean(TransactionIds.class).others.countDown();

                    await().until(() -> harbour.logs().size() == 5);
                    // The first message blocked the queue, so the others formed one batch.
                    assertThat(harbour.entries().stream().distinct()).hasSizeLessThanOrEqualTo(2);
                });
    }

    @Test
    void an_inner_transaction_of_a_handler_publishes_independently() {
        var once = "tidings.subscriptions.nesting.queue.retry.attempts=1";
        application()
                .withPropertyValues(once)
                .withBean(Service.class)
                .withBean(Nesting.class)
                .run(context -> {
                    var sighted = harbour.publish(ShipSighted.called("Argo"));

                    await().until(() -> database.deadLetters() == 1);
                    await().until(() -> harbour.logs().size() == 1);
                    assertThat(database.berths()).containsExactly("Argo");
                    assertThat(harbour.entries()).containsExactly("berthed Argo");
                    assertThat(harbour.logs().getFirst().causationId()).isEqualTo(sighted.id());
                });
    }

    @Test
    void waiting_handlers_hold_no_connection() {
        application().withBean(Waiting.class).run(context -> {
            for (int i = 0; i < Waiting.TOGETHER; i++) harbour.publish(ShipSighted.called("Argo " + i));

            await().until(() -> harbour.logs().size() == Waiting.TOGETHER);
        });
    }

    @Test
    @Tag("faults")
    void messages_wait_while_the_database_is_down() {
        application().withBean(Berthing.class).run(context -> {
            harbour.publish(ShipSighted.called("Argo"));
            await().until(() -> harbour.entries().equals(List.of("berthed Argo")));
            await().until(StoreTest::nothingWaits); // otherwise it would arrive again after the outage

            database.stop();
            harbour.publishTwice(ShipSighted.called("Fram"));
            await().until(() -> harbour.broker().waiting("berth.queue") == 0); // both are being handled
            database.start();

            await().until(() -> database.berths().equals(List.of("Argo", "Fram")));
            await().until(() -> harbour.entries().equals(List.of("berthed Argo", "berthed Fram")));
            await().until(StoreTest::nothingWaits);
            assertThat(harbour.broker().waiting("berth.queue.dlq")).isZero();
        });
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), POOL);
    }

    private static void assertRefused(Runnable publish) {
        assertThatThrownBy(publish::run)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("LogWritten", "@Transactional", "Tidings.immediatePublisher()");
    }

    private static boolean nothingWaits() {
        return database.count("select count(*) from tidings.outbox") == 0;
    }

    private static boolean allLanesAreOwned() {
        return database.count("select count(*) from tidings.outbox_lane where expires_at > now()") == 64;
    }

    static class Service {
        private final JdbcClient jdbc;
        private final Publisher publisher;

        Service(JdbcClient jdbc, Publisher publisher) {
            this.jdbc = jdbc;
            this.publisher = publisher;
        }

        @Transactional
        public void berth(String ship) {
            jdbc.sql("insert into berth values (?)").param(ship).update();
            publisher.publish(new LogWritten("berthed " + ship));
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void berthByItself(String ship) {
            berth(ship);
        }

        @Transactional
        public void sink(String ship) {
            berth(ship);
            throw new IllegalStateException("it sank on its first voyage");
        }

        @Transactional(readOnly = true)
        public void onlyRead() {
            publisher.publish(new LogWritten("read"));
        }

        @Transactional
        public void publishBeforeCommit(Runnable before) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    publisher.publish(new LogWritten("late"));
                }
            });
            before.run();
        }

        @Transactional
        public void publishAfterCommit() {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    publisher.publish(new LogWritten("too late"));
                }
            });
        }
    }

    static class Reminders {
        private final JdbcClient jdbc;
        private final Transaction transaction;

        Reminders(JdbcClient jdbc, Transaction transaction) {
            this.jdbc = jdbc;
            this.transaction = transaction;
        }

        @Transactional
        public String schedule(String entry) throws SQLException {
            var ours = jdbc.sql("select pg_backend_pid()").query(Integer.class).single();
            assertThat(transaction.connection().unwrap(PGConnection.class).getBackendPID())
                    .isEqualTo(ours);
            return transaction
                    .schedule(Duration.ofHours(1), new LogWritten(entry))
                    .message()
                    .id();
        }

        @Transactional
        public void scheduleAndFail(String entry) throws SQLException {
            schedule(entry);
            throw new IllegalStateException("as this test wants it");
        }

        @Transactional
        public boolean cancel(String id) {
            return transaction.cancel(id);
        }
    }

    static class Berthing {
        private final JdbcClient jdbc;
        private final Publisher publisher;

        Berthing(JdbcClient jdbc, Publisher publisher) {
            this.jdbc = jdbc;
            this.publisher = publisher;
        }

        @Subscribe(queue = "berth.queue")
        void on(ShipSighted sighted) {
            publisher.publish(new LogWritten("berthed " + sighted.name()));
            jdbc.sql("insert into berth values (?)").param(sighted.name()).update();
        }
    }

    static class TransactionIds {
        private final JdbcClient jdbc;
        private final CountDownLatch others = new CountDownLatch(1);

        TransactionIds(JdbcClient jdbc) {
            this.jdbc = jdbc;
        }

        @Subscribe(queue = "ids.queue")
        void on(ShipSighted sighted, Transaction tx) throws InterruptedException {
            if (sighted.name().equals("Argo 0")) others.await();
            tx.publish(new LogWritten(jdbc.sql("select pg_current_xact_id()::text")
                    .query(String.class)
                    .single()));
        }
    }

    static class Nesting {
        private final Service service;

        Nesting(Service service) {
            this.service = service;
        }

        @Subscribe(queue = "nesting.queue")
        void on(Message<ShipSighted> sighted, Transaction tx) {
            tx.publish(new LogWritten("never"));
            service.berthByItself(sighted.data().name());
            throw new IllegalStateException("the handler's own transaction rolls back");
        }
    }

    static class Waiting {
        static final int TOGETHER = 2 * POOL;

        private final CountDownLatch all = new CountDownLatch(TOGETHER);

        @Subscribe(queue = "waiting.queue")
        void on(ShipSighted sighted, Transaction tx) throws InterruptedException {
            all.countDown();
            all.await();
            tx.publish(new LogWritten("passed " + sighted.name()));
        }
    }
}
