package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.tidings.internal.publish.Copy;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** One publish, from its call to its verdict. */
final class Publish {

    /** The broker may have the message. The sender sends it again without a pause. */
    static final PublishOutcome AGAIN = new PublishOutcome.Unknown(Duration.ZERO);

    private final OutgoingMessage message;
    private final @Nullable Integer priority;
    private final Runnable settled;
    private final AtomicBoolean claimed = new AtomicBoolean();
    private final AtomicBoolean decided = new AtomicBoolean();
    private final CompletableFuture<PublishOutcome> verdict = new CompletableFuture<>();
    private volatile long since = System.nanoTime(); // start of the wait for the writer or for the answer
    private volatile boolean suspected;
    private volatile boolean returned;
    private volatile boolean nacked;
    private volatile long nackedAt;

    /** @param settled called once, with the verdict */
    Publish(OutgoingMessage message, Runnable settled) {
        this(message, null, settled);
    }

    Publish(OutgoingMessage message, @Nullable Integer priority, Runnable settled) {
        this.priority = priority;
        this.message = message;
        this.settled = settled;
    }

    @Nullable
    Integer priority() {
        return priority;
    }

    /** A suspect is no first copy when it is written again. */
    OutgoingMessage message() {
        if (!suspected) return message;
        var properties = Copy.unmarked(message.properties());
        return new OutgoingMessage(message.exchange(), message.routingKey(), properties, message.body());
    }

    CompletionStage<PublishOutcome> verdict() {
        return verdict;
    }

    /** Claims the right to write this publish, or to give it up unwritten. Only the first caller gets it. */
    boolean claim() {
        return claimed.compareAndSet(false, true);
    }

    /** Makes the publish available again, because it was not written or must be written again. */
    void unclaim() {
        since = System.nanoTime();
        returned = false;
        nacked = false;
        claimed.set(false);
    }

    /**
     * Marks a publish that was in flight when a message closed its channel. The broker may have it, whatever happens
     * next.
     */
    void suspected() {
        suspected = true;
    }

    /** Starts the wait for the broker's answer. */
    void written(long now) {
        since = now;
    }

    CompletableFuture<PublishOutcome> settled() {
        return verdict;
    }

    /** Sets the verdict. Only the first one counts. */
    void settle(PublishOutcome outcome) {
        if (!decided.compareAndSet(false, true)) return;
        settled.run();
        verdict.complete(suspected && outcome instanceof PublishOutcome.NotSent ? AGAIN : outcome);
    }

    boolean waitedLongerThan(Duration limit, long now) {
        return now - since > limit.toNanos();
    }

    void returned() {
        returned = true;
    }

    boolean wasReturned() {
        return returned;
    }

    void nacked() {
        nackedAt = System.nanoTime();
        nacked = true;
    }

    boolean wasNacked() {
        return nacked;
    }

    boolean wasNackedLongerAgoThan(Duration limit, long now) {
        return nacked && now - nackedAt > limit.toNanos();
    }

    boolean is(String exchange, String routingKey, BasicProperties properties) {
        return message.exchange().equals(exchange)
                && message.routingKey().equals(routingKey)
                && message.properties().messageId() != null
                && message.properties().messageId().equals(properties.getMessageId());
    }

    PublishOutcome unroutable() {
        return new PublishOutcome.Unroutable(message.exchange(), message.routingKey());
    }

    PublishOutcome unknown() {
        return new PublishOutcome.Unknown(Duration.ofNanos(System.nanoTime() - since));
    }
}
