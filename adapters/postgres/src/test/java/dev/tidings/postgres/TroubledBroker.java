package dev.tidings.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.BrokerStatus;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.ForwardingDelivery;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A broker client with faults: lost answers, refused messages, failed acks and outages. */
final class TroubledBroker extends ForwardingBroker {

    private final Queue<String> published = new ConcurrentLinkedQueue<>();
    private final AtomicInteger delivered = new AtomicInteger();
    private final AtomicInteger settled = new AtomicInteger();
    private volatile Predicate<String> losesConfirmOf = id -> false;
    private volatile Predicate<String> refuses = id -> false;
    private volatile Predicate<String> failsAckOf = id -> false;
    private volatile @Nullable BrokerStatus pretended;

    TroubledBroker(Broker broker) {
        super(broker);
    }

    /** The broker accepts these messages, but their confirms are lost. */
    void losesConfirmOf(Predicate<String> bodies) {
        losesConfirmOf = bodies;
    }

    /** The broker refuses these messages. */
    void refuses(Predicate<String> bodies) {
        refuses = bodies;
    }

    /** Pretends to have this status: a blocked broker does not answer, and in other cases the message is not sent. */
    void pretends(@Nullable BrokerStatus status) {
        pretended = status;
    }

    /** Returns the bodies of all accepted messages, in order. */
    Queue<String> published() {
        return published;
    }

    /** An ack of these messages throws an exception. */
    void failsAckOf(Predicate<String> bodies) {
        failsAckOf = bodies;
    }

    /** Returns the number of acked messages. */
    int settled() {
        return settled.get();
    }

    /** Returns the number of deliveries, including repeated ones. */
    int delivered() {
        return delivered.get();
    }

    @Override
    public CompletionStage<PublishOutcome> publish(OutgoingMessage message) {
        var body = text(message.body());
        var status = pretended; // the caller may have read the status earlier
        if (status instanceof BrokerStatus.Blocked) return verdict(new PublishOutcome.Unknown(Duration.ofMillis(1)));
        if (status != null) return verdict(new PublishOutcome.NotSent("cut off"));
        if (refuses.test(body)) return verdict(new PublishOutcome.Refused("no room"));
        published.add(body);
        return super.publish(message)
                .thenApply(outcome ->
                        losesConfirmOf.test(body) ? new PublishOutcome.Unknown(Duration.ofMillis(1)) : outcome);
    }

    @Override
    public BrokerStatus status() {
        var status = pretended;
        return status == null ? super.status() : status;
    }

    @Override
    public Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver) {
        return super.consume(queue, prefetch, delivery -> {
            delivered.incrementAndGet();
            receiver.accept(new Troubled(delivery));
        });
    }

    private static CompletionStage<PublishOutcome> verdict(PublishOutcome outcome) {
        return CompletableFuture.completedStage(outcome);
    }

    private static String text(byte[] body) {
        return new String(body, UTF_8);
    }

    private final class Troubled extends ForwardingDelivery {

        private Troubled(Delivery delivery) {
            super(delivery);
        }

        @Override
        public void ack() {
            if (failsAckOf.test(text(message().body()))) throw new IllegalStateException("as this test wants it");
            settled.incrementAndGet();
            super.ack();
        }
    }
}
