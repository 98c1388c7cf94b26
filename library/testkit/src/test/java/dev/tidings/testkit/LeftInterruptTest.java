package dev.tidings.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LeftInterruptTest {

    @EventType("thing.moved")
    record Moved(@Subject String thing) {}

    @Test
    void an_interrupt_that_a_handler_left_fails_no_attempt() {
        var attempts = new AtomicInteger();
        var effects = new AtomicInteger();
        try (var tidings = Tidings.builder()
                .source("urn:test")
                .broker(InMemoryBroker.create().connect())
                .store(InMemoryStore.create())
                .format(new ReferenceFormat())
                .subscribe(Subscription.of("things.queue")
                        .retry(Backoff.fixed(Duration.ofMinutes(5)).immediately(1))
                        .on(Moved.class, (message, tx) -> {
                            if (attempts.incrementAndGet() == 1) {
                                Thread.currentThread().interrupt();
                                throw new IllegalStateException("interrupted, and did not say so");
                            }
                            effects.incrementAndGet();
                        }))
                .build()) {
            tidings.start();
            tidings.publisher().publish(new Moved("ball"));

            await().until(() -> effects.get() == 1 || tidings.deadLetters().count(UnhandledFilter.ALL) == 1);

            assertThat(attempts).hasValue(2);
            assertThat(effects).hasValue(1);
        }
    }
}
