package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The verdicts on publishes without a confirm. */
@Tag("faults")
class LostConnectionTest {

    private final EmbeddedBroker embedded = SharedBroker.started();
    private CutConnections proxy;

    @BeforeEach
    void openProxy() {
        proxy = new CutConnections(embedded.port());
    }

    @AfterEach
    void closeProxy() {
        proxy.close();
    }

    /** Unknown if it was written, otherwise not sent. It cannot be refused, because the broker refused nothing. */
    @Test
    void a_lost_connection_settles_publishes_at_once() {
        try (var broker = connected(Duration.ofHours(1), 256)) {
            proxy.freeze();
            var verdict = publish(broker);

            proxy.cut();

            await().until(verdict::isDone);
            assertThat(verdict.join()).isInstanceOfAny(PublishOutcome.Unknown.class, PublishOutcome.NotSent.class);
        }
    }

    /** A thread hangs in a write, and the client waits for it before it reports the loss. */
    @Test
    void missed_heartbeats_end_publishes_on_a_dead_network() {
        try (var broker = connected(URI.create(proxy.uri() + "?heartbeat=1"), Duration.ofHours(1), 256)) {
            proxy.freeze();
            var large = new OutgoingMessage("", "lost.queue", MessageProperties.none(), new byte[4 * 1024 * 1024]);
            var verdicts = IntStream.range(0, 16)
                    .mapToObj(i -> broker.publish(large, null, true).toCompletableFuture())
                    .toList();

            await().until(() -> verdicts.stream().allMatch(CompletableFuture::isDone));

            assertThat(verdicts)
                    .extracting(CompletableFuture::join)
                    .hasOnlyElementsOfTypes(PublishOutcome.Unknown.class, PublishOutcome.NotSent.class);
            await().until(() -> publish(broker).join() instanceof PublishOutcome.Confirmed);
        }
    }

    @Test
    void an_unconfirmed_publish_is_unknown_after_the_timeout() {
        try (var broker = connected(Duration.ofSeconds(2), 256)) {
            proxy.freeze();

            var verdict = publish(broker);

            assertThat(verdict.join())
                    .isInstanceOfSatisfying(
                            PublishOutcome.Unknown.class,
                            unknown -> assertThat(unknown.waited()).isGreaterThanOrEqualTo(Duration.ofSeconds(2)));
        }
    }

    @Test
    void a_publish_waits_when_too_many_are_in_flight() throws InterruptedException {
        try (var broker = connected(Duration.ofMinutes(2), 1)) {
            proxy.freeze();
            var first = publish(broker);
            var second = new CompletableFuture<PublishOutcome>();
            var publisher = Thread.ofPlatform()
                    .start(() -> second.complete(publish(broker).join()));
            await().until(() -> publisher.getState() == Thread.State.TIMED_WAITING);
            assertThat(first).isNotDone();

            proxy.thaw();

            assertThat(first.join()).isEqualTo(new PublishOutcome.Confirmed());
            assertThat(second.join()).isEqualTo(new PublishOutcome.Confirmed());
            publisher.join();
        }
    }

    @Test
    void a_close_settles_open_publishes_and_takes_no_more() throws Exception {
        var broker = connected(Duration.ofHours(1), 256);
        assertThat(broker.takesMessages()).isTrue();
        proxy.freeze();
        var open = publish(broker);

        broker.close();

        await().until(open::isDone);
        assertThat(open.get()).isInstanceOfAny(PublishOutcome.Unknown.class, PublishOutcome.NotSent.class);
        assertThat(broker.takesMessages()).isFalse();
        assertThat(publish(broker)).isCompletedWithValue(new PublishOutcome.NotSent("this broker client is closed"));
    }

    private Broker connected(Duration confirmTimeout, int maxInFlight) {
        return connected(proxy.uri(), confirmTimeout, maxInFlight);
    }

    private static Broker connected(URI address, Duration confirmTimeout, int maxInFlight) {
        var broker = RabbitBroker.builder(address)
                .confirmTimeout(confirmTimeout)
                .maxInFlight(maxInFlight)
                .build();
        broker.start();
        var declared = broker.declare(Topology.empty().queue("lost.queue")).toCompletableFuture();
        await().until(declared::isDone);
        await().until(() -> publish(broker).join() instanceof PublishOutcome.Confirmed);
        return broker;
    }

    private static CompletableFuture<PublishOutcome> publish(Broker broker) {
        return broker.publish(
                        new OutgoingMessage("", "lost.queue", MessageProperties.none(), new byte[] {1}), null, true)
                .toCompletableFuture();
    }
}
