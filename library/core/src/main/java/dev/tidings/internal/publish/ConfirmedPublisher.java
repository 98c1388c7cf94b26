package dev.tidings.internal.publish;

import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.NotPublishedException;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.TidingsException;
import dev.tidings.UnconfirmedException;
import dev.tidings.UnroutableException;
import dev.tidings.internal.publish.MessageFactory.Routed;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.text.Advice;
import dev.tidings.spi.Broker;
import dev.tidings.spi.PublishOutcome;
import java.net.URI;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes directly to the broker and waits for the verdict. It sends a whole batch before it waits. */
public final class ConfirmedPublisher implements Publisher, PublishStrategy {

    private static final Logger log = LoggerFactory.getLogger(Publisher.class);

    private final Broker broker;
    private final MessageFactory factory;
    private final UnroutableLog unroutable;

    public ConfirmedPublisher(Broker broker, MessageFactory factory) {
        this.broker = broker;
        this.factory = factory;
        this.unroutable = new UnroutableLog(broker);
    }

    @Override
    public <T extends Record> Message<T> publish(T event, PublishOptions options) {
        var routed = factory.message(event, options);
        var pending = factory.pending(List.of(routed), null).getFirst();
        var failure = failure(pending, await(pending, KeyedPublish.to(broker, pending)));
        if (failure != null) throw failure;
        return routed.message();
    }

    @Override
    public <T extends Record> List<Message<T>> publishAll(List<T> events, PublishOptions options) {
        var each = MessageFactory.forEach(options);
        var messages =
                events.stream().map(event -> factory.message(event, each)).toList();
        // Encodes all messages before it sends the first, because one may be invalid.
        publishConfirmed(factory.pending(messages, null));
        return messages.stream().map(Routed::message).toList();
    }

    /** Publishes before the commit. If the commit then fails, the messages are published without their change. */
    @Override
    public void beforeCommit(List<PendingMessage> messages, Supplier<Connection> connection) {
        publishConfirmed(messages);
    }

    @Override
    public Instant now(Supplier<Connection> connection) {
        throw withoutOutbox();
    }

    @Override
    public void schedule(PendingMessage message, Instant due, Supplier<Connection> connection) {
        throw withoutOutbox();
    }

    @Override
    public boolean cancel(URI source, String id, Supplier<Connection> connection) {
        throw withoutOutbox();
    }

    private static ConfigurationException withoutOutbox() {
        return new ConfigurationException(
                "Scheduling a message needs an outbox, which a store has. " + Advice.addStore());
    }

    @Override
    public void committed(List<PendingMessage> messages) {
        // They were published before the commit.
    }

    /** Publishes all messages and returns when the broker has confirmed them. */
    private void publishConfirmed(List<PendingMessage> messages) {
        var answers = new ArrayList<CompletionStage<PublishOutcome>>(messages.size());
        for (var each : messages) answers.add(KeyedPublish.to(broker, each));
        var failures = new ArrayList<TidingsException>();
        for (int i = 0; i < answers.size(); i++) {
            var failure = failure(messages.get(i), await(messages.get(i), answers.get(i)));
            if (failure != null) failures.add(failure);
        }
        if (failures.isEmpty()) return;
        var first = failures.getFirst();
        boolean nonePublished = failures.size() == messages.size()
                && failures.stream().noneMatch(UnconfirmedException.class::isInstance);
        if (nonePublished || messages.size() == 1) throw first;
        throw new UnconfirmedException(
                failures.size() + " of " + messages.size() + " messages were not confirmed; " + first.getMessage(),
                first);
    }

    private PublishOutcome await(PendingMessage message, CompletionStage<PublishOutcome> answer) {
        boolean isPromised = false;
        try {
            var outcome = answer.toCompletableFuture().get();
            isPromised = outcome instanceof PublishOutcome.Confirmed
                    || (outcome instanceof PublishOutcome.Unroutable && !message.mustRoute());
            unroutable.note(message, outcome);
            return outcome;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnconfirmedException("publish " + message + ": interrupted before the broker's confirm", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a verdict never completes exceptionally", e);
        } finally {
            factory.sentDirectly(message, isPromised);
        }
    }

    /** Returns null if the publish succeeded. */
    static @Nullable TidingsException failure(PendingMessage message, PublishOutcome outcome) {
        return switch (outcome) {
            case PublishOutcome.Confirmed() -> {
                log.debug("published {}", message);
                yield null;
            }
            case PublishOutcome.Unroutable(var exchange, var key) -> {
                if (message.mustRoute())
                    yield new UnroutableException("publish " + message + ": no queue is bound to exchange " + exchange
                            + " for routing key " + key + "; start the service that handles it first");
                log.debug("published {} without subscribers", message);
                yield null;
            }
            case PublishOutcome.Refused(var reason) ->
                new NotPublishedException("publish " + message + ": the broker refused it: " + reason);
            case PublishOutcome.NotSent(var reason) ->
                new NotPublishedException("publish " + message + ": not sent: " + reason);
            case PublishOutcome.Unknown(var waited) ->
                new UnconfirmedException(
                        "publish " + message + ": no confirm within " + waited.toMillis()
                                + " ms; it may have been published",
                        null);
        };
    }
}
