package dev.tidings.internal.bridge;

import static java.util.Objects.requireNonNull;

import dev.tidings.ForwardedEvent;
import dev.tidings.Sink;
import dev.tidings.UnavailableException;
import dev.tidings.UnconfirmedException;
import dev.tidings.UnroutableException;
import dev.tidings.internal.publish.KeyedPublish;
import dev.tidings.spi.Broker;
import dev.tidings.spi.PublishOutcome;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The sink of {@link Sink#to}. The event leads to its instance, so the broker is started and closed behind any wrapper. */
public record BrokerSink(Broker broker) implements Sink {

    public BrokerSink {
        requireNonNull(broker, "broker");
    }

    @Override
    public CompletionStage<? extends @Nullable Void> send(ForwardedEvent given) throws InterruptedException {
        if (!(given instanceof OutgoingEvent event))
            throw new IllegalArgumentException("Sink.to(…) takes only the events that a forwarder has given you");
        event.brokers().awaitExchange(broker, event.exchange());
        return KeyedPublish.to(broker, event.asPublished()).thenAccept(this::requireConfirmed);
    }

    private void requireConfirmed(PublishOutcome outcome) {
        switch (outcome) {
            case PublishOutcome.Confirmed() -> {}
            case PublishOutcome.Unroutable(var exchange, var key) ->
                throw new UnroutableException("no queue on " + broker.system() + " is bound to " + exchange + " for "
                        + key + ". Bind one, or narrow the forwarder's pattern");
            case PublishOutcome.Refused(var reason) ->
                throw new UnavailableException(broker.system() + " refuses the event: " + reason);
            case PublishOutcome.NotSent(var reason) -> throw new UnavailableException(reason);
            case PublishOutcome.Unknown(var waited) ->
                throw new UnconfirmedException(
                        broker.system() + " has not confirmed within " + waited.toMillis() + " ms", null);
        }
    }
}
