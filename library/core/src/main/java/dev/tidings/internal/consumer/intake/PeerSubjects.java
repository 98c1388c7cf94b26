package dev.tidings.internal.consumer.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.AttributeRules;
import dev.tidings.ConfigurationException;
import dev.tidings.EventClass;
import dev.tidings.Message;
import dev.tidings.Ordering;
import dev.tidings.RawData;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.records.Marks;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The subjects of the messages that programs without Tidings send to one queue. A queue with an order takes a missing subject
 * from the data. Thread-safe.
 */
public final class PeerSubjects {

    static final PeerSubjects NONE = new PeerSubjects("", false, false);

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);
    private static final String SCHEMA_OF_TIDINGS = "tidings:schema:";
    private final String queue;
    private final boolean isOrdered;
    private final boolean derivesSubjects;
    private final AtomicBoolean hasMissedSubject = new AtomicBoolean();
    private final AtomicBoolean hasSeenOtherKey = new AtomicBoolean();

    private PeerSubjects(String queue, boolean isOrdered, boolean derivesSubjects) {
        this.queue = queue;
        this.isOrdered = isOrdered;
        this.derivesSubjects = derivesSubjects;
    }

    /** @throws ConfigurationException if each subject could have only one message, and the application has not said so */
    public static PeerSubjects of(QueueSubscription subscription) {
        var rules = subscription.bareRules();
        if (subscription.isOnce()
                && !subscription.isBroadcast()
                && !rules.isIdSubject()
                && rules.id() != null
                && rules.id().equals(rules.subject()))
            throw new ConfigurationException("Subscription " + subscription.queue()
                    + ": the id and the subject have one place, so only the first message of each subject would take effect."
                    + " Take the id from a value that is unique for each message. If each subject has only one message of a"
                    + " type, add idIsSubject() or the property id-is-subject.");
        return new PeerSubjects(
                subscription.queue(), subscription.isOrdered(), subscription.ordering() != Ordering.NONE);
    }

    /** Returns whether the message may get its subject from its data. */
    boolean mayDerive(Message<?> message) {
        return derivesSubjects && message.subject() == null && isOfPeer(message);
    }

    public static boolean isOfPeer(Message<?> message) {
        var schema = message.dataschema();
        return schema == null || !schema.getRawSchemeSpecificPart().startsWith(SCHEMA_OF_TIDINGS);
    }

    Message<?> completed(Message<?> message, MessageTypes types, IncomingMessage incoming, MessageFormat format) {
        if (!isOfPeer(message) || !derivesSubjects) return message;
        var type = types.named(message.type());
        boolean isRead = type != null && type.javaClass().isInstance(message.data());
        var declared = isRead ? subjectOf(message, type) : null;
        if (isOrdered && declared != null && ForeignRecords.isOne(incoming)) compareKey(declared, message, incoming);
        var subject = message.subject() != null ? message.subject() : declared;
        if (!mayDerive(message) || message.data() instanceof RawData) return message;
        var candidates = (type == null ? types.all().stream() : Stream.of(type))
                .filter(MessageType::declaresSubject)
                .toList();
        if (!isRead) subject = fieldOf(candidates, incoming, format);
        if (subject != null) return ForeignRecords.withSubject(message, fitting(subject));
        if (candidates.isEmpty() || !isOrdered) return message;
        if (!isRead && (type == null || type.codec() == null))
            log.warn("unreadable message has no subject, so it holds up no later one, {} {}", queue, message);
        else if (!hasMissedSubject.getAndSet(true))
            log.warn(
                    "message without a subject has no order, {} type={}; this is logged once",
                    queue,
                    LogText.of(message.type()));
        return message;
    }

    private static @Nullable String subjectOf(Message<?> message, @Nullable MessageType type) {
        try {
            return type == null ? null : type.subjectOf(EventClass.Carrier.wrap(message.data()));
        } catch (RuntimeException e) {
            log.debug("subject not read, {}: {}", message, e.toString());
            return null;
        }
    }

    /** Only the key decides the partition, and so the order in which records arrive. */
    private void compareKey(String declared, Message<?> message, IncomingMessage incoming) {
        if (!declared.equals(ForeignRecords.keyOf(incoming)) && !hasSeenOtherKey.getAndSet(true))
            log.warn(
                    "the key of a record is not the subject in its data, {} type={}; only records with one key stay in order. This is logged once",
                    queue,
                    LogText.of(message.type()));
    }

    /**
     * A message that does not fit its record must still hold up its subject, so its field is read alone. A type that only
     * another version knows probably has the field of one of the known types.
     */
    private static @Nullable String fieldOf(List<MessageType> types, IncomingMessage incoming, MessageFormat format) {
        var prefix = BinaryHeaders.areIn(incoming.properties()) ? "" : "data.";
        try {
            for (var type : types)
                for (var component : type.isEventClass()
                        ? new RecordComponent[0]
                        : type.javaClass().getRecordComponents()) {
                    if (!Marks.has(component, Subject.class)) continue;
                    for (var text :
                            format.fields(incoming, pathsOf(component, prefix)).values())
                        return component.getType() == UUID.class ? text.toLowerCase(Locale.ROOT) : text;
                }
        } catch (RuntimeException e) {
            log.debug("subject not read: {}", e.toString());
        }
        return null;
    }

    private static Set<String> pathsOf(RecordComponent component, String prefix) {
        var name = component.getName();
        return Stream.of(name, name.replaceAll("(\\p{Lu})", "_$1").toLowerCase(Locale.ROOT))
                .map(prefix::concat)
                .collect(Collectors.toSet());
    }

    /** Tidings refuses to publish such a subject, but another program may send it. */
    private static String fitting(String subject) {
        return AttributeRules.isSubject(subject)
                ? subject
                : UUID.nameUUIDFromBytes(subject.getBytes(UTF_8)).toString();
    }
}
