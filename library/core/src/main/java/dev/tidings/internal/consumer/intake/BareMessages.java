package dev.tidings.internal.consumer.intake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.subscription.BareRules;
import dev.tidings.internal.subscription.BareTypes;
import dev.tidings.internal.subscription.HandledTypes;
import dev.tidings.internal.subscription.Lookup;
import dev.tidings.internal.subscription.Lookup.Kind;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.subscription.Route;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Environment;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.net.URI;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the bare messages of one queue into CloudEvents in binary mode, so that all later steps treat them like any
 * other. The store and the dead letter queue keep them as they came. Thread-safe.
 */
public final class BareMessages {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final String STRUCTURED = "application/cloudevents";
    private static final String SPEC_VERSION = "specversion";
    private static final int LONGEST_TYPE = 255;

    private final QueueSubscription subscription;
    private final Lookup type;
    private final @Nullable Lookup id;
    private final @Nullable Lookup subject;
    private final Map<String, URI> sources;
    private final boolean isAlways;
    private final boolean hasCodecs;
    private final List<MessageType> unhandledCoded;
    private final HandledTypes handled;
    private final BareTypes types;
    private final Set<String> paths = new HashSet<>(Set.of(SPEC_VERSION));
    private final MessageFormat format;
    private final Environment environment;
    private final AtomicBoolean hasMissedSubject = new AtomicBoolean();
    private final AtomicBoolean hasSeenOtherType = new AtomicBoolean();

    private BareMessages(
            QueueSubscription subscription,
            HandledTypes handled,
            MessageTypes ofService,
            MessageFormat format,
            Environment environment) {
        var rules = subscription.bareRules();
        this.unhandledCoded = ofService.all().stream()
                .filter(each -> each.codec() != null && handled.types().named(each.name()) == null)
                .toList();
        this.subscription = subscription;
        this.type = Lookup.of(requireNonNull(rules.type()));
        this.isAlways = rules.isAlways();
        this.handled = handled;
        this.hasCodecs = handled.types().all().stream().anyMatch(each -> each.codec() != null);
        this.id = rules.id() == null ? null : Lookup.of(rules.id());
        this.subject = rules.subject() == null ? null : Lookup.of(rules.subject());
        this.sources = rules.sourcesByName(handled.types());
        this.types = new BareTypes(subscription.queue(), this.type, handled, rules.inherited());
        this.format = format;
        this.environment = environment;
        for (var lookup : Arrays.asList(this.type, id, subject))
            if (lookup != null && lookup.kind() == Kind.FIELD) paths.add(lookup.name());
    }

    /**
     * Returns null if the subscription reads no bare messages.
     *
     * @throws ConfigurationException if the subscription promises a guarantee that its rules cannot keep
     */
    public static @Nullable BareMessages of(
            QueueSubscription subscription,
            HandledTypes handled,
            MessageTypes ofService,
            MessageFormat format,
            Environment environment) {
        var rules = subscription.bareRules();
        if (rules.areNone()) return null;
        if (rules.type() == null)
            throw refusal(
                    subscription,
                    "alwaysBare, idFrom, subjectFrom and assumeSource apply only to bare messages. Say where their type is, with"
                            + " typeFrom(…) or the property type-from.");
        var bare = new BareMessages(subscription, handled, ofService, format, environment);
        if (!rules.isTolerant()) bare.requireGuarantees();
        // A format that cannot read fields refuses now, and not at the first message.
        format.fields(
                new IncomingMessage(subscription.queue(), "", "", MessageProperties.none(), new byte[0]), Set.of());
        return bare;
    }

    private void requireGuarantees() {
        if (id == null && subscription.isOnce())
            throw refusal(
                    subscription,
                    "a bare message has no id, so duplicates cannot be detected. Say where a unique id is, with"
                            + " idFrom(…) or the property id-from. Or accept duplicates, with atLeastOnce() or the"
                            + " property at-least-once.");
        if (id != null && id.kind() != Kind.HEADER && id.kind() != Kind.FIELD && id.kind() != Kind.MESSAGE_ID)
            throw refusal(
                    subscription,
                    id + " cannot be the id, because different messages share it. Take the id from a field, a header"
                            + " or the message-id.");
        if (subject == null && subscription.isOrdered())
            throw refusal(
                    subscription,
                    "a bare message has no subject, so it has no order. Say where the subject is, with subjectFrom(…)"
                            + " or the property subject-from.");
        if (id != null && id.kind() != Kind.MESSAGE_ID) requireSourceForEachExchange();
    }

