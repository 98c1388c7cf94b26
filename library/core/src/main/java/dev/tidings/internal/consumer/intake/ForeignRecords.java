package dev.tidings.internal.consumer.intake;

import static dev.tidings.internal.subscription.BareRules.TOMBSTONE_TYPE;

import dev.tidings.AttributeRules;
import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.UnknownTypeException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rules for the records that other programs write to the topics of one queue. Such a record has no routing key, its
 * key orders it, and it may lack a value. The broker says so in headers, which stay with a stored message. Thread-safe.
 */
public final class ForeignRecords {

    /** Marks such a record. The value is unique for its topic, partition and offset. */
    public static final String POSITION = "tidings-position";

    /** The key, as a text that can be a subject. */
    public static final String KEY = "kafka-key";

    /** Marks a record without a value. */
    public static final String TOMBSTONE = "kafka-tombstone";

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final boolean isOrdered;
    private final AtomicBoolean hasSeenOtherKey = new AtomicBoolean();

    public ForeignRecords(boolean isOrdered) {
        this.isOrdered = isOrdered;
    }

    static boolean isOne(IncomingMessage incoming) {
        return positionOf(incoming) != null;
    }

    static @Nullable String positionOf(IncomingMessage incoming) {
        return incoming.properties().text(POSITION);
    }

    static @Nullable String keyOf(IncomingMessage incoming) {
        var key = isOne(incoming) ? incoming.properties().text(KEY) : null;
        return key != null && AttributeRules.isSubject(key) ? key : null;
    }

    /**
     * Returns a tombstone as a CloudEvent of its own type, and null for any other message. With the type of the topic's
     * other records, it would be an event whose fields are all null.
     *
     * @param isAlwaysBare if not, a tombstone with attributes is a CloudEvent without data
     */
    static @Nullable IncomingMessage asTombstone(IncomingMessage incoming, boolean isAlwaysBare) {
        if (incoming.body().length > 0) return null;
        var theirs = incoming.properties();
        var position = positionOf(incoming);
        if (position == null || theirs.text(TOMBSTONE) == null) return null;
        if (!isAlwaysBare && BinaryHeaders.areIn(theirs)) return null;
        var headers = BinaryHeaders.of(position, "urn:tidings:bare:" + TOMBSTONE_TYPE, TOMBSTONE_TYPE, keyOf(incoming));
        theirs.headers().forEach((header, value) -> {
            if (!BinaryHeaders.isAttribute(header)) headers.put(header, value);
        });
        var properties = theirs.contentType("application/json").headers(headers);
        return new IncomingMessage(
                incoming.queue(), incoming.exchange(), incoming.routingKey(), properties, incoming.body());
    }

    /** Applies the rules to a decoded message. */
    Content completed(Content content, InboundMessage inbound) {
        var message = content.message();
        var incoming = inbound.incoming();
        if (message == null || !isOne(incoming)) return content;
        if (content.failure() instanceof UnknownTypeException && message.type().equals(TOMBSTONE_TYPE))
            return new Content(
                    message,
                    new InvalidMessageException(
                            Reason.INVALID_DATA,
                            "the record is a tombstone: it has no value. To handle or to ignore tombstones, add a handler"
                                    + " for the pattern " + TOMBSTONE_TYPE));
        if (isOrdered && !inbound.isBare()) reportOtherKey(message, incoming);
        return new Content(keyed(message, incoming), content.failure(), content.personal());
    }

    private void reportOtherKey(Message<?> message, IncomingMessage incoming) {
        var subject = message.subject();
        if (subject != null && !subject.equals(keyOf(incoming)) && !hasSeenOtherKey.getAndSet(true))
            log.warn(
                    "subject and key of a record differ, {} type={}; only records that agree in both stay in order."
                            + " This is logged once",
                    incoming.queue(),
                    LogText.of(message.type()));
    }

    /** Gives a message without a subject the key of its record. */
    static Message<?> keyed(Message<?> message, IncomingMessage incoming) {
        var key = message.subject() == null ? keyOf(incoming) : null;
        return key == null ? message : withSubject(message, key);
    }

    static Message<?> withSubject(Message<?> message, String subject) {
        return Message.builder(message.id(), message.source(), message.type(), message.data())
                .time(message.time())
                .subject(subject)
                .dataschema(message.dataschema())
                .correlationId(message.correlationId())
                .causationId(message.causationId())
                .extensions(message.extensions())
                .build();
    }
}
