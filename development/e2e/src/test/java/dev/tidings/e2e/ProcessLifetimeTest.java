package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A JVM ends with its last thread that is not a daemon, for example when the {@code main} of a subscriber returns. */
class ProcessLifetimeTest {

    private final List<Thread> before = List.copyOf(Thread.getAllStackTraces().keySet());

    private final Tidings.Builder application = Tidings.builder()
            .source("urn:tidings:test")
            .broker(InMemoryBroker.create().connect())
            .format(CloudEventsJson.format())
            .types(UserCreated.class);

    @Test
    void a_subscriber_keeps_its_process_alive_until_it_stops_consuming() {
        var subscription = Subscription.of("users.queue").on(UserCreated.class, (message, tx) -> {});
        try (var tidings = application.subscribe(subscription).build()) {
            tidings.start();
            assertThat(keepsProcessAlive()).isTrue();

            tidings.stopConsuming();
            await().until(() -> !keepsProcessAlive());
        }
    }

    @Test
    void a_program_that_only_publishes_may_end() {
        try (var tidings = application.build()) {
            tidings.start();

            assertThat(keepsProcessAlive()).isFalse();
        }
    }

    private boolean keepsProcessAlive() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread ->
                        !thread.isDaemon() && thread.getName().startsWith("tidings") && !before.contains(thread));
    }
}
