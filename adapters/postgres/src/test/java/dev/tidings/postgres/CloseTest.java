package dev.tidings.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.postgres.fixtures.Gate;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.OutgoingMessage;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Stored messages when their instance closes. */
@Tag("faults")
class CloseTest {

    private static final String QUEUE = "moves.queue";

    @RegisterExtension
    final World world = new World();

    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void a_close_releases_claims_that_have_not_begun() throws Exception {
        var first = withWaitingClaim(new Gate(world.dataSource()));

        first.close();

        // Before the claim ends, because its end would count as an attempt.
        await().until(() -> unhandled("attempts = 1 and due_at <= now()") == 1);
        world.start(application -> application.subscribe(Subscription.of(QUEUE)
                .on(
                        Moved.class,
                        (message, tx) ->
                                world.effect(tx::connection, message.data().thing(), "second"))));
        await().until(() -> world.effects("chair") + world.effects("table") == 2);
    }

    /** Returns an instance that has claimed the retry of the chair, while the table has its only thread. */
    private Tidings withWaitingClaim(Gate gate) throws Exception {
        var first = world.start(application -> application
                .store(PostgresStore.of(gate.dataSource(), world.schema()))
                .drainTimeout(Duration.ofMillis(500))
                .subscribe(Subscription.of(QUEUE)
                        .concurrency(1)
                        .retry(Backoff.fixed(Duration.ofHours(1)))
                        .on(Moved.class, (message, tx) -> {
                            if (attempts.incrementAndGet() == 1) throw new IllegalStateException("no");
                            new CountDownLatch(1).await();
                        })));
        first.inTransaction(tx -> tx.publish(new Moved("chair", 1)));
        await().until(() -> unhandled("state = 'RETRY'") == 1);
        first.inTransaction(tx -> tx.publish(new Moved("table", 2)));
        await().until(() -> attempts.get() == 2);
        world.execute("update {schema}.unhandled set due_at = now()");
        await().until(() -> unhandled("attempts = 2 and ended = 1") == 1);
        return first;
    }

    @Test
    void claims_during_a_close_are_released_at_once() throws Exception {
        var gate = new Gate(world.dataSource());
        var busy = new CountDownLatch(1);
        var first = world.start(application -> application
                .store(PostgresStore.of(gate.dataSource(), world.schema()))
                .drainTimeout(Duration.ofMillis(500))
                .subscribe(Subscription.of(QUEUE)
                        .concurrency(1)
                        .retry(Backoff.fixed(Duration.ofHours(1)))
                        .on(Moved.class, (message, tx) -> {
                            if (message.data().thing().equals("chair") && attempts.incrementAndGet() == 1)
                                throw new IllegalStateException("no");
                            busy.countDown();
                            new CountDownLatch(1).await();
                        })));
        first.inTransaction(tx -> tx.publish(new Moved("chair", 1)));
        await().until(() -> unhandled("state = 'RETRY'") == 1);
        first.inTransaction(tx -> tx.publish(new Moved("table", 2)));
        busy.await();
        gate.close();
        await().until(() -> gate.holdsUp(QUEUE + "-returns"));
        world.execute("update {schema}.unhandled set due_at = now()");

        var closing = Thread.ofVirtual().start(first::close);
        var stranger = world.broker().connect();
        stranger.start();
        await().until(
                        () -> { // wait until the instance fetches no more
                            stranger.publish(
                                    new OutgoingMessage("", QUEUE, MessageProperties.none(), new byte[0]), null, true);
                            return world.broker().waiting(QUEUE) > 0;
                        });
        gate.open();
        closing.join();

        await().until(() -> unhandled("type = 'thing.moved' and attempts = 1 and due_at <= now()") == 1);
        assertThat(attempts).hasValue(1);
    }

    @Test
    void a_close_ends_in_time_without_the_database() throws Exception {
        var gate = new Gate(world.dataSource());
        var first = withWaitingClaim(gate);

        gate.close();
        try {
            var closing = Thread.ofVirtual().start(first::stopConsuming);
            await().until(() -> !closing.isAlive());
        } finally {
            gate.open();
        }

        await().until(() -> unhandled("attempts = 1 and due_at <= now()") == 1);
    }

    private long unhandled(String which) {
        return world.count("select count(*) from {schema}.unhandled where " + which);
    }
}
