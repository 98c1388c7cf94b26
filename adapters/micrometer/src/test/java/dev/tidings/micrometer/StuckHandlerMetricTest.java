package dev.tidings.micrometer;

import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The gauge of handlers that do not return. */
@Tag("faults")
class StuckHandlerMetricTest {

    private static final String QUEUE = "tower.queue";

    @EventType("bell.rung")
    record BellRung(String bell) {}

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void a_handler_that_ignores_its_timeout_shows_in_the_gauge_of_its_queue() {
        var release = new Semaphore(0);
        try (var tidings = Tidings.builder()
                .source("urn:test:tower")
                .broker(InMemoryBroker.create().connect())
                .store(InMemoryStore.create())
                .format(CloudEventsJson.format())
                .listener(TidingsMetrics.of(registry))
                .subscribe(Subscription.of(QUEUE)
                        .timeout(Duration.ofSeconds(1))
                        .retry(Backoff.fixed(Duration.ofMillis(1)).attempts(3))
                        .on(BellRung.class, (message, tx) -> release.acquireUninterruptibly()))
                .build()) {
            tidings.start();

            tidings.publisher().publish(new BellRung("north"));

            await().until(() -> {
                var gauge = registry.find("tidings.handlers.stuck")
                        .tag(MetricNames.DESTINATION, QUEUE)
                        .gauge();
                return gauge != null && gauge.value() > 0;
            });
        } finally {
            release.release(1_000);
        }
    }
}
