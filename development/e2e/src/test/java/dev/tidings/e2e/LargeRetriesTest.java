package dev.tidings.e2e;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Large messages that wait for a retry stay in the store until an instance has room for them. */
class LargeRetriesTest {

    private static final int MESSAGES = 14;

    @RegisterExtension
    final Applications applications = new Applications();

    @EventType("film.shot")
    record Shot(int number, String frames) {}

    @Test
    void an_instance_stops_claiming_retries_when_it_holds_8_mib() {
        Set<Integer> failed = ConcurrentHashMap.newKeySet();
        var mayEnd = new CountDownLatch(1);
        var handled = new AtomicInteger();
        var films = Subscription.of("films.queue")
                .concurrency(16)
                .retry(Backoff.exponential(Duration.ofHours(1)))
                .on(Shot.class, (message, tx) -> {
                    if (failed.add(message.data().number())) throw new IllegalStateException("not yet");
                    mayEnd.await();
                    handled.incrementAndGet();
                });
        var tidings = applications.start(
                application -> application.store(InMemoryStore.create()).subscribe(films));
        for (int number = 0; number < MESSAGES; number++) {
            var shot = new Shot(number, "x".repeat(1_000_000));
            tidings.inTransaction(tx -> tx.publish(shot));
        }
        var retries = tidings.retries();
        await().until(() -> retries.status(ALL).waiting() == MESSAGES);

        retries.retryNow(ALL);

        try {
            await().during(Duration.ofMillis(300))
                    .until(() -> retries.status(ALL).underWay() == 10); // five claims of two
        } finally {
            mayEnd.countDown();
        }
        await().until(() -> handled.get() == MESSAGES);
    }
}
