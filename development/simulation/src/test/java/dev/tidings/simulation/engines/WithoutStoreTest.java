package dev.tidings.simulation.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.MessageHandler;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A service without a store. The broker keeps its dead letters. */
class WithoutStoreTest {

    private static final BellPressed BELL = new BellPressed("north", 1);

    private final InMemoryBroker broker = InMemoryBroker.create();
    private final AtomicInteger calls = new AtomicInteger();
    private final Tidings.Builder builder = Tidings.builder()
            .source("urn:simulation:keeps-nothing")
            .broker(broker.connect())
            .format(new ReferenceFormat())
            .types(BellPressed.class);
    private Tidings tidings = builder.build();

    @AfterEach
    void close() {
        tidings.close();
    }

    @Test
    void a_message_is_handled_and_gone() {
        start(retry -> retry, (message, tx) -> {});

        tidings.publisher().publish(BELL);

        await().until(() -> calls.get() == 1);
        awaitSettled();
        assertThat(broker.waiting(Stage.QUEUE + ".dlq")).isZero();
    }

    @Test
    void a_failed_message_ends_in_the_dead_letter_queue() {
        start(retry -> retry.immediately(2), (message, tx) -> {
            throw new IllegalStateException("the bell is broken");
        });

        tidings.publisher().publish(BELL);

        await().until(() -> broker.waiting(Stage.QUEUE + ".dlq") == 1);
        awaitSettled();
        assertThat(calls).hasValue(3);
    }

    @Test
    void a_lost_message_is_retried_only_after_redelivery() {
        start(retry -> retry.immediately(5), (message, tx) -> {
            if (calls.get() > 1) return;
            broker.dropConnections();
            throw new IllegalStateException("the bell is broken");
        });

        tidings.publisher().publish(BELL);

        await().until(() -> calls.get() >= 2);
        awaitSettled();
        assertThat(calls).hasValue(2);
    }

    @Test
    void an_unreadable_message_goes_to_the_dead_letter_queue() {
        start(retry -> retry, (message, tx) -> {});
        var stranger = broker.connect();
        stranger.start();

        stranger.publish(
                new OutgoingMessage("", Stage.QUEUE, MessageProperties.none(), "nothing".getBytes(UTF_8)), null, true);

        await().until(() -> broker.waiting(Stage.QUEUE + ".dlq") == 1);
        awaitSettled();
        assertThat(calls).hasValue(0);
    }

    @Test
    void a_redelivered_message_is_handled_again() {
        var dropped = new CountDownLatch(1);
        start(retry -> retry, (message, tx) -> dropped.await());
        tidings.publisher().publish(BELL);
        await().until(() -> calls.get() == 1);

        broker.dropConnections();
        dropped.countDown();

        await().until(() -> calls.get() == 2);
        awaitSettled();
    }

    @Test
    @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // no interrupt ends a wait for a lock
    void a_stop_before_the_start_prevents_consuming() throws InterruptedException {
        tidings = builder.subscribe(
                        Subscription.of(Stage.QUEUE).on(BellPressed.class, (message, tx) -> calls.incrementAndGet()))
                .build();
        Thread.startVirtualThread(tidings::stopConsuming).join();

        tidings.start();
        tidings.publisher().publish(BELL);

        assertThat(broker.waiting(Stage.QUEUE)).isEqualTo(1);
    }

    private void awaitSettled() {
        await().until(() -> broker.waiting(Stage.QUEUE) + broker.unsettled(Stage.QUEUE) == 0);
    }

    private void start(UnaryOperator<Backoff> retry, MessageHandler<BellPressed> work) {
        tidings = builder.subscribe(Subscription.of(Stage.QUEUE)
                        .retry(retry.apply(Backoff.fixed(Duration.ofHours(1)).attempts(9)))
                        .on(BellPressed.class, (message, tx) -> {
                            calls.incrementAndGet();
                            work.on(message, tx);
                        }))
                .build();
        tidings.start();
    }
}
