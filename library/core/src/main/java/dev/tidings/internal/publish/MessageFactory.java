package dev.tidings.internal.publish;

import dev.tidings.AttributeRules;
import dev.tidings.ConfigurationException;
import dev.tidings.Correlation;
import dev.tidings.EventClass;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.PublishOptions;
import dev.tidings.internal.codec.Codecs;
import dev.tidings.internal.codec.CodedBody;
import dev.tidings.internal.context.CauseMarks;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.run.RunMark;
import dev.tidings.internal.store.EventLink;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.monitoring.MessageTracing;
import java.net.URI;
import java.sql.Connection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates messages from the data of the application, and encodes them for the broker. Thread-safe. */
public final class MessageFactory {

    /** Later times do not fit into an id. */
    private static final Instant LATEST_ID = Instant.parse("6000-01-01T00:00:00Z");

    private final URI source;
    private final MessageTypes types;
    private final MessageFormat format;
    private final MessageTracing tracing;
    private final Interception interception;
    private final Environment environment;
    private final TimeOrderedIds ids;
    private final RoutingKeys keys;
    private final PublishedTypes published = new PublishedTypes();
    private volatile @Nullable DirectSends archive;
    private volatile Codecs codecs;

    public MessageFactory(
            URI source,
            MessageTypes types,
            MessageFormat format,
            MessageTracing tracing,
            Interception interception,
            Environment environment) {
        this.source = source;
        this.types = types;
        this.keys = new RoutingKeys(types);
        this.format = format;
        this.tracing = tracing;
        this.interception = interception;
        this.environment = environment;
        this.codecs = new Codecs(Limits.DEFAULT, environment);
        this.ids = new TimeOrderedIds(environment::now, environment.random());
    }

    /** A message that is not encoded yet. Its data may be a carrier. */
    public record Routed<T>(
            Message<T> message, MessageType type, String exchange, String routingKey, boolean hasNewId) {}

    /** Creates a message. Without a correlation in the options, it starts a new chain. */
    public <T extends Record> Routed<T> message(T data, PublishOptions given) {
        return message(data, given, null, StableIds.Use.PUBLISH);
    }

    /** A reply gets no stable id, because its saga may have ignored an earlier copy. */
    public <T extends Record> Routed<T> message(
            T data, PublishOptions given, @Nullable StableIds stable, StableIds.Use use) {
        var type = types.typeOfData(data);
        var options = CauseMarks.onto(interception.publishing(data, given));
        // One reading for id and time: an inbox then needs only one row and one lookup.
        var now = environment.now().truncatedTo(ChronoUnit.MICROS);
        var subject = options.subject() != null ? options.subject() : type.subjectOf(data);
        var known = options.id();
        if (known == null && stable != null && type.kind() != MessageType.Kind.REPLY)
            known = stable.next(use, type.name(), subject);
        var id = known != null ? known : ids.next(now).toString();
        var correlation = options.correlation();
        var traced = tracing.created(type.name(), id, correlation);
        var message = Message.builder(id, source, type.name(), data)
                .time(options.time() != null ? options.time() : now)
                .subject(subject)
                .dataschema(type.dataschema())
                .correlationId(correlation == null ? id : correlation.id())
                .causationId(correlation == null ? null : correlation.causationId())
                .extensions(extensions(marked(options, data, type, stable), traced))
                .build();
        return new Routed<>(
                message,
                type,
                exchangeOf(type, options.exchange()),
                keys.of(type, options.routingKey()),
                known == null);
    }

    /** Adds a {@link RunMark} if the work may run again after a restore. */
    private PublishOptions marked(PublishOptions options, Record data, MessageType type, @Nullable StableIds stable) {
        if (!hasStableIds() || type.kind() == MessageType.Kind.REPLY) return options;
        var work = stable == null ? null : stable.work();
        var queue = work == null && options.id() == null ? CauseMarks.queue() : null;
        if (queue != null) published.noteRandomId(queue);
        if (options.extensions().size() >= AttributeRules.MOST_EXTENSIONS) return options;
        var cause = options.correlation() == null ? null : options.correlation().causationId();
        if (cause == null) cause = CauseMarks.cause();
        if (work == null && cause == null && options.id() == null) return options;
        if (work == null) work = options.id() == null ? RunMark.RANDOM_ID : RunMark.CHOSEN_ID;
        return options.extension(
                RunMark.EXTENSION,
                RunMark.of(cause, work, data, stable == null ? "" : stable.run())
                        .text());
    }

    /** Only a declared exchange is sure to exist. A misspelt one would hold up its subject in the outbox. */
    private static String exchangeOf(MessageType type, @Nullable String chosen) {
        if (chosen == null) return type.exchange();
        if (type.exchanges().contains(chosen)) return chosen;
        throw new IllegalArgumentException(type.name() + " cannot go to '" + chosen + "', because it declares only "
                + type.exchanges() + ". Correct the name, or add it to otherExchanges of the event");
    }

    /** Creates a message for later. Its generated id holds the due time, because a retention counts from that time. */
    public <T extends Record> Routed<T> scheduled(T data, Instant due, PublishOptions options, StableIds stable) {
        if (stable.hasOrigin()) return message(data, options.time(due), stable, StableIds.Use.SCHEDULE);
        boolean getsDueId = options.id() == null && due.isAfter(environment.now()) && due.isBefore(LATEST_ID);
        return message(data, (getsDueId ? options.id(ids.at(due).toString()) : options).time(due));
    }

