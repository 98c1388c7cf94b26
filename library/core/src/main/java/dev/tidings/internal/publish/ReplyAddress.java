package dev.tidings.internal.publish;

import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.PublishOptions;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.OutgoingMessage;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The address for the reply to a request outside a saga. It comes from the properties of the request, and reaches
 * {@link MessageFactory} as extensions of the reply.
 *
 * @param replyTo a queue, or {@code exchange/routingKey} as in Spring AMQP
 * @param correlationId by which the requester recognizes the reply
 * @param isBare whether the requester expects the data alone in the body
 */
public record ReplyAddress(String replyTo, String correlationId, boolean isBare) {

    private static final String REPLY_TO = "replyto";
    private static final String CORRELATION_ID = "replycorrelation";
    private static final String BARE = "replybare";

    /** Marks the replies that a relay may have to drop. Those to an exchange look like events otherwise. */
    private static final String HEADER = "tidings-reply";

    private static final String DIRECT = "amq.rabbitmq.reply-to.";

    /**
     * The beginnings of the names that Tidings, RabbitMQ's direct reply-to, RabbitMQ, Qpid and Spring AMQP give to the
     * queue of one requester.
     */
    private static final List<String> TEMPORARY =
            List.of(ReplyQueue.NAME + ".tmp-", DIRECT, "amq.gen-", "tmp_", "spring.gen-");

    /** Returns null if the sender expects no reply. Without a correlation id, the reply names the request's id. */
    public static @Nullable ReplyAddress of(MessageProperties request, Message<?> message) {
        var replyTo = request.replyTo();
        if (replyTo == null || replyTo.isBlank()) return null;
        var correlationId = request.correlationId() != null ? request.correlationId() : request.messageId();
        return new ReplyAddress(replyTo, correlationId != null ? correlationId : message.id(), isBare(request));
    }

    /** Returns null if the message is no such reply. */
    static @Nullable ReplyAddress on(Message<?> reply) {
        var extensions = reply.extensions();
        var replyTo = extensions.get(REPLY_TO);
        var correlationId = extensions.get(CORRELATION_ID);
        if (replyTo == null || correlationId == null || extensions.containsKey(ReturnAddress.QUEUE)) return null;
        return new ReplyAddress(replyTo, correlationId, extensions.containsKey(BARE));
    }

    /** Returns whether a row of the outbox is such a reply. Replies to sagas must reach their queue, and events have an exchange. */
    public static boolean isReply(PendingMessage pending) {
        var message = pending.message();
        return !pending.mustRoute()
                && (message.exchange().isEmpty()
                        || message.properties().headers().containsKey(HEADER));
    }

    /**
     * Returns whether a row must not be sent twice. RabbitMQ 3 closes the connection if the address of a direct reply is
     * malformed, so such a row would stop the outbox for good. Direct reply-to is at most once anyway.
     */
    public static boolean isSentOnce(PendingMessage pending) {
        return isReply(pending) && pending.message().routingKey().startsWith(DIRECT);
    }

    /** Returns whether a body is anything but a CloudEvent in structured mode. */
    static boolean isBare(MessageProperties properties) {
        var structured = "application/cloudevents";
        var type = properties.contentType();
        return type == null || !type.strip().regionMatches(true, 0, structured, 0, structured.length());
    }

    /** Returns the options with this address added. */
    public PublishOptions onto(PublishOptions options) {
        var with = options.extension(REPLY_TO, replyTo).extension(CORRELATION_ID, correlationId);
        return isBare ? with.extension(BARE, "true") : with;
    }

    /**
     * Addresses an encoded reply. It needs no queue, because the requester may have gone. It has no order, so that it
     * holds up no other message of its subject.
     */
    PendingMessage pending(OutgoingMessage reply) {
        var usual = reply.properties();
        var headers = new HashMap<>(usual.headers());
        if (!exchange().isEmpty() || replyTo.startsWith(DIRECT)) headers.put(HEADER, "true");
        var properties = new MessageProperties(
                usual.contentType(),
                usual.contentEncoding(),
                usual.messageId(),
                correlationId,
                null,
                usual.type(),
                usual.appId(),
                usual.timestamp(),
                headers);
        return new PendingMessage(new OutgoingMessage(exchange(), routingKey(), properties, reply.body()), null, false);
    }

    /** Returns whether the address is the queue of one requester. */
    public boolean isTemporary() {
        return isTemporary(replyTo);
    }

    public static boolean isTemporary(String queue) {
        return TEMPORARY.stream().anyMatch(queue::startsWith);
    }

    /** Returns the empty name for a queue. A generated name may contain a slash. */
    public String exchange() {
        return isTemporary() ? "" : replyTo.substring(0, Math.max(0, replyTo.indexOf('/')));
    }

    public String routingKey() {
        return isTemporary() ? replyTo : replyTo.substring(replyTo.indexOf('/') + 1);
    }
}
