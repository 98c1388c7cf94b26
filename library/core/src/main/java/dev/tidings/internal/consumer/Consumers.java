package dev.tidings.internal.consumer;

import dev.tidings.CircuitBreaker;
import dev.tidings.ConfigurationException;
import dev.tidings.Limits;
import dev.tidings.Pauses;
import dev.tidings.Subscription;
import dev.tidings.internal.background.AllSteps;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.consumer.intake.ExchangePast;
import dev.tidings.internal.consumer.intake.IdempotentReceiver;
import dev.tidings.internal.consumer.intake.ReturnReader;
import dev.tidings.internal.inbox.InboxKeeper;
import dev.tidings.internal.monitoring.ConsumerState;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.monitoring.Listeners;
import dev.tidings.internal.monitoring.MessageCounts;
import dev.tidings.internal.text.Advice;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.Topology;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.spi.store.Answers;
import dev.tidings.spi.store.Claimed;
import dev.tidings.spi.store.DueWork;
import dev.tidings.spi.store.Inbox;
import dev.tidings.spi.store.Recurrences;
import dev.tidings.spi.store.Unhandled;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and closes the consumers of an application. Thread-safe. */
public final class Consumers {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final Environment environment;
    private final Collection<QueueSubscription> subscriptions;
    private final List<QueueConsumer> consumers;
    private final @Nullable Unhandled unhandled;
    private final @Nullable InboxKeeper keeper;
    private final @Nullable PauseWatch pauses;
    private final List<ReturnReader> retries;

    private Consumers(
            Environment environment,
            Collection<QueueSubscription> subscriptions,
            List<QueueConsumer> consumers,
            @Nullable Unhandled unhandled,
            @Nullable InboxKeeper keeper,
            @Nullable PauseWatch pauses,
            List<ReturnReader> retries) {
        this.environment = environment;
        this.subscriptions = subscriptions;
        this.consumers = consumers;
        this.unhandled = unhandled;
        this.keeper = keeper;
        this.pauses = pauses;
        this.retries = retries;
    }

    /**
     * Parts that all consumers share.
     *
     * @param inbox null if messages are handled at least once
     * @param unhandled null if failed messages go to the broker
     * @param answers null if no command is answered
     * @param pauses null without a store
     * @param recurrences null if ticks take turns only within this instance
     */
    public record Parts(
            Broker broker,
            MessageFormat format,
            UnitOfWork unitOfWork,
            @Nullable Inbox inbox,
            @Nullable Unhandled unhandled,
            @Nullable Answers answers,
            @Nullable Pauses pauses,
            @Nullable Recurrences recurrences,
            ExchangePast exchanges,
            Limits limits,
            Listeners listeners,
            MessageCounts counts,
            HandlerWatch watch,
            MessageTracing tracing,
            Environment environment) {}

    /**
     * @param retention how long the inbox remembers a message
     * @throws ConfigurationException if a type cannot be read, or if a subscription needs a store and there is none
     */
    public static Consumers of(Collection<? extends Subscription> declared, Parts parts, Duration retention) {
        var subscriptions = declared.stream().map(QueueSubscription::from).toList();
        for (var subscription : subscriptions) {
            parts.format().requireReadable(subscription.types());
            subscription.reach().bindings().requireReachable(subscription);
            if (subscription.isBroadcast()) Broadcast.requireFit(subscription);
            subscription.rules().requireBatchesAreWanted();
            if (subscription.handlers().takesLists()) warnOfShortLists(subscription, parts);
            if (subscription.isOrdered() && parts.unhandled() == null)
                throw new ConfigurationException("Subscription " + subscription.queue()
                        + " is ordered and needs a store for messages that wait. " + Advice.addStore());
            warnOfSeveralSources(subscription, parts.broker());
            warnOfMissingSubjects(subscription);
            requireFitForMove(subscription, parts);
            if (!subscription.answers().isEmpty() && parts.answers() == null)
                throw new ConfigurationException("Subscription " + subscription.queue()
                        + " answers commands and needs a store for the answers. " + Advice.addStore());
        }
        var memory = parts.inbox() == null
                ? null
                : IdempotentReceiver.Memory.of(parts.inbox(), retention, parts.broker(), parts.environment());
        var factory = new ConsumerFactory(parts, memory);
        var consumers = subscriptions.stream().map(factory::consumerOf).toList();
        return new Consumers(
                parts.environment(),
                subscriptions,
                consumers,
                parts.unhandled(),
                memory == null ? null : memory.keeper(),
                watchOf(consumers, parts),
                factory.returnReaders());
    }

