package dev.tidings.internal.publish;

import static java.util.Objects.requireNonNull;

import dev.tidings.BrokerStatus;
import dev.tidings.Command;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.NoReplyException;
import dev.tidings.NotPublishedException;
import dev.tidings.PublishOptions;
import dev.tidings.Requester;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.UnknownTypeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Sends commands straight to the broker, and waits for their replies. Thread-safe. */
public final class Requests implements Requester {

    private static final Duration LONGEST = Duration.ofDays(1);
    private static final int LONGEST_KEY = 255;

    private final Broker broker;
    private final MessageFactory factory;
    private final MessageFormat format;
    private final Transactions transactions;
    private final Environment environment;
    private final ReplyQueue replies;
    private final Map<Class<?>, MessageTypes> repliesByCommand = new ConcurrentHashMap<>();

    public Requests(
            Broker broker,
            MessageFactory factory,
            MessageFormat format,
            Transactions transactions,
            Environment environment) {
        this.broker = broker;
        this.factory = factory;
        this.format = format;
        this.transactions = transactions;
        this.environment = environment;
        this.replies = new ReplyQueue(broker, environment);
    }

    /** Returns the refusal of a request inside a transaction. */
    public static IllegalStateException insideTransaction(Record command) {
        return new IllegalStateException("request " + command.getClass().getName()
                + ": this thread is in a transaction or a handler. Its messages leave only with its commit, so no"
                + " reply could come. Request before the transaction begins, or use a saga.");
    }

    @Override
    @SuppressWarnings("unchecked") // only the replies that the command declares are read
    public <R, C extends Record & Command<R>> R request(C command, Duration timeout, PublishOptions options) {
        if (!timeout.isPositive() || timeout.compareTo(LONGEST) > 0)
            throw new IllegalArgumentException("the timeout must be positive and at most a day: " + timeout);
        if (UsedKeys.isWorkRunning() || transactions.isActive()) throw insideTransaction(command);
        long deadline = environment.nanoTime() + timeout.toNanos();
        var types = repliesByCommand.computeIfAbsent(command.getClass(), this::repliesTo);
        var routed = factory.message(command, options);
        var pending = factory.pending(List.of(routed), null).getFirst();
        if (broker.status() instanceof BrokerStatus.Stopped)
            throw new NotPublishedException("request " + pending + ": not sent: Tidings is not started, or is closed");
        try (var awaited = replies.expect(keyOf(routed.message()), pending, deadline)) {
            send(pending, awaited);
            return (R) read(awaited.reply(deadline, timeout), types, pending);
        }
    }

    /** Ends all waiting requests, and refuses further ones. Idempotent. */
    public void close() {
        replies.close();
    }

    private MessageTypes repliesTo(Class<?> command) {
        var types = MessageTypes.of(MessageTypes.repliesTo(command));
        format.requireReadable(types);
        return types;
    }

    /**
     * Returns the text that the responder copies to its reply. It has the id, because the requests of one business
     * transaction share their correlation id. That id comes first, for the history.
     */
    private static String keyOf(Message<?> command) {
        var both = command.correlationId() + " " + command.id();
        return command.id().equals(command.correlationId()) || both.length() > LONGEST_KEY ? command.id() : both;
    }

    /** Does not wait for the confirm, because the reply says more. It may also come if the confirm is lost. */
    private void send(PendingMessage pending, ReplyQueue.Awaited awaited) {
        var plain = pending.message();
        var usual = plain.properties();
        var properties = new MessageProperties(
                usual.contentType(),
                usual.contentEncoding(),
                usual.messageId(),
                awaited.key(),
                awaited.address(),
                usual.type(),
                usual.appId(),
                usual.timestamp(),
                usual.headers());
        var request = new OutgoingMessage(plain.exchange(), plain.routingKey(), properties, plain.body());
        factory.sentDirectly(pending, false);
        var unused = KeyedPublish.to(broker, new PendingMessage(request, pending.subject(), pending.mustRoute()))
                .thenAccept(outcome -> {
                    if (outcome instanceof PublishOutcome.Unknown) return;
                    var failure = ConfirmedPublisher.failure(pending, outcome);
                    if (failure != null) awaited.fail(failure);
                });
    }

    private Object read(IncomingMessage reply, MessageTypes types, PendingMessage command) {
        try {
            return dataOf(reply, types, command);
        } catch (RuntimeException e) {
            throw new NoReplyException(
                    "request " + command + ": its owner has replied, but the reply cannot be read: " + LogText.of(e),
                    e);
        }
    }

    /** Another program replies with the data alone. That is enough if the command has only one type of reply. */
    private Object dataOf(IncomingMessage reply, MessageTypes types, PendingMessage command) {
        try {
            return requireNonNull(format.decode(reply, types).data());
        } catch (InvalidMessageException | UnknownTypeException e) {
            if (types.all().size() > 1 || !ReplyAddress.isBare(reply.properties()) || isBeyondLimits(e)) throw e;
            var named = BinaryHeaders.typeIn(reply.properties());
            if (named != null && !named.equals(command.message().properties().type())) throw e;
            var type = types.all().iterator().next().name();
            return requireNonNull(
                    format.decode(asCloudEvent(reply, type), types).data());
        }
    }

    /** Lets the format read the body by the rules of any message. The owner's headers may be copies of the command's. */
    private static IncomingMessage asCloudEvent(IncomingMessage reply, String type) {
        var properties = reply.properties().headers(BinaryHeaders.of("reply", "urn:tidings:bare", type, null));
        return new IncomingMessage(reply.queue(), reply.exchange(), reply.routingKey(), properties, reply.body());
    }

    private static boolean isBeyondLimits(RuntimeException refusal) {
        return refusal instanceof InvalidMessageException invalid
                && (invalid.reason() == InvalidMessageException.Reason.TOO_LARGE
                        || invalid.reason() == InvalidMessageException.Reason.TOO_DEEP
                        || invalid.reason() == InvalidMessageException.Reason.MALFORMED);
    }
}
