package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.tidings.MessageProperties;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * The match of the broker's answers to the publishes of one channel. Both brokers lead to the same result:
 *
 * <ul>
 *   <li>RabbitMQ returns an unroutable message first, and then acks it.
 *   <li>Qpid nacks it first, and then returns it. So a nack counts only after a later answer or a short time without a
 *       return.
 * </ul>
 *
 * <p>A return contains the message's id, or a header with a number if there is no id. If the same id is in flight
 * twice, nobody knows which one came back. Then both are unknown, never confirmed.
 */
final class PendingConfirms {

    private static final String NUMBER = "tidings-publish-number";
    private static final Duration NACK_WAITS_FOR_RETURN = Duration.ofMillis(250);
    private static final PublishOutcome CONFIRMED = new PublishOutcome.Confirmed();
    private static final PublishOutcome NACK = new PublishOutcome.Refused("the broker refused the message (nack)");

    private final InFlight inFlight = new InFlight();
    private final Duration timeout;
    private final Runnable refused;
    private volatile boolean someNacked;

    /** @param refused called after each nack that no return explains; it must not block */
    PendingConfirms(Duration timeout, Runnable refused) {
        this.timeout = timeout;
        this.refused = refused;
    }

    /** Adds a number to the properties of a message without an id, so that a return can be matched. */
    static MessageProperties numbered(MessageProperties properties, long number) {
        var headers = new HashMap<>(properties.headers());
        headers.put(NUMBER, number);
        return properties.headers(headers);
    }

    /** @param number one more than in the last call */
    void expect(long number, Publish publish) {
        inFlight.add(number, publish);
    }

    void acked(long number, boolean multiple) {
        refuseHeldNacks();
        for (long each = first(number, multiple), last = last(number); each <= last; each++) {
            var publish = inFlight.get(each);
            if (publish != null) settle(each, publish.wasReturned() ? publish.unroutable() : CONFIRMED);
        }
    }

    void nacked(long number, boolean multiple) {
        refuseHeldNacks();
        for (long each = first(number, multiple), last = last(number); each <= last; each++) {
            var publish = inFlight.get(each);
            if (publish == null) continue;
            if (publish.wasReturned()) settle(each, publish.unroutable());
            else holdNack(publish);
        }
    }

    void returned(String exchange, String routingKey, BasicProperties properties) {
        var candidates = candidates(exchange, routingKey, properties);
        for (var candidate : candidates) {
            var publish = candidate.publish();
            if (candidates.size() > 1) {
                settle(candidate.number(), publish.unknown());
            } else {
                publish.returned();
                if (publish.wasNacked()) settle(candidate.number(), publish.unroutable());
            }
        }
    }

    /** Removes a publish, which the caller must settle. */
    void forget(long number, Publish publish) {
        if (inFlight.get(number) == publish) inFlight.remove(number);
    }

    boolean isEmpty() {
        return inFlight.lowest() > inFlight.highest();
    }

    void lost(long number) {
        var publish = inFlight.get(number);
        if (publish != null) settle(number, publish.unknown());
    }

    /** Removes and returns all publishes, in their order. The caller must settle them. */
    List<Publish> abandon() {
        var abandoned = new ArrayList<Publish>();
        for (var each : inFlight.matching(any -> true)) {
            var publish = inFlight.remove(each.number());
            if (publish != null) abandoned.add(publish);
        }
        return abandoned;
    }

    void channelClosed() {
        for (var lost : inFlight.matching(any -> true)) lost(lost.number());
    }

    void expire(long now) {
        for (var nacked : inFlight.matching(each -> each.wasNackedLongerAgoThan(NACK_WAITS_FOR_RETURN, now)))
            refuse(nacked);
        for (var late : inFlight.matching(each -> each.waitedLongerThan(timeout, now))) lost(late.number());
    }

    private List<InFlight.Numbered> candidates(String exchange, String routingKey, BasicProperties properties) {
        if (properties.getMessageId() != null)
            return inFlight.matching(each -> each.is(exchange, routingKey, properties));
        var headers = properties.getHeaders();
        if (headers == null || !(headers.get(NUMBER) instanceof Long number)) return List.of();
        var publish = inFlight.get(number);
        return publish == null ? List.of() : List.of(new InFlight.Numbered(number, publish));
    }

    private void holdNack(Publish publish) {
        publish.nacked();
        someNacked = true;
    }

    /** Refuses nacked publishes, because a later answer came without a return. */
    private void refuseHeldNacks() {
        if (!someNacked) return;
        someNacked = false;
        for (var nacked : inFlight.matching(Publish::wasNacked)) refuse(nacked);
    }

    private void refuse(InFlight.Numbered nacked) {
        settle(nacked.number(), NACK);
        refused.run();
    }

    private long first(long number, boolean multiple) {
        return multiple ? inFlight.lowest() : number;
    }

    private long last(long number) {
        return Math.min(number, inFlight.highest());
    }

    private void settle(long number, PublishOutcome outcome) {
        var publish = inFlight.remove(number);
        if (publish != null) publish.settle(outcome);
    }
}
