package dev.tidings.postgres.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Subscription;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Far more handlers than connections. */
class SmallPoolTest {

    private static final int HANDLERS = 300;

    @RegisterExtension
    final World world = new World();

    @Test
    void the_relay_finds_only_a_few_handlers_before_it_in_the_pool() {
        var pool = world.pool(small -> small.setMaximumPoolSize(4));
        var allBegun = new CountDownLatch(HANDLERS);
        var mostWaiting = new AtomicInteger();
        var tidings = world.start(application -> application
                .store(PostgresStore.of(pool, world.schema()))
                .subscribe(Subscription.of("moves.queue").concurrency(HANDLERS).on(Moved.class, (message, tx) -> {
                    allBegun.countDown();
                    allBegun.await();
                    world.effect(tx::connection, "moved", "any");
                    mostWaiting.accumulateAndGet(pool.getHikariPoolMXBean().getThreadsAwaitingConnection(), Math::max);
                })));

        tidings.publisher()
                .publishAll(IntStream.range(0, HANDLERS)
                        .mapToObj(number -> new Moved("thing" + number, number))
                        .toList());

        await().until(() -> world.effects("moved") == HANDLERS);
        assertThat(mostWaiting).hasValueLessThan(HANDLERS / 10);
    }
}
