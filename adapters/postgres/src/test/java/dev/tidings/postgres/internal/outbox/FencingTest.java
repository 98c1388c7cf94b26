package dev.tidings.postgres.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Subscription;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Gate;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.TroubledBroker;
import dev.tidings.postgres.fixtures.World;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A relay that has lost its lanes no longer changes anything. */
class FencingTest {

    @RegisterExtension
    final World world = new World();

    @BeforeEach
    void useRelays() throws SQLException {
        world.refuseReservations();
    }

    @Test
    void h11_h12_a_relay_without_its_lease_changes_nothing() throws Exception {
        var gate = new Gate(world.dataSource());
        var sleeper = new TroubledBroker(world.broker().connect());
        var inPublish = new CountDownLatch(1);
        var wake = new CountDownLatch(1);
        var asleep = new AtomicInteger();
        // The process sleeps in the middle of a batch, after the first message.
        sleeper.refuses(body -> {
            if (asleep.getAndIncrement() != 1) return false;
            gate.close();
            inPublish.countDown();
            awaitQuietly(wake);
            return false;
        });
        var paused = world.start(
                sleeper,
                application -> application
                        .store(PostgresStore.of(gate.dataSource(), world.schema()))
                        .transactions(world.store().transactions())
                        .types(Moved.class));
        await().until(() -> owners() == 1);
        paused.inTransaction(tx -> tx.publishAll(List.of(new Moved("a", 1), new Moved("b", 1), new Moved("c", 1))));
        inPublish.await();

        var waker = new TroubledBroker(world.broker().connect());
        waker.refuses(body -> body.contains("\"a\"")); // held in the outbox by its new owner
        world.start(
                waker,
                application -> application.subscribe(Subscription.of("moves.queue")
                        .on(
                                Moved.class,
                                (message, tx) -> world.effect(
                                        tx::connection, message.data().thing(), "any"))));
        await().until(() -> world.effects("b") == 1 && world.effects("c") == 1);
        await().until(() -> world.outboxDepth() == 1);
        wake.countDown();
        gate.open();

        await().until(() ->
                world.count("select count(*) from {schema}.outbox_relay where expires_at > now()") == 2); // it is awake
        assertThat(world.count("select count(*) from {schema}.outbox where reason = 'no room'"))
                .isEqualTo(1);
        assertThat(sleeper.published()).hasSizeLessThanOrEqualTo(2);
        waker.refuses(body -> false);
        world.execute("update {schema}.outbox set held_until = now()");
        await().until(() -> world.outboxDepth() == 0);
        await().until(() -> world.broker().waiting("moves.queue") == 0);
        for (var thing : List.of("a", "b", "c"))
            assertThat(world.effects(thing)).as(thing).isLessThanOrEqualTo(1);
    }

    private long owners() {
        return world.count(
                "select count(distinct owner) from {schema}.outbox_lane where expires_at > clock_timestamp()");
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