    /** Refuses options with an id, because the messages of a batch cannot share it. */
    public static PublishOptions forEach(PublishOptions options) {
        if (options.id() != null)
            throw new IllegalArgumentException("messages of a batch cannot share the id " + options.id());
        return options;
    }

    /** Turns stable ids on. Call it before the first message. */
    public void archiveTo(DirectSends direct) {
        archive = direct;
    }

    /** Sets the limits for the bodies of codecs. The format has its own. Call it before the first message. */
    public void limitTo(Limits limits) {
        codecs = new Codecs(limits, environment);
    }

    public boolean hasStableIds() {
        return archive != null;
    }

    void sentDirectly(PendingMessage message, boolean isPromised) {
        var direct = archive;
        if (direct != null) direct.sent(message, isPromised);
    }

    public Interception interception() {
        return interception;
    }

    public PublishedTypes published() {
        return published;
    }

    public URI source() {
        return source;
    }

    /**
     * Encodes messages that are published together.
     *
     * @param transaction supplies the connection for the keys of personal data; null if there is none
     * @throws IllegalArgumentException if no subscriber could read one of them
     */
    public List<PendingMessage> pending(
            List<? extends Routed<?>> messages, @Nullable Supplier<Connection> transaction) {
        var writing = transaction == null ? format : format.in(transaction);
        return messages.stream().map(message -> pending(message, writing)).toList();
    }

    private PendingMessage pending(Routed<?> routed, MessageFormat writing) {
        Message<?> message = routed.message();
        if (message.data() instanceof EventClass.Carrier(var event)) message = message.withData(event);
        var type = routed.type();
        published.note(type);
        var requester = type.kind() == MessageType.Kind.REPLY ? ReplyAddress.on(message) : null;
        if (requester != null) return requester.pending(reply(message, routed, writing, requester));
        var subject = message.subject();
        var pending = new PendingMessage(
                outgoing(message, routed, writing, routingKey(routed), type.isBinary()),
                subject,
                type.mustRoute(),
                subject != null && type.isOrdered() ? new PendingMessage.Linking(routed.hasNewId(), false) : null);
        boolean optsOut = subject != null && type.kind() == MessageType.Kind.EVENT && !type.isOrdered();
        return optsOut ? pending.linked(EventLink.unordered(message.id())) : pending;
    }

    private OutgoingMessage reply(Message<?> message, Routed<?> routed, MessageFormat writing, ReplyAddress requester) {
        var type = routed.type();
        try {
            return outgoing(message, routed, writing, requester.routingKey(), type.isBinary() || requester.isBare());
        } catch (ConfigurationException e) {
            // A format without binary mode has only one form, so the request had it too. Other causes throw again.
            return outgoing(message, routed, writing, requester.routingKey(), type.isBinary());
        }
    }

    private OutgoingMessage outgoing(
            Message<?> message, Routed<?> routed, MessageFormat writing, String routingKey, boolean isBinary) {
        boolean isShort = !isBinary && routed.type().isShortForm();
        var encoded = isBinary
                ? writing.encodeBinary(message)
                : isShort ? writing.encodeShortForm(message) : writing.encode(message);
        var headers = interception.propagation().withHeaders(traceHeaders(message), message);
        if (routed.type().codec() != null) {
            headers = new HashMap<>(headers);
            var body = codecs.encode(routed.type(), message.data(), routed.exchange(), headers);
            encoded = new MessageFormat.Encoded(CodedBody.CONTENT_TYPE, body);
        }
        var properties = new MessageProperties(
                encoded.contentType(),
                null,
                message.id(),
                message.correlationId(),
                null,
                message.type(),
                source.toString(),
                message.time(),
                isBinary || isShort ? BinaryHeaders.of(message, routed.type(), headers, isShort) : headers);
        return new OutgoingMessage(routed.exchange(), routingKey, properties, encoded.body());
    }

    private static String routingKey(Routed<?> routed) {
        if (routed.type().kind() != MessageType.Kind.REPLY) return routed.routingKey();
        var message = routed.message();
        var queue = message.extensions().get(ReturnAddress.QUEUE);
        if (queue == null)
            throw new IllegalArgumentException(
                    message.type() + " is a reply and cannot be published. Return it from the .answer(…) handler");
        return queue;
    }

    private static Map<String, String> extensions(PublishOptions options, @Nullable Correlation correlation) {
        if (correlation == null || correlation.traceparent() == null) return options.extensions();
        if (options.extensions().isEmpty() && correlation.tracestate() == null)
            return Map.of(Correlation.TRACEPARENT, correlation.traceparent());
        if (options.extensions().containsKey(Correlation.TRACEPARENT)) return options.extensions(); // another trace
        var all = new HashMap<>(options.extensions());
        all.put(Correlation.TRACEPARENT, correlation.traceparent());
        if (correlation.tracestate() != null) all.put(Correlation.TRACESTATE, correlation.tracestate());
        return all;
    }

    private static Map<String, Object> traceHeaders(Message<?> message) {
        var parent = message.extensions().get(Correlation.TRACEPARENT);
        if (parent == null) return Map.of();
        var state = message.extensions().get(Correlation.TRACESTATE);
        return state == null
                ? Map.of(Correlation.TRACEPARENT, parent)
                : Map.of(Correlation.TRACEPARENT, parent, Correlation.TRACESTATE, state);
    }
}
