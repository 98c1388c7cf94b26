package dev.tidings.postgres.internal.outbox;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Recurring;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The ticks of one recurring message run one at a time. */
@Tag("faults")
class OverlappingTicksTest {

    private static final String QUEUE = "billing.queue";
    private static final Recurring BILLING =
            Recurring.of("billing", "* * * * * *", UTC, BillingDue.class, tick -> new BillingDue());

    @RegisterExtension
    final World world = new World();

    private final AtomicInteger runs = new AtomicInteger();
    private final CountDownLatch mayCommit = new CountDownLatch(1);

    @EventType("billing.due")
    record BillingDue() {}

    enum Kind {
        PLAIN,
        BATCHED,
        AT_LEAST_ONCE;

        Subscription of(Subscription plain) {
            return switch (this) {
                case PLAIN -> plain;
                case BATCHED -> plain.batched(10);
                case AT_LEAST_ONCE -> plain.atLeastOnce();
            };
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_ticks_of_a_downtime_and_those_behind_a_slow_run_bill_each_order_once(Kind kind) throws Exception {
        world.execute("insert into {schema}.effect (id, instance) select 'order', n from generate_series(1, 10) n");
        for (int i = 0; i < 2; i++) subscribe(this::bill, kind::of);
        world.execute("insert into {schema}.recurrence values ('urn:tidings:test', 'billing',"
                + " date_trunc('second', now()) - interval '5 s', date_trunc('second', now()) - interval '4 s')");
        var publisher = world.start(builder -> builder.recurring(BILLING));
        await().until(() -> runs.get() >= 4 || waitingTicks() >= 3);

        publisher.close();
        mayCommit.countDown();

        awaitRest();
        assertThat(world.effects("invoice")).isEqualTo(10);
        assertThat(runs).hasValueGreaterThanOrEqualTo(4);
    }

    @Test
    void waiting_ticks_use_no_attempts_and_hold_up_no_other_message() throws Exception {
        subscribe(
                this::bill,
                plain -> plain.retry(Backoff.none())
                        .concurrency(2)
                        .on(Moved.class, (message, tx) -> world.effect(tx::connection, "moved", "any")));
        var publisher = world.start(builder -> builder.recurring(BILLING).types(Moved.class));
        await().until(() -> runs.get() >= 2 || waitingTicks() >= 2);

        publisher.inTransaction(tx -> tx.publish(new Moved("crate", 1)));

        await().until(() -> world.effects("moved") == 1);
        publisher.close();
        mayCommit.countDown();
        awaitRest();
    }

    @Test
    void a_tick_that_waits_for_its_retry_or_is_a_dead_letter_does_not_stop_the_job() {
        MessageHandler<BillingDue> handler = (message, tx) -> {
            int run = runs.incrementAndGet();
            if (run == 1) throw new IllegalArgumentException("never");
            if (run == 2) throw new IllegalStateException("not now");
            world.effect(tx::connection, "run", "any");
        };
        subscribe(
                handler,
                plain -> plain.retry(Backoff.fixed(Duration.ofHours(1))).deadLetterOn(IllegalArgumentException.class));

        world.start(builder -> builder.recurring(BILLING));

        await().until(() -> world.effects("run") > 0);
        assertThat(world.deadLetters()).isOne();
    }

    /** As if its instance had been frozen for longer than its lease. */
    @Test
    void a_run_that_has_lost_its_turn_does_not_commit() throws Exception {
        world.execute("insert into {schema}.effect (id, instance) values ('order', '1')");
        subscribe(this::bill, plain -> plain.concurrency(1));
        var publisher = world.start(builder -> builder.recurring(BILLING));
        await().until(() -> runs.get() == 1);
        subscribe((message, tx) -> billAll(tx), plain -> plain);

        await().until(() -> {
            world.execute("update {schema}.recurrence set last_tick = '2020-01-01Z' where next_tick > '9000-01-01Z'");
            return world.effects("invoice") == 1;
        });
        publisher.close();
        mayCommit.countDown();

        awaitRest();
        assertThat(world.effects("invoice")).isOne();
    }

    @Test
    void the_next_tick_waits_for_a_handler_that_ignores_its_timeout() {
        var mayEnd = new Semaphore(0);
        MessageHandler<BillingDue> handler = (message, tx) -> {
            if (runs.incrementAndGet() == 1) mayEnd.acquireUninterruptibly();
        };
        subscribe(handler, plain -> plain.timeout(Duration.ofMillis(500)).retry(Backoff.none()));
        world.start(builder -> builder.recurring(BILLING));

        await().until(() -> runs.get() > 1 || (world.deadLetters() == 1 && waitingTicks() > 4));
        assertThat(runs).hasValue(1);
        mayEnd.release();

        await().until(() -> runs.get() > 1);
    }

    @Test
    void a_tick_without_the_inbox_needs_no_rights_on_the_tables_of_tidings() {
        MessageHandler<BillingDue> handler = (message, tx) -> {
            try (var statement = tx.connection().createStatement()) {
                statement.execute("set local role pg_monitor");
            }
            runs.incrementAndGet();
        };
        subscribe(handler, plain -> plain.atLeastOnce().retry(Backoff.none()));
        world.start(builder -> builder.recurring(BILLING));

        await().until(() -> runs.get() > 1);

        assertThat(world.deadLetters()).isZero();
    }

    @Test
    void the_turn_of_an_instance_that_has_died_runs_out() throws Exception {
        world.execute(
                "insert into {schema}.recurrence values ('urn:tidings:turn:billing.queue', 'urn:tidings:test billing',"
                        + " now() + interval '50 s', '9001-01-01Z')");
        mayCommit.countDown();
        subscribe(this::bill, plain -> plain);
        world.start(builder -> builder.recurring(BILLING));
        await().until(() -> waitingTicks() > 0);
        assertThat(runs).hasValue(0);

        world.execute("update {schema}.recurrence set last_tick = now() where next_tick > '9000-01-01Z'");

        await().until(() -> runs.get() > 0);
    }

    @Test
    void ticks_run_together_if_that_is_allowed() {
        subscribe(this::bill, plain -> plain);

        world.start(builder -> builder.recurring(BILLING.allowOverlap()));

        await().until(() -> runs.get() >= 2);
        mayCommit.countDown();
    }

    private void subscribe(MessageHandler<BillingDue> handler, UnaryOperator<Subscription> settings) {
        world.start(builder ->
                builder.subscribe(settings.apply(Subscription.of(QUEUE).on(BillingDue.class, handler))));
    }

    private void bill(Message<BillingDue> tick, Transaction tx) throws Exception {
        billAll(tx);
        runs.incrementAndGet();
        mayCommit.await();
    }

    private void billAll(Transaction tx) throws SQLException {
        try (var statement = tx.connection().createStatement()) {
            statement.execute("set transaction isolation level read committed"); // only as the first statement
            statement.execute("""
                insert into {schema}.effect (id, instance)
                select 'invoice', instance from {schema}.effect where id = 'order'
                except select id, instance from {schema}.effect where id = 'invoice'""".replace("{schema}", world.schema()));
        }
    }

    private long waitingTicks() {
        return world.count("select count(*) from {schema}.unhandled");
    }

    private void awaitRest() {
        await().until(() -> world.outboxDepth() == 0
                && world.broker().waiting(QUEUE) + world.broker().unsettled(QUEUE) == 0
                && waitingTicks() == 0);
    }
}
