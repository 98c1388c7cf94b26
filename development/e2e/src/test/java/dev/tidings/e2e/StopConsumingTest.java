package dev.tidings.e2e;

import static java.lang.Thread.State.TERMINATED;
import static java.lang.Thread.State.TIMED_WAITING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.NotPublishedException;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An application can stop consuming and still publish. */
class StopConsumingTest {

    private static final String QUEUE = "rung.queue";

    private final InMemoryBroker broker = InMemoryBroker.create();
    private final CountDownLatch handling = new CountDownLatch(1);
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private final AtomicBoolean handled = new AtomicBoolean();
    private final Tidings tidings = Tidings.builder()
            .source("urn:test:bells")
            .broker(broker.connect())
            .format(CloudEventsJson.format())
            .drainTimeout(Duration.ofMinutes(2))
            .subscribe(Subscription.of(QUEUE).on(BellRung.class, (message, tx) -> {
                handling.countDown();
                mayEnd.await();
                handled.set(true);
            }))
            .build();

    @AfterEach
    void close() {
        mayEnd.countDown();
        tidings.close();
    }

    @Test
    void publishing_continues_after_consuming_has_stopped() throws InterruptedException {
        tidings.start();
        tidings.publisher().publish(new BellRung(1));
        await().until(() -> handling.getCount() == 0);

        var stopping = Thread.ofPlatform().start(tidings::stopConsuming);
        await().until(stopping::getState, state -> state == TIMED_WAITING || state == TERMINATED);
        assertThat(stopping.isAlive()).as("it waits for the handler").isTrue();
        mayEnd.countDown();
        stopping.join();
        assertThat(handled).isTrue();

        tidings.publisher().publish(new BellRung(2));
        assertThat(broker.waiting(QUEUE)).isEqualTo(1);
        tidings.stopConsuming();

        tidings.close();
        assertThatThrownBy(() -> tidings.publisher().publish(new BellRung(3)))
                .isInstanceOf(NotPublishedException.class);
    }

    @Test
    void a_stop_before_the_start_prevents_consuming() {
        tidings.stopConsuming();
        tidings.start();

        tidings.publisher().publish(new BellRung(1));
        assertThat(broker.waiting(QUEUE)).isEqualTo(1);
    }

    @Test
    void a_batch_refuses_one_id_for_all_messages() {
        tidings.stopConsuming();
        tidings.start();
        var options = PublishOptions.none().subject("belfry");

        var published = tidings.publisher().publishAll(List.of(new BellRung(1), new BellRung(2)), options);
        assertThat(published).extracting(message -> message.subject()).containsExactly("belfry", "belfry");
        assertThatThrownBy(() -> tidings.publisher().publishAll(List.of(new BellRung(1)), options.id("one")))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @EventType("bell.rung")
    record BellRung(int times) {}
}
