package dev.tidings.postgres.internal.inbox;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Recurring;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Orders.Charge;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.Saga;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Work that catches the interrupt of a shutdown and returns has not succeeded. */
class InterruptedWorkTest {

    private static final String QUEUE = "moves.queue";
    private static final Moved MOVED = new Moved("crate", 1);

    @RegisterExtension
    final World world = new World();

    private final CompletableFuture<Thread> waiting = new CompletableFuture<>();

    enum Kind {
        HANDLER,
        WITH_TIMEOUT,
        AT_LEAST_ONCE,
        LIST,
        PARTICIPANT,
        SAGA_STEP,
        PROJECTION
    }

    record Trip(String thing) {}

    @ParameterizedTest
    @EnumSource
    void half_of_the_work_does_not_commit_and_the_next_instance_does_all(Kind kind) throws Exception {
        var first = world.start(builder -> with(kind, builder.drainTimeout(Duration.ZERO)));
        first.inTransaction(tx -> {
            switch (kind) {
                case PARTICIPANT -> tx.publish(new Charge("o1", 1));
                case PROJECTION ->
                    first.events().append(tx, StreamId.of("thing", "crate"), ExpectedVersion.any(), List.of(MOVED));
                default -> tx.publish(MOVED);
            }
        });
        var thread = waiting.get();

        first.stopConsuming();
        thread.join();
        first.close();

        assertThat(world.effects("first half")).isZero();
        world.start(builder -> with(kind, builder));
        await().until(() -> world.effects("second half") == 1);
        assertThat(world.effects("first half")).isOne();
    }

    @Test
    void without_a_store_the_message_stays_in_its_queue() throws Exception {
        try (var tidings = Tidings.builder()
                .source("urn:tidings:test")
                .broker(world.broker().connect())
                .format(CloudEventsJson.format())
                .drainTimeout(Duration.ZERO)
                .subscribe(Subscription.of(QUEUE).on(Moved.class, (message, tx) -> isInterrupted()))
                .build()) {
            tidings.start();
            tidings.publisher().publish(MOVED);
            var thread = waiting.get();

            tidings.stopConsuming();
            thread.join();
        }

        await().until(() -> world.broker().waiting(QUEUE) == 1);
    }

    @Test
    void the_data_of_an_interrupted_tick_is_not_published() throws Exception {
        var recurring = Recurring.of(
                "count", "* * * * * *", UTC, Moved.class, tick -> new Moved("crate", isInterrupted() ? 0 : 1));
        var tidings = world.start(builder -> builder.drainTimeout(Duration.ZERO).recurring(recurring));
        var thread = waiting.get();
        var before = world.time("select last_tick from {schema}.recurrence");

        tidings.stopConsuming();
        thread.join();

        assertThat(world.time("select last_tick from {schema}.recurrence")).isEqualTo(before);
    }

    private Tidings.Builder with(Kind kind, Tidings.Builder builder) {
        var plain = Subscription.of(QUEUE).on(Moved.class, (message, tx) -> work(tx));
        return switch (kind) {
            case HANDLER -> builder.subscribe(plain);
            case WITH_TIMEOUT -> builder.subscribe(plain.timeout(Duration.ofHours(1)));
            case AT_LEAST_ONCE -> builder.subscribe(plain.atLeastOnce());
            case LIST -> builder.subscribe(Subscription.of(QUEUE).onBatch(Moved.class, (messages, tx) -> work(tx)));
            case PARTICIPANT ->
                builder.subscribe(Subscription.of(QUEUE).answer(Charge.class, (message, tx) -> {
                    work(tx);
                    return new Charge.Charged("c1");
                }));
            case SAGA_STEP ->
                builder.saga(Saga.named("trip", 1, Trip.class)
                        .startedBy(Moved.class, Moved::thing, moved -> new Trip(moved.thing()))
                        .local("note", (trip, tx) -> {
                            work(tx);
                            return trip;
                        }));
            case PROJECTION ->
                builder.project(Projection.named("places")
                        .lease(Duration.ofSeconds(2))
                        .on(Moved.class, (event, tx) -> work(tx)));
        };
    }

    private void work(Transaction tx) throws SQLException {
        world.effect(tx::connection, "first half", "any");
        if (!isInterrupted()) world.effect(tx::connection, "second half", "any");
    }

    /** The first call waits for its interrupt, and swallows it. */
    private boolean isInterrupted() {
        try {
            if (waiting.complete(Thread.currentThread())) new CountDownLatch(1).await();
            return false;
        } catch (InterruptedException e) {
            return true;
        }
    }
}
