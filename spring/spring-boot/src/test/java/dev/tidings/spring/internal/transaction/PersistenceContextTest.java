package dev.tidings.spring.internal.transaction;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamAppend;
import dev.tidings.eventstore.StreamId;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.LockModeType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Entities in batches, and callbacks of entities that publish. */
@Tag("faults")
class PersistenceContextTest {

    private static final int PAIRS = 100;

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private volatile @Nullable EntityManager shared;

    @BeforeEach
    void openAccount() {
        database.run(Ledger.TABLE + "; insert into ledger values ('a', 0)");
    }

    @Test
    void a_message_in_a_batch_sees_the_bulk_update_of_an_earlier_one() {
        handleInBatches(this::book);

        assertThat(balance()).isEqualTo(99 * PAIRS);
        assertThat(database.count("select count(distinct xmin::text) from tidings.inbox"))
                .isLessThan(2 * PAIRS);
    }

    @Test
    void a_callback_in_a_batch_still_changes_its_entity() {
        handleInBatches(any -> {
            var account = account();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    account.balance++;
                }
            });
        });

        assertThat(balance()).isEqualTo(2 * PAIRS);
    }

    @Test
    void an_event_of_a_projection_sees_the_bulk_update_of_an_earlier_one() {
        var projection = Projection.named("balance").on(ShipSighted.class, (event, tx) -> book(event.data()));
        run(application().withBean(Projection.class, () -> projection), context -> {
            var events = context.getBean(EventStore.class);
            var stream = StreamId.of("account", "a");
            long version = events.append(stream, ExpectedVersion.any(), bookings());

            await().until(() -> events.awaitApplied("balance", stream, version, Duration.ZERO));
            assertThat(balance()).isEqualTo(99 * PAIRS);
        });
    }

    @Test
    void the_event_of_a_callback_commits_with_its_change() {
        run(application(), context -> {
            var publisher = context.getBean(Publisher.class);
            inTransaction(
                    context,
                    () -> entities().persist(new Ledger("b", () -> publisher.publish(new LogWritten("persisted")))));
            inTransaction(context, () -> {
                account().afterWrite = () -> publisher.publish(new LogWritten("updated"));
                account().balance++;
            });
            inTransaction(context, () -> {
                account().afterWrite = () -> publisher.publish(new LogWritten("removed"));
                entities().remove(account());
            });

            assertThat(harbour.entriesAfterAll(database)).containsExactlyInAnyOrder("persisted", "updated", "removed");
        });
    }

    @Test
    void the_event_of_a_callback_gets_its_place_after_the_row_is_locked() {
        run(application(), context -> {
            var publisher = context.getBean(Publisher.class);
            var ordered = PublishOptions.none().subject("a");
            harbour.broker().stop();
            inTransaction(context, () -> {
                account().balance++;
                account().beforeUpdate = () -> {
                    publisher.publish(new LogWritten("commits last"), ordered);
                    CompletableFuture.runAsync(() -> inTransaction(
                                    context, () -> publisher.publish(new LogWritten("commits first"), ordered)))
                            .join();
                };
            });
            harbour.broker().start();

            assertThat(harbour.entriesAfterAll(database)).containsExactly("commits first", "commits last");
        });
    }

    @Test
    void the_event_of_a_callback_names_the_handled_message_as_its_cause() {
        var publisher = new CompletableFuture<Publisher>();
        var subscription = Subscription.of("new.queue")
                .on(
                        ShipSighted.class,
                        (message, tx) -> entities()
                                .persist(new Ledger("b", () -> publisher.join().publish(new LogWritten("persisted")))));
        run(application().withBean(Subscription.class, () -> subscription), context -> {
            publisher.complete(context.getBean(Publisher.class));
            var cause = harbour.publish(ShipSighted.called("Argo"));

            harbour.awaitEmpty("new.queue");
            assertThat(harbour.entriesAfterAll(database)).containsExactly("persisted");
            assertThat(harbour.logs().getFirst().causationId()).isEqualTo(cause.id());
        });
    }

    @Test
    void a_forced_version_counts_for_each_message_of_a_batch() {
        database.run("create table versioned_vessel as select '1' as id, 'Argo' as name, 0 as version");

        handleInBatches(any -> entities().find(VersionedVessel.class, "1", LockModeType.OPTIMISTIC_FORCE_INCREMENT));

        assertThat(database.count("select version from versioned_vessel")).isEqualTo(2 * PAIRS);
    }

    @Test
    void a_setting_does_not_reach_the_next_message_of_a_batch() {
        var fee =
                "update ledger set balance = balance - 1 where current_setting('app.fee', true) is distinct from 'none'";

        handleInBatches(booking -> entities()
                .createNativeQuery(booking.name().equals("fee") ? fee : "set local app.fee = 'none'")
                .executeUpdate());

        assertThat(balance()).isEqualTo(-PAIRS);
    }

    @Test
    void the_flush_at_an_inner_savepoint_does_not_lose_an_older_change() {
        Tidings.Work work = tx -> {
            account().balance++;
            var outer = tx.connection().setSavepoint();
            tx.publish(new LogWritten("dropped"));
            tx.connection().setSavepoint();
            tx.connection().rollback(outer);
        };

        run(
                application(),
                context -> assertThatThrownBy(
                                () -> context.getBean(Tidings.class).inTransaction(work))
                        .hasMessageContaining("Flush before the savepoint"));
    }

    @Test
    void a_callback_can_append_to_several_streams() {
        var append =
                new StreamAppend(StreamId.of("log", "b"), ExpectedVersion.any(), List.of(new LogWritten("opened")));

        run(
                application(),
                context -> context.getBean(Tidings.class).inTransaction(tx -> {
                    tx.publish(new LogWritten("first"));
                    entities()
                            .persist(new Ledger(
                                    "b", () -> context.getBean(EventStore.class).appendAll(tx, List.of(append))));
                    entities().flush();
                }));

        assertThat(database.count("select count(*) from tidings.event where stream_id = 'b'"))
                .isOne();
    }

    @Test
    void a_swallowed_failure_of_a_joined_part_has_the_exception_of_spring() {
        run(
                application(),
                context -> assertThatThrownBy(() -> inTransaction(context, () -> {
                            context.getBean(Publisher.class).publish(new LogWritten("never"));
                            new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                                    .executeWithoutResult(TransactionStatus::setRollbackOnly);
                        }))
                        .isInstanceOf(UnexpectedRollbackException.class));
    }

    private void handleInBatches(Consumer<ShipSighted> handler) {
        var allSent = new CountDownLatch(1);
        var subscription = Subscription.of("bookings.queue")
                .batched(20)
                .concurrency(1)
                .on(ShipSighted.class, (message, tx) -> {
                    allSent.await();
                    handler.accept(message.data());
                });
        run(application().withBean(Subscription.class, () -> subscription), context -> {
            database.run("delete from tidings.inbox");
            bookings().forEach(harbour::publish);
            allSent.countDown();
            harbour.awaitEmpty("bookings.queue");
        });
    }

    private static List<ShipSighted> bookings() {
        return IntStream.range(0, 2 * PAIRS)
                .mapToObj(i -> ShipSighted.called(i % 2 == 0 ? "deposit" : "fee"))
                .toList();
    }

    private void book(ShipSighted booking) {
        if (booking.name().equals("fee")) account().balance--;
        else entities().createQuery("update Ledger set balance = balance + 100").executeUpdate();
    }

    private static int balance() {
        return database.count("select balance from ledger");
    }

    private Ledger account() {
        return entities().find(Ledger.class, "a");
    }

    private EntityManager entities() {
        return requireNonNull(shared);
    }

    private ApplicationContextRunner application() {
        return Ledger.withJpa(database.under(harbour.applicationWithoutHealing(), 6));
    }

    private void run(ApplicationContextRunner application, Consumer<ApplicationContext> test) {
        application.run(context -> {
            shared = Ledger.entities(context.getBean(EntityManagerFactory.class));
            test.accept(context);
            harbour.entriesAfterAll(database); // leaves none for the next test
        });
    }

    private static void inTransaction(ApplicationContext context, Runnable work) {
        new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                .executeWithoutResult(status -> work.run());
    }
}
