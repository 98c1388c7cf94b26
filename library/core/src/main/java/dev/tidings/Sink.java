package dev.tidings;

import dev.tidings.internal.bridge.BrokerSink;
import dev.tidings.spi.Broker;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The client of another system, to which a subscription {@linkplain Subscription#forward forwards} events. Must be
 * thread-safe. {@code SinkContract} in the testkit tests an implementation.
 */
@FunctionalInterface
public interface Sink {

    /**
     * Returns a sink that publishes to a second broker, such as Kafka or RabbitMQ. Each event has the exchange, the routing
     * key, the id and the bytes with which it was published. Tidings starts and closes the broker, and declares the
     * exchanges.
     *
     * <p>On RabbitMQ, an event that no queue takes has not arrived. It waits until a queue is bound for it.
     *
     * @param broker not the one that the builder of {@link Tidings} gets
     */
    static Sink to(Broker broker) {
        return new BrokerSink(broker);
    }

    /**
     * Sends one event. The call runs without a transaction. It may block, if an interrupt ends it: wait for a future with
     * {@code get()}, not with {@code join()}.
     *
     * <p>After a failure, the event comes again, however long the failure lasts. Throw {@link RetryAfter} to choose the
     * time, and {@link EventRefusedException} to make the event a dead letter. Either may also complete the result.
     *
     * @return completes only when the other side has the event for good. Check the answer, if the client reports a
     *     failure in its result, as HTTP clients do. If the time is up, Tidings cancels the result
     */
    CompletionStage<? extends @Nullable Void> send(ForwardedEvent event) throws Exception;
}
