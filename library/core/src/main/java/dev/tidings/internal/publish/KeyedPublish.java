package dev.tidings.internal.publish;

import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.text.OrderKey;
import dev.tidings.spi.Broker;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.util.HashMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Publishes a message with the key that keeps its order. */
public final class KeyedPublish {

    /** The key of a message without a subject, which follows an earlier one of its transaction. */
    public static final String ORDER_HEADER = "tidings-order";

    private KeyedPublish() {}

    public static CompletionStage<PublishOutcome> to(Broker broker, PendingMessage given) {
        var pending = onWire(given);
        return broker.publish(pending.message(), keyOf(pending), pending.mustRoute());
    }

    /** All replies, signals and timeouts of a saga have its correlation id, so a timeout cannot overtake a reply. */
    private static @Nullable String keyOf(PendingMessage pending) {
        return isForSaga(pending) ? pending.message().properties().correlationId() : pending.subject();
    }

    public static boolean isForSaga(PendingMessage pending) {
        var message = pending.message();
        return message.exchange().isEmpty() && ReturnAddress.isQueue(message.routingKey());
    }

    /** A timeout queues up behind the replies and events that came in time, so it must take no shorter way than they. */
    public static boolean isSagaTimeout(PendingMessage pending) {
        var type = pending.message().properties().type();
        return "tidings.saga-timeout".equals(type) || "tidings.saga-wait-timeout".equals(type);
    }

    /** Returns the message as it goes to the broker. */
    private static PendingMessage onWire(PendingMessage pending) {
        var key = OrderKey.in(pending.subject());
        if (key == null) return pending;
        var message = pending.message();
        var headers = new HashMap<>(message.properties().headers());
        headers.put(ORDER_HEADER, key);
        return new PendingMessage(
                new OutgoingMessage(
                        message.exchange(),
                        message.routingKey(),
                        message.properties().headers(headers),
                        message.body()),
                key,
                pending.mustRoute());
    }
}