    /** The id of an entity recurs on each exchange. */
    private void requireSourceForEachExchange() {
        for (var each : handled.types().all())
            if (handled.exchangesOf(each).size() > 1 && assumedSourceOf(each.name()) != null)
                throw refusal(
                        subscription,
                        "with assumeSource, equal ids of " + each.name() + " from " + handled.exchangesOf(each)
                                + " would count as duplicates. Give the newer exchange a queue of its own.");
    }

    private @Nullable URI assumedSourceOf(String name) {
        return sources.getOrDefault(name, sources.get(BareRules.ANY_TYPE));
    }

    private static ConfigurationException refusal(Subscription subscription, String why) {
        return new ConfigurationException("Subscription " + subscription.queue() + ": " + why);
    }

    /**
     * Returns the message with its attributes in headers. A CloudEvent is returned as it is.
     *
     * @throws InvalidMessageException if the body is unreadable, or the type or a required id is missing
     */
    IncomingMessage asCloudEvent(InboundMessage inbound) {
        var incoming = inbound.incoming();
        var theirs = incoming.properties();
        if (!isAlways && (isStructured(theirs.contentType()) || BinaryHeaders.areIn(theirs))) {
            reportOtherType(incoming);
            return incoming;
        }
        var fields = fieldsOf(incoming);
        if (fields.containsKey(SPEC_VERSION)) return incoming;

        var name = typeOf(incoming, fields);
        if (hasCodecs) requireBody(incoming, handled.types().named(name));
        var messageId = idOf(incoming, fields, name, inbound.claim());
        var headers = BinaryHeaders.of(messageId, sourceOf(name, inbound), name, subjectOf(incoming, fields, name));
        theirs.headers().forEach((header, value) -> {
            if (!BinaryHeaders.isAttribute(header)) headers.put(header, value);
        });
        var properties = new MessageProperties(
                isStructured(theirs.contentType()) ? "application/json" : theirs.contentType(),
                theirs.contentEncoding(),
                messageId,
                theirs.correlationId(),
                theirs.replyTo(),
                name,
                theirs.appId(),
                theirs.timestamp(),
                headers);
        return new IncomingMessage(
                incoming.queue(), incoming.exchange(), incoming.routingKey(), properties, incoming.body());
    }

    /** No rule names a field if a type has a codec. A body that is no JSON may then have a type that this version lacks. */
    private Map<String, String> fieldsOf(IncomingMessage incoming) {
        if (hasCodecs && !beginsAsObject(incoming.body())) return Map.of();
        if (incoming.body().length == 0 && ForeignRecords.isOne(incoming))
            throw new InvalidMessageException(Reason.MALFORMED, "the body is empty");
        try {
            return format.fields(incoming, paths);
        } catch (InvalidMessageException e) {
            if (hasCodecs) return Map.of();
            throw e;
        }
    }

    /** Only a codec can read an empty body. */
    private static void requireBody(IncomingMessage incoming, @Nullable MessageType type) {
        if (type != null && type.codec() == null && incoming.body().length == 0 && ForeignRecords.isOne(incoming))
            throw new InvalidMessageException(Reason.MALFORMED, "the body is empty");
    }

    private static boolean beginsAsObject(byte[] body) {
        for (byte each : body) if (!Character.isWhitespace(each)) return each == '{' || each == (byte) 0xEF;
        return false;
    }

    private void reportOtherType(IncomingMessage incoming) {
        if (isTypeByTopic(incoming)) return;
        var claimed = BinaryHeaders.typeIn(incoming.properties());
        var value = claimed == null ? null : type.in(incoming, Map.of());
        var found = value == null ? null : handled.types().named(types.nameOf(value, incoming));
        if (found != null && !found.name().equals(claimed) && !hasSeenOtherType.getAndSet(true))
            log.warn(
                    "headers and type-from name different types, {} headers={} type-from={}; the headers win."
                            + " If the publisher has copied them from another message, set always-bare",
                    subscription.queue(),
                    LogText.of(claimed),
                    found.name());
    }

