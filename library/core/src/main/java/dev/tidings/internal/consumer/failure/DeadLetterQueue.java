package dev.tidings.internal.consumer.failure;

import dev.tidings.Subscription;
import dev.tidings.UnavailableException;
import dev.tidings.deadletter.DeadLetterHeaders;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.publish.Copy;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Topology;
import dev.tidings.spi.store.Failure;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parks messages in {@code <queue>.dlq}: all without a store, otherwise only those that the store cannot hold.
 * Additional headers describe the failure.
 */
public record DeadLetterQueue(Broker broker, String name, Environment environment) implements FailureSink {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /**
     * RabbitMQ accepts headers that fit in one frame of 128 KiB. Larger original headers are left out, to have room for
     * ours.
     */
    private static final int LARGEST_ORIGINAL_HEADERS = 64 * 1024;

    @Override
    public void store(InboundMessage message, Failure failure) {
        var outcome = park(message.incoming(), failure, environment.now());
        if (!(outcome instanceof PublishOutcome.Confirmed))
            throw new UnavailableException("queue " + name + " did not accept the message: " + outcome);
        log.warn("parked {} in {}: {}: {}", message, name, failure.reason(), failure.detail());
        message.done();
    }

    private PublishOutcome park(IncomingMessage original, Failure failure, Instant firstFailure) {
        var properties = original.properties().headers(headers(original, failure, firstFailure));
        var copy = new OutgoingMessage("", name, properties, original.body());
        // The broker always gives a verdict, and in bounded time.
        var outcome = broker.publish(copy, null, true).toCompletableFuture().join();
        if (outcome instanceof PublishOutcome.Unroutable) declareAgain();
        return outcome;
    }

    /** Restores the queue after somebody has deleted it. */
    private void declareAgain() {
        var declared = broker.declare(Topology.empty().queue(name));
        declared.whenComplete((done, failure) -> {
            if (failure != null) log.error("cannot declare missing queue {} again: {}", name, failure.getMessage());
        });
    }

    private Map<String, Object> headers(IncomingMessage original, Failure failure, Instant firstFailure) {
        var headers = withoutLargest(Copy.unmarked(original.properties()).headers());
        // RabbitMQ would send the copy to the queues that CC names, too. It removes BCC before a delivery.
        var carbonCopies = headers.remove("CC");
        if (carbonCopies != null) headers.put("tidings-dead-letter-origin-cc", carbonCopies);
        headers.put(DeadLetterHeaders.REASON, failure.reason());
        headers.put(DeadLetterHeaders.DETAIL, failure.detail());
        headers.put(DeadLetterHeaders.ATTEMPTS, failure.attempts());
        headers.put(DeadLetterHeaders.FIRST_FAILURE, firstFailure.toString());
        headers.put(DeadLetterHeaders.LAST_FAILURE, environment.now().toString());
        // A message that was moved back keeps its first route, which may be all that names its type.
        if (!original.exchange().isEmpty() || !headers.containsKey(DeadLetterHeaders.ORIGIN_ROUTING_KEY)) {
            headers.put(DeadLetterHeaders.ORIGIN_EXCHANGE, original.exchange());
            headers.put(DeadLetterHeaders.ORIGIN_ROUTING_KEY, original.routingKey());
        }
        headers.put(DeadLetterHeaders.ORIGIN_QUEUE, original.queue());
        if (failure.exception() != null) headers.put(DeadLetterHeaders.EXCEPTION, failure.exception());
        if (failure.stack() != null) headers.put(DeadLetterHeaders.STACK, failure.stack());
        return headers;
    }

    /** Keeps the small headers, because they may hold the type, the id and the tenant of the message. */
    private static Map<String, Object> withoutLargest(Map<String, Object> theirs) {
        var bySize = new ArrayList<>(theirs.entrySet());
        bySize.sort(Comparator.comparingLong(DeadLetterQueue::sizeOfEntry));
        var kept = new HashMap<String, Object>();
        long size = sizeOf(kept);
        for (var header : bySize) {
            size += sizeOfEntry(header);
            if (size > LARGEST_ORIGINAL_HEADERS) break;
            kept.put(header.getKey(), header.getValue());
        }
        return kept;
    }

    private static long sizeOfEntry(Map.Entry<?, ?> entry) {
        return sizeOf(entry.getKey()) + sizeOf(entry.getValue());
    }

    /** Returns the approximate size on the wire: type, length and content. */
    private static long sizeOf(Object value) {
        return 5
                + switch (value) {
                    case String text -> text.getBytes(StandardCharsets.UTF_8).length;
                    case byte[] bytes -> bytes.length;
                    case Map<?, ?> map ->
                        map.entrySet().stream()
                                .mapToLong(DeadLetterQueue::sizeOfEntry)
                                .sum();
                    case List<?> list ->
                        list.stream().mapToLong(DeadLetterQueue::sizeOf).sum();
                    default -> 11;
                };
    }
}