    private static void requireFitForMove(QueueSubscription subscription, Parts parts) {
        var formerly = subscription.identity().formerly();
        if (formerly != null && !formerly.isEmpty() && (parts.inbox() == null || subscription.isBroadcast()))
            throw new ConfigurationException("Subscription " + subscription.queue() + " cannot continue " + formerly
                    + (subscription.isBroadcast()
                            ? ", because it is a broadcast. Remove formerly."
                            : " without a store. Keep the queue's name, or first deploy with a store."));
    }

    private static void warnOfShortLists(QueueSubscription subscription, Parts parts) {
        boolean isWrapped = subscription.handlings().values().stream()
                .anyMatch(each -> each.takesLists() && each.listHandler() == null);
        if (parts.inbox() == null)
            log.warn("each list has one message, queue={}: there is no store", subscription.queue());
        else if (isWrapped || !parts.unitOfWork().interception().allowsLists())
            log.warn(
                    "each list has one message, queue={}: an interceptor, a wrapper or a propagated context needs each message alone",
                    subscription.queue());
    }

    private static void warnOfMissingSubjects(QueueSubscription subscription) {
        if (!subscription.isOrdered() || subscription.jointHandler() != null) return;
        var types = subscription.types().all().stream()
                .filter(type -> !type.declaresSubject())
                .map(MessageType::name)
                .toList();
        if (!types.isEmpty())
            log.warn(
                    "ordered without a subject, queue={} types={}; unless their publisher sets a subject, only the messages"
                            + " of one transaction stay in order, and only while nothing fails or stops. Declare the subject"
                            + " in both services: @Subject in a record, subject for an event class",
                    subscription.queue(),
                    types);
    }

    /** The queue for a saga's events is exempt: the tables decide there, and the broker holds its timeouts back. */
    static Set<String> sourcesWithoutOrder(QueueSubscription subscription, Broker broker) {
        if (!subscription.isOrdered()
                || subscription.jointHandler() != null
                || broker.capabilities().contains(Broker.Capability.QUEUE_ORDER)) return Set.of();
        var sources = new TreeSet<>(topologyOf(subscription).exchanges());
        if (subscription.types().all().stream().anyMatch(type -> !type.isBound())) sources.add(subscription.queue());
        return sources;
    }

    private static void warnOfSeveralSources(QueueSubscription subscription, Broker broker) {
        var sources = sourcesWithoutOrder(subscription, broker);
        if (sources.size() > 1)
            log.warn(
                    "no order between topics, queue={} topics={}; each subject is in order only within its topic."
                            + " A failed message holds up its subject in all of them, so a retry cannot wait for a message"
                            + " of another topic",
                    subscription.queue(),
                    sources);
    }

    private static @Nullable PauseWatch watchOf(List<QueueConsumer> consumers, Parts parts) {
        var pauses = parts.pauses();
        return pauses == null ? null : new PauseWatch(pauses, consumers, parts.watch(), parts.environment());
    }

    /** Returns each queue, its dead letter queue and a binding for each type. Of a broadcast, only the exchanges last. */
    public Topology topology() {
        var topology = Topology.empty();
        for (var subscription : subscriptions) {
            var own = topologyOf(subscription);
            topology = topology.and(
                    subscription.isBroadcast() ? new Topology(own.exchanges(), Set.of(), Set.of(), Set.of()) : own);
        }
        return topology;
    }

