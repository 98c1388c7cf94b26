package dev.tidings.internal.bridge;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.Limits;
import dev.tidings.Ordering;
import dev.tidings.Subscription;
import dev.tidings.internal.consumer.intake.MessageReader;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.text.OrderKey;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Environment;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.OutgoingMessage;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Stores foreign messages in the outbox. Each goes straight to its queue, so no forwarder can send it back. Thread-safe. */
public final class Acceptor {

    private final Map<String, QueueSubscription> queues = new TreeMap<>();
    private final Map<String, MessageReader> readers;
    private final ForeignFormat foreign;
    private final UnitOfWork unitOfWork;
    private final BridgeNotes notes;
    private final Forwarders forwarders;
    private final Environment environment;

    /** @param unitOfWork joins no transaction of the application, because its caller acks when it returns */
    public record Parts(
            MessageFormat format,
            Limits limits,
            UnitOfWork unitOfWork,
            BridgeNotes notes,
            Forwarders forwarders,
            Environment environment) {}

    /** @param readers by queue */
    public Acceptor(List<Subscription> subscriptions, Map<String, MessageReader> readers, Parts parts) {
        for (var each : subscriptions)
            if (!QueueSubscription.from(each).isOwn()) queues.put(each.queue(), QueueSubscription.from(each));
        this.readers = readers;
        this.foreign = new ForeignFormat(parts.forwarders().source(), parts.format(), parts.limits());
        this.unitOfWork = parts.unitOfWork();
        this.notes = parts.notes();
        this.forwarders = parts.forwarders();
        this.environment = parts.environment();
    }

    public void accept(String queue, Received received) throws Exception {
        var subscription = subscriptionOf(queue);
        var now = environment.now().truncatedTo(ChronoUnit.MICROS);
        var message = foreign.encode(queue, received.orAt(now), readerOf(queue).coded()::covers);
        refuseEcho(message, received);
        var headers = new HashMap<>(message.properties().headers());
        if (received.time() == null && now.equals(message.properties().timestamp()))
            headers.put(Inbox.Note.UNTIMED, "true");
        var outgoing = new OutgoingMessage("", queue, message.properties().headers(headers), message.body());
        var pending = new PendingMessage(outgoing, orderOf(message, subscription), true);
        unitOfWork.call(null, tx -> {
            requireNonNull(OwnedTransaction.behind(tx)).publishEncoded(pending);
            return pending;
        });
        notes.accepted(queue, isBare(message, received) ? requireNonNull(received.source()) : sourceOf(message));
    }

    private static String sourceOf(IncomingMessage message) {
        return String.valueOf(message.properties().appId());
    }

    /** A whole CloudEvent, and a message with the source of this service, keep their source as it is. */
    private static boolean isBare(IncomingMessage message, Received received) {
        var given = received.source();
        return given != null
                && (sourceOf(message).startsWith(given + "#")
                        || (given.contains("#") && sourceOf(message).startsWith(given + "/")));
    }

    /** A queue gets the service's own events directly. A copy under another source would pass the inbox. */
    private void refuseEcho(IncomingMessage message, Received received) {
        var type = String.valueOf(message.properties().type());
        if (isBare(message, received)
                && forwarders.isOwn(type)
                && readerOf(message.queue()).handled().types().named(type) != null)
            throw refusal(
                    message.queue(),
                    "it already gets this service's own events " + type
                            + ", which the service also forwards. If they come"
                            + " back, they would take effect twice. Do not accept them, or send whole CloudEvents. If this"
                            + " message is from somebody else, give it another type.");
    }

    /** The outbox and Kafka keep the order only by a key, so an ordered queue must find the subject before them. */
    private @Nullable String orderOf(IncomingMessage message, QueueSubscription subscription) {
        var given = BinaryHeaders.subjectIn(message.properties());
        if (given != null || subscription.ordering() == Ordering.NONE) return given;
        var reader = readerOf(subscription.queue());
        var type = reader.handled()
                .types()
                .named(String.valueOf(message.properties().type()));
        if (!subscription.isOrdered())
            return type != null && type.codec() == null && type.declaresSubject() ? reader.subjectOf(message) : null;
        if (type != null && type.codec() != null && type.declaresSubject())
            throw new IllegalArgumentException(
                    "Cannot accept the message for " + subscription.queue() + ": " + type.name()
                            + " has a codec, so an ordered queue cannot read its subject from the data. Call subject(…)");
        var derived = reader.subjectOf(message);
        return derived != null ? derived : OrderKey.asSubject(subscription.queue());
    }

    private MessageReader readerOf(String queue) {
        return requireNonNull(readers.get(queue));
    }

    private QueueSubscription subscriptionOf(String queue) {
        var subscription = queues.get(queue);
        if (subscription == null)
            throw refusal(queue, "this service has no subscription to it. Its queues are " + queues.keySet() + ".");
        if (!subscription.handlers().sinks().isEmpty())
            throw refusal(queue, "it forwards events, so messages could loop. Accept them into a queue with handlers.");
        if (subscription.isBroadcast())
            throw refusal(queue, "it is a broadcast. Accept them into another queue, and publish an event there.");
        if (subscription.bareRules().isAlways())
            throw refusal(queue, "it is always bare, and would ignore their ids. Accept them into another queue.");
        return subscription;
    }

    private static ConfigurationException refusal(String queue, String why) {
        return new ConfigurationException("Cannot accept messages for the queue '" + LogText.of(queue) + "': " + why);
    }
}