    boolean isAlways() {
        return isAlways;
    }

    /** Returns the names under which a version without these types has stored their messages. */
    List<String> otherNames() {
        return types.values();
    }

    private static boolean isStructured(@Nullable String contentType) {
        return contentType != null && contentType.strip().regionMatches(true, 0, STRUCTURED, 0, STRUCTURED.length());
    }

    private boolean isTypeByTopic(IncomingMessage incoming) {
        return type.kind() == Kind.ROUTING_KEY && ForeignRecords.isOne(incoming);
    }

    private String typeOf(IncomingMessage incoming, Map<String, String> fields) {
        if (isTypeByTopic(incoming)) return onlyTypeOn(Route.of(incoming));
        var value = type.in(incoming, fields);
        var name = value == null ? null : types.nameOf(value, incoming);
        if (name == null || name.length() > LONGEST_TYPE)
            throw invalid("the type is missing: " + type + " has no text of 1 to " + LONGEST_TYPE
                    + " characters. Correct the publisher, or typeFrom(…) of the subscription");
        return name;
    }

    /** Protobuf reads the bytes of one class as those of another, so a type without a handler counts too. */
    private String onlyTypeOn(Route topic) {
        var name = types.nameOnTopic(topic);
        var found = handled.types().named(name);
        if (found == null || found.codec() == null || found.routingKey().equals("#")) return name;
        for (var other : unhandledCoded)
            if (other.exchanges().contains(topic.exchange()))
                throw invalid("the record has no routing key, and its topic has the types " + name + " and "
                        + other.name() + ". Take the type from a header, with typeFrom(…) or the property type-from."
                        + " If other programs send only the first, write type-from: constant:" + name);
        return name;
    }

    /**
     * A stored message keeps the id with which it was stored. A new id is random, and not a hash of the body: the store
     * keeps one row for each id, so it would drop the second of two equal messages.
     */
    private String idOf(IncomingMessage incoming, Map<String, String> fields, String name, @Nullable Claimed claim) {
        var kept = claim == null ? null : claim.message().key();
        if (kept != null) return kept.id();
        var found = id == null ? null : id.in(incoming, fields);
        // A topic also brings types that the rule for the id was not written for.
        if (found == null && handled.types().named(name) == null) found = ForeignRecords.positionOf(incoming);
        if (found != null) return found;
        if (id != null && subscription.isOnce())
            throw invalid("the id of " + LogText.of(name) + " is missing: " + id + " has no text or whole number, so"
                    + " a duplicate cannot be detected. Correct the publisher or idFrom(…) of the subscription, or"
                    + " choose atLeastOnce()");
        var random = environment.random();
        long version4 = (random.nextLong() & ~0xF000L) | 0x4000L;
        return new UUID(version4, (random.nextLong() >>> 2) | Long.MIN_VALUE).toString();
    }

    /** The default names the type, so ids need to be unique only within a type and one of its exchanges. */
    private String sourceOf(String name, InboundMessage inbound) {
        var assumed = assumedSourceOf(name);
        if (assumed != null) return assumed.toString();
        var other = handled.otherExchangeOf(name, inbound);
        return "urn:tidings:bare:" + URLEncoder.encode(name, UTF_8)
                + (other == null ? "" : ":" + URLEncoder.encode(other, UTF_8));
    }

    private @Nullable String subjectOf(IncomingMessage incoming, Map<String, String> fields, String name) {
        var found = subject == null ? null : subject.in(incoming, fields);
        if (found == null) found = ForeignRecords.keyOf(incoming);
        var declared = handled.types().named(name);
        boolean isInData = declared != null && declared.declaresSubject() && declared.codec() == null;
        if (found == null && !isInData && subscription.isOrdered() && !hasMissedSubject.getAndSet(true))
            log.warn(
                    "message without a subject has no order, {} type={} subject-from={}; this is logged once",
                    subscription.queue(),
                    LogText.of(name),
                    subject);
        return found;
    }

    private static InvalidMessageException invalid(String why) {
        return new InvalidMessageException(Reason.INVALID_ENVELOPE, why);
    }
}