    static Topology topologyOf(QueueSubscription subscription) {
        var topology = subscription.isOrdered()
                ? Topology.empty().orderedQueue(subscription.queue())
                : Topology.empty().queue(subscription.queue());
        topology = topology.queue(subscription.deadLetterQueue());
        var handled = subscription.handledTypes();
        for (var type : handled.types().all())
            for (var exchange : handled.exchangesOf(type))
                for (var key : subscription.keysOf(type)) topology = topology.bind(exchange, key, subscription.queue());
        for (var each : subscription.patterns())
            topology = topology.bind(each.exchange(), each.pattern(), subscription.queue());
        return topology;
    }

    public Map<String, CircuitBreaker.State> circuitBreakers() {
        var states = new TreeMap<String, CircuitBreaker.State>();
        for (var subscription : subscriptions) {
            var breaker = subscription.circuitBreaker();
            if (breaker != null) states.put(subscription.queue(), breaker.state());
        }
        return states;
    }

    /** Returns the queues whose messages can wait in the store. */
    public Set<String> storedQueues() {
        return retries.stream().map(ReturnReader::queue).collect(Collectors.toUnmodifiableSet());
    }

    public Map<String, Inlet> inlets() {
        return consumers.stream().collect(Collectors.toMap(QueueConsumer::queue, QueueConsumer::inlet));
    }

    public void found(DueWork.Found work) {
        for (var reader : retries) reader.found(work);
    }

    public List<ConsumerState> states() {
        return consumers.stream().map(QueueConsumer::state).toList();
    }

    /**
     * Lets a saga's queue handle its repaired messages before it fetches. A later start with the same key would otherwise
     * begin the saga again, under another id. Call it before the start.
     */
    public void letSagasAwait(Predicate<String> isInRepair) {
        consumers.forEach(each -> each.awaitRepairs(isInRepair));
    }

    public void addChoresTo(Housekeeper housekeeper) {
        if (keeper != null && !consumers.isEmpty()) housekeeper.add("inbox-keeper", keeper);
    }

    /** Begins to fetch messages. Idempotent; does nothing after {@link #close}. */
    public void start() {
        if (pauses != null && !consumers.isEmpty()) pauses.start();
        consumers.forEach(QueueConsumer::start);
    }

    /**
     * Stops fetching, gives back messages that no handler has begun, and waits for the handlers. Idempotent.
     *
     * @param timeout for all handlers and the database together; then handlers are interrupted, and their messages come
     *     again
     */
    public void close(Duration timeout) {
        long deadline = environment.nanoTime() + timeout.toNanos();
        var unbegun = new ArrayList<Claimed>();
        var givenBack = new CountDownLatch(1);
        var steps = new ArrayList<Runnable>();
        for (var consumer : consumers) steps.add(() -> consumer.stopFetching(unbegun));
        steps.add(() -> giveBack(unbegun, givenBack));
        for (var consumer : consumers) steps.add(() -> consumer.awaitHandlers(until(deadline)));
        steps.add(() -> await(givenBack, deadline));
        if (pauses != null) steps.add(pauses::close);
        AllSteps.run(steps);
    }

    private void await(CountDownLatch givenBack, long deadline) {
        try {
            environment.await(givenBack, until(deadline));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration until(long deadline) {
        return Duration.ofNanos(Math.max(0, deadline - environment.nanoTime()));
    }

    /** Runs on its own thread, so that an outage of the database cannot hold up the caller. */
    private void giveBack(List<Claimed> claims, CountDownLatch givenBack) {
        if (unhandled == null || claims.isEmpty()) {
            givenBack.countDown();
            return;
        }
        var returns = unhandled.returns();
        Thread.ofVirtual().name("tidings-give-back").start(() -> {
            try {
                returns.release(claims);
            } catch (SQLException | RuntimeException | Error e) {
                log.debug("claims not released, count={}; they will end: {}", claims.size(), e.toString());
            } finally {
                givenBack.countDown();
            }
        });
    }
}
