package dev.tidings.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.UnconfirmedException;
import dev.tidings.deadletter.DeadLetterGroup;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.postgres.fixtures.Idle;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Mover;
import dev.tidings.postgres.fixtures.World;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.jdbc.PgConnection;

/** Follows the words of {@code docs/guide/delivery-guarantees.md}. */
class GuaranteesTest {

    private static final String QUEUE = "moves.queue";

    @EventType(value = "thing.audited", subscribers = EventType.Subscribers.REQUIRED)
    record Audited(String thing) {}

    @RegisterExtension
    final World world = new World();

    private final List<Long> heard = new CopyOnWriteArrayList<>();

    @Test
    void events_of_transactions_that_lock_one_row_leave_in_the_order_of_their_commits() throws Exception {
        world.execute("create table {schema}.chair as select 0::bigint as moves");
        var first = listening();
        var second = world.start(application -> application.types(Moved.class));
        Callable<Boolean> moveThrice = () -> {
            first.inTransaction(this::lockAndPublish);
            second.inTransaction(this::lockAndPublish);
            try (var connection = world.dataSource().getConnection()) {
                connection.setAutoCommit(false);
                lockAndPublish(second.join(connection));
                connection.commit();
            }
            return true;
        };

        try (var threads = Executors.newFixedThreadPool(6)) {
            for (var each : threads.invokeAll(Collections.nCopies(30, moveThrice)))
                assertThat(each.get()).isTrue();
        }

        Idle.await(world, QUEUE);
        assertThat(heard).isEqualTo(Mover.numbers(1, 90));
    }

    @Test
    void an_event_that_requires_a_subscriber_waits_until_a_queue_is_bound() {
        var publisher = world.start(application -> application.types(Audited.class));
        publisher.inTransaction(tx -> tx.publish(new Audited("chair")));
        await().until(() -> world.count("select count(*) from {schema}.outbox where reason is not null") == 1);

        world.start(application -> application.subscribe(Subscription.of(QUEUE)
                .on(Audited.class, (message, tx) -> world.effect(tx::connection, "chair", "any"))));

        Idle.await(world, QUEUE);
        assertThat(world.effects("chair")).isOne();
    }

    @Test
    void a_joined_transaction_publishes_only_if_it_commits_at_every_isolation_level() throws SQLException {
        var tidings = listening();

        for (int level : List.of(
                Connection.TRANSACTION_READ_UNCOMMITTED,
                Connection.TRANSACTION_READ_COMMITTED,
                Connection.TRANSACTION_REPEATABLE_READ,
                Connection.TRANSACTION_SERIALIZABLE)) {
            try (var connection = world.dataSource().getConnection()) {
                connection.setTransactionIsolation(level);
                connection.setAutoCommit(false);
                tidings.join(connection).publish(new Moved("chair", -level));
                connection.rollback();
                world.effect(() -> connection, "change", "any"); // takes the snapshot
                tidings.inTransaction(tx -> tx.publish(new Moved("table", 0)));
                Idle.await(world, QUEUE); // the relay has changed the outbox since
                tidings.join(connection).publish(new Moved("chair", level));
                connection.commit();
            }
        }

        Idle.await(world, QUEUE);
        assertThat(heard).containsExactlyInAnyOrder(0L, 1L, 0L, 2L, 0L, 4L, 0L, 8L);
    }

    @Test
    void by_default_a_copy_is_skipped_for_seven_days_and_an_older_message_is_parked() {
        var tidings = listening();
        await().until(() ->
                world.count("select count(*) from {schema}.inbox_horizon where isfinite(forgotten_before)") == 1);
        var almostAWeek = Instant.now().minus(Duration.ofDays(7).minusHours(1));
        var young = PublishOptions.none().id("young").time(almostAWeek);
        var old = PublishOptions.none().id("old").time(almostAWeek.minus(Duration.ofDays(2)));

        tidings.publisher().publish(new Moved("chair", 1), young);
        tidings.publisher().publish(new Moved("chair", 1), young);
        tidings.publisher().publish(new Moved("chair", 2), old);

        Idle.await(world, QUEUE);
        assertThat(heard).containsExactly(1L);
        assertThat(tidings.deadLetters().groups(UnhandledFilter.ALL))
                .extracting(DeadLetterGroup::reason)
                .containsExactly("too-old-to-deduplicate");
    }

    /** A deferred trigger holds up the commit, as a slow disk or a synchronous standby does. */
    @Test
    void an_unconfirmed_commit_may_end_after_a_read_and_only_a_unique_key_stops_its_repetition() throws Exception {
        world.execute("""
            create unique index on {schema}.effect (id);
            create table {schema}.obstacle ();
            create function {schema}.hold_up() returns trigger language plpgsql
                as 'begin lock {schema}.obstacle; return null; end';
            create constraint trigger hold_up after insert on {schema}.effect initially deferred
                for each row execute function {schema}.hold_up()""");
        var tidings = listening();
        CompletableFuture<Void> repetition;
        try (var obstacle = world.dataSource().getConnection();
                var statement = obstacle.createStatement()) {
            obstacle.setAutoCommit(false);
            statement.execute("lock " + world.schema() + ".obstacle");
            var connection = new CompletableFuture<Connection>();
            var first = inBackground(() -> tidings.inTransaction(tx -> {
                connection.complete(tx.connection().unwrap(PgConnection.class));
                placeOrder(tx);
            }));
            awaitLockWaits(1);
            connection.get().abort(Runnable::run); // as a socket timeout does
            assertThatThrownBy(first::join).hasCauseInstanceOf(UnconfirmedException.class);

            assertThat(world.effects("order-1")).isZero();
            repetition = inBackground(() -> tidings.inTransaction(this::placeOrder));
            awaitLockWaits(2);
            obstacle.rollback();
        }

        assertThatThrownBy(repetition::join).rootCause().hasMessageContaining("duplicate key");
        Idle.await(world, QUEUE);
        assertThat(world.effects("order-1")).isOne();
        assertThat(heard).containsExactly(1L);
    }

    private static CompletableFuture<Void> inBackground(Runnable work) {
        return CompletableFuture.runAsync(work, Thread::startVirtualThread);
    }

    private void awaitLockWaits(int sessions) {
        await().until(() -> world.count("""
            select count(*) from pg_locks
             where not granted and pid in (select pid from pg_locks where relation = '{schema}.effect'::regclass)
            """) == sessions);
    }

    private void placeOrder(Transaction tx) throws SQLException {
        world.effect(tx::connection, "order-1", "any");
        tx.publish(new Moved("chair", 1));
    }

    private void lockAndPublish(Transaction tx) throws SQLException {
        try (var statement = tx.connection().createStatement();
                var row = statement.executeQuery(
                        "update " + world.schema() + ".chair set moves = moves + 1 returning moves")) {
            row.next();
            tx.publish(new Moved("chair", row.getLong(1)));
        }
    }

    private Tidings listening() {
        return world.start(application -> application.subscribe(Subscription.of(QUEUE)
                .concurrency(1)
                .on(Moved.class, (message, tx) -> heard.add(message.data().number()))));
    }
}
