package dev.tidings.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Adapters of an application, which do what those of Tidings never do. */
class OwnAdaptersTest {

    private static final String QUEUE = "things.queue";
    private static final int MESSAGES = 10;

    @EventType("thing.moved")
    record Moved(int number) {}

    private final InMemoryBroker broker = InMemoryBroker.create();
    private final InMemoryStore store = InMemoryStore.create();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger rolledBack = new AtomicInteger();

    @Test
    void only_the_run_that_commits_counts_if_transactions_repeat_a_batch() {
        var allWait = new CountDownLatch(1);
        var subscription = Subscription.of(QUEUE)
                .concurrency(1)
                .batched(MESSAGES)
                .on(Moved.class, (message, tx) -> {
                    allWait.await();
                    calls.incrementAndGet();
                });
        try (var tidings = service(store, subscription)
                .transactions(new RepeatingBatches())
                .build()) {
            tidings.start();
            for (int i = 0; i < MESSAGES; i++) tidings.publisher().publish(new Moved(i));
            await().until(() -> broker.unsettled(QUEUE) == MESSAGES);

            allWait.countDown();

            await().until(() -> broker.unsettled(QUEUE) == 0);
            assertThat(rolledBack).hasPositiveValue();
            assertThat(calls).hasValue(MESSAGES + rolledBack.get());
        }
    }

    private Tidings.Builder service(Store own, Subscription subscription) {
        return Tidings.builder()
                .source("urn:test")
                .broker(broker.connect())
                .store(own)
                .format(new ReferenceFormat())
                .subscribe(subscription);
    }

    /** Runs work with several handlers again, as after a failure to serialize. */
    private final class RepeatingBatches implements Transactions {

        @Override
        public <R extends @Nullable Object> R call(Work<R> work) throws Exception {
            int before = calls.get();
            try {
                return store.parts().transactions().call(transaction -> {
                    var result = work.run(transaction);
                    if (calls.get() - before > 1) throw new SQLException("could not serialize", "40001");
                    return result;
                });
            } catch (SQLException e) {
                rolledBack.addAndGet(calls.get() - before);
                return store.parts().transactions().call(work);
            }
        }
    }
}
