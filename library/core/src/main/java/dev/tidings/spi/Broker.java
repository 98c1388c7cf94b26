package dev.tidings.spi;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerRefusalException;
import dev.tidings.BrokerStatus;
import dev.tidings.ConfigurationException;
import dev.tidings.TopologyConflictException;
import dev.tidings.Trouble;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A message broker as Tidings needs it: publish with a verdict, receive with a settle handle.
 *
 * <p>Thread-safe. It reconnects by itself, and then restores topology and consumers. Every implementation passes
 * {@code BrokerContract} in the testkit.
 *
 * <p>This interface is unstable: a release may add or change methods.
 */
public interface Broker extends AutoCloseable {

    /** A behaviour in which brokers differ. {@code BrokerContract} tests those that a broker declares. */
    enum Capability {
        /** A queue keeps the order of all its messages, not only of those with the same key. */
        QUEUE_ORDER,
        /** The consumers of a queue share its messages one by one, not by partition. */
        SHARED_MESSAGES,
        /** Unsettled deliveries end with the client's connection or session, and come again. */
        REDELIVERY_ON_DISCONNECT,
        /** The broker places a message by its key. */
        KEYS
    }

    /** Returns what this broker does, always the same.  */
    Set<Capability> capabilities();

    /** Returns the {@code messaging.system} of metrics and traces.  */
    String system();

    /** Returns how many connections of the application's pool the broker may hold all the time. Handlers leave them free. */
    int heldConnections();

    /** Begins to connect and returns at once. Idempotent; does nothing after {@link #close()}. */
    void start();

    /**
     * Adds to the topology that this broker declares, now and after each reconnect.
     *
     * <p>If the broker refuses a part, the rest is still declared. The part is a {@linkplain #conditions() condition}
     * until a later try succeeds.
     *
     * @return completes when everything is declared; stays open while the broker is down; completes exceptionally with
     *     {@link TopologyConflictException} if a part exists with other settings, and with
     *     {@link BrokerRefusalException} if the broker refuses a part or the user
     */
    CompletionStage<Void> declare(Topology topology);

    /**
     * Publishes at least once. Messages that one thread publishes one after another to one queue stay in that order.
     * On a broker with {@link Capability#KEYS}, only those with the same exchange and key do.
     *
     * <p>Blocks while too many publishes are in flight, up to the confirm timeout. Without a connection, the verdict is
     * {@link PublishOutcome.NotSent} at once. A refused message does not change the verdict on others.
     *
     * @param key messages with the same key stay in order; null for none
     * @param mustRoute whether the message comes again if it is unroutable, so that the broker must not keep it then
     * @return the broker's verdict, in bounded time; never completes exceptionally. It completes on a thread of the
     *     transport, which must not be blocked
     */
    CompletionStage<PublishOutcome> publish(OutgoingMessage message, @Nullable String key, boolean mustRoute);

    /**
     * Delivers the messages of one queue, in queue order, at most {@code prefetch} unsettled at a time.
     *
     * <p>If the broker refuses the consumer, or the queue does not exist, that is a
     * {@linkplain #conditions() condition}. The consumer is tried again; publishing and other consumers continue.
     *
     * @param prefetch 1 to 65,535
     * @param receiver called on the connection's thread, one delivery after another; must not block
     */
    Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver);

    /**
     * Delivers the messages of a queue that only this consumer has, as {@link #consume} does. The broker deletes the
     * queue and its messages when the consumption or the connection ends, also if the process dies. After a lost
     * connection, the client creates another one.
     *
     * <p>Broadcasts and requests need it. An implementation passes {@code TemporaryQueueContract}.
     *
     * @param name up to 240 characters, unique in this client. It names the queue in deliveries and {@link #depths}.
     *     The address of each queue begins with {@code <name>.tmp-}
     * @param bindings to {@linkplain #declare declared} exchanges, each with the name as its queue
     * @throws ConfigurationException if this broker has no temporary queues
     */
    Consumption consumeTemporary(String name, Set<Topology.Binding> bindings, int prefetch, TemporaryConsumer consumer);

    /**
     * Returns the depths of queues by name, without queues that do not exist or do not answer. Blocks for a round trip
     * to the broker for each.
     */
    Map<String, QueueDepth> depths(Collection<String> queues);

    /**
     * Returns for each queue how long its first waiting message has been there, as {@link #depths} does. Leaves out
     * empty queues. If the broker cannot tell, it returns none, and Tidings estimates the age.
     */
    Map<String, Duration> ages(Collection<String> queues);

    /**
     * Returns the troubles of the broker itself, with the codes of the catalogue. It may ask the server, and returns none
     * if that does not answer. Tidings calls it at most every ten seconds.
     */
    List<Trouble> troubles();

    /**
     * Returns what Tidings needs beyond publishing and consuming, always the same. A broker that wraps another returns
     * the other's. A broker of your own returns {@link BrokerAdmin#basic}.
     */
    BrokerAdmin admin();

    /** Returns the current state, for publishing and consuming together. */
    BrokerStatus status();

    /**
     * Returns the faults that the broker reports and a person must correct. Empty if there are none, and after
     * {@link #close()}.
     */
    List<BrokerCondition> conditions();

    /** Returns whether publishing can succeed now. Consumers may be in another state. */
    boolean takesMessages();

    /** Stops within ten seconds; unsettled deliveries return to their queues. Idempotent. */
    @Override
    void close();

    /** A running consumer. Its methods may be called repeatedly and in any order. */
    interface Consumption extends AutoCloseable {

        /** Stops new deliveries. Current ones can still be settled. */
        @Override
        void close();

        /**
         * Stops new deliveries, and returns unsettled messages to their places in the queue. The next consumer of an
         * {@linkplain Topology#orderedQueue ordered queue} gets them first. Settling has no effect from then on.
         */
        void giveBack();
    }
}
