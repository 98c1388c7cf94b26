package dev.tidings.postgres.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.Saga;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A handler sees nothing that an earlier one has left on its thread. */
class ThreadLeftoversTest {

    private static final String QUEUE = "moves.queue";
    private static final String CLEAN = "null, not interrupted";
    private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();
    private static final List<Moved> MOVES =
            IntStream.range(0, 6).mapToObj(i -> new Moved("crate" + i % 3, i)).toList();

    @RegisterExtension
    final World world = new World();

    private final List<String> found = new CopyOnWriteArrayList<>();

    record Trip(String thing) {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_thread_local_reaches_neither_the_next_message_nor_the_next_attempt(boolean isOrdered) {
        var allHaveCome = new CountDownLatch(1);
        var subscription = Subscription.of(QUEUE)
                .retry(Backoff.fixed(Duration.ofHours(1)).immediately(1))
                .on(Moved.class, (message, tx) -> {
                    allHaveCome.await();
                    if (leavesTenant() == 1) throw new IllegalStateException("try again");
                });
        publishAll(world.start(
                builder -> builder.subscribe(isOrdered ? subscription.ordered() : subscription.concurrency(1))));
        await().until(() -> world.outboxDepth() == 0);

        allHaveCome.countDown();

        await().until(() -> found.size() > MOVES.size());
        assertThat(found).containsOnly(CLEAN);
    }

    @Test
    void a_thread_local_does_not_reach_the_next_saga_that_is_cancelled() throws Exception {
        var saga = Saga.named("trip", 1, Trip.class)
                .startedBy(Moved.class, Moved::number, moved -> new Trip(moved.thing()))
                .local("note", (trip, tx) -> trip, (trip, tx) -> {
                    leavesTenant();
                    return trip;
                })
                .sleep("rest", Duration.ofHours(1));
        publishAll(world.start(builder -> builder.saga(saga)));
        await().until(() -> world.count("select count(*) from {schema}.saga") == MOVES.size());

        world.execute("update {schema}.saga set due_at = now(), request = 'CANCEL', request_reason = 'a test'");

        await().until(() -> found.size() == MOVES.size());
        assertThat(found).containsOnly(CLEAN);
    }

    @Test
    void an_interrupt_does_not_reach_the_next_event_of_a_batch() {
        var tidings = world.start(builder ->
                builder.project(Projection.named("places").on(Moved.class, (event, tx) -> {
                    found.add(look());
                    Thread.currentThread().interrupt();
                })));

        tidings.inTransaction(
                tx -> tidings.events().append(tx, StreamId.of("thing", "crate"), ExpectedVersion.any(), MOVES));

        await().until(() -> found.size() >= MOVES.size());
        assertThat(found).containsOnly(CLEAN);
    }

    /** Returns the number of this call. */
    private synchronized int leavesTenant() {
        found.add(look());
        TENANT.set("north");
        return found.size();
    }

    private static String look() {
        return TENANT.get() + (Thread.currentThread().isInterrupted() ? ", interrupted" : ", not interrupted");
    }

    private static void publishAll(Tidings tidings) {
        tidings.inTransaction(tx -> tx.publishAll(MOVES));
    }
}
