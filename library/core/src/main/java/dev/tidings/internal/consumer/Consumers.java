package dev.tidings.internal.consumer;

import static java.util.Objects.requireNonNull;

import dev.tidings.CircuitBreaker;
import dev.tidings.ConfigurationException;
import dev.tidings.Limits;
import dev.tidings.Pauses;
import dev.tidings.Subscription;
import dev.tidings.Trouble;
import dev.tidings.internal.background.AllSteps;
import dev.tidings.internal.consumer.intake.Deduplication;
import dev.tidings.internal.consumer.intake.FetchedMessages;
import dev.tidings.internal.consumer.intake.InboxMemory;
import dev.tidings.internal.consumer.intake.MessageReader;
import dev.tidings.internal.consumer.intake.ReturnReader;
import dev.tidings.internal.consumer.pipeline.QueueKind;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.cursor.KnownCursors;
import dev.tidings.internal.monitoring.ConsumerState;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.monitoring.Listeners;
import dev.tidings.internal.monitoring.MessageCounts;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.store.OrderRecords;
import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.store.Unhandled;
import dev.tidings.internal.subscription.ExchangePast;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.text.Advice;
import dev.tidings.internal.transaction.ConnectionLimiter;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.Topology;
import dev.tidings.spi.monitoring.MessageTracing;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and closes the consumers of an application. Thread-safe. */
public final class Consumers {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** After this time, the turns are left to their leases. */
    private static final Duration RELEASES_WITHIN = Duration.ofSeconds(1);

    private final Environment environment;
    private final List<QueueSubscription> subscriptions;
    private final List<QueueConsumer> consumers;
    private final List<ReturnReader> retries;
    private final Map<String, Inlet> inlets;
    private final Map<String, MessageReader> readers;
    private final Map<String, FetchedMessages> fetched;
    private final ConnectionLimiter limiter;
    private final @Nullable StorePorts store;
    private final @Nullable PauseWatch pauses;
    private final @Nullable OrderWatch orders;

    /** Parts that all consumers share. */
    public record Parts(
            Broker broker,
            MessageFormat format,
            MessageTypes types,
            UnitOfWork unitOfWork,
            ExchangePast exchanges,
            Limits limits,
            Listeners listeners,
            MessageCounts counts,
            HandlerWatch watch,
            MessageTracing tracing,
            Environment environment) {}

    /**
     * Their parts of the store.
     *
     * @param recurrences null if the store has none
     * @param ownKinds takes the name and the usual deduplication of a queue that Tidings has declared for itself
     */
    public record StorePorts(
            String instance,
            InboxMemory memory,
            Unhandled unhandled,
            FollowerRecords followers,
            OrderRecords order,
            KnownCursors cursors,
            CursorRecords reports,
            Answers answers,
            Pauses pauses,
            Recurrences recurrences,
            BiFunction<String, Deduplication, QueueKind> ownKinds) {}

    /** @throws ConfigurationException if a type cannot be read, or if a subscription needs a store and there is none */
    public Consumers(Collection<? extends Subscription> declared, Parts parts, @Nullable StorePorts store) {
        this.environment = parts.environment();
        this.subscriptions = declared.stream().map(QueueSubscription::from).toList();
        for (var subscription : subscriptions) {
            requireFit(subscription, parts);
            if (store == null) requireFitWithoutStore(subscription);
            else warnOfShortLists(subscription, parts);
        }
        var factory = new ConsumerFactory(parts, store);
        this.consumers = subscriptions.stream().map(factory::consumerOf).toList();
        this.retries = factory.returnReaders;
        this.inlets = factory.inlets;
        this.readers = factory.readers;
        this.fetched = factory.fetched;
        this.limiter = factory.limiter;
        this.store = store;
        this.pauses = store == null ? null : new PauseWatch(store.pauses(), consumers, parts.watch(), environment);
        this.orders = store == null ? null : new OrderWatch(consumers, store, parts.broker(), environment);
        if (pauses != null) limiter.watch(pauses::isUnanswered);
    }

    /** Returns the troubles of the subscriptions' setup. */
    public List<Trouble> troubles() {
        return limiter.blamed().stream()
                .map(each -> TroubleKind.POOL_HELD.at(each.queue(), each.connections(), each.reason()))
                .toList();
    }

    private static void requireFit(QueueSubscription subscription, Parts parts) {
        parts.format().requireReadable(subscription.types());
        subscription.reach().bindings().requireReachable(subscription);
        if (subscription.isBroadcast()) {
            Broadcast.requireFit(subscription);
            refuseMove(subscription, ", because it is a broadcast. Remove formerly.");
        }
        subscription.rules().requireBatchesAreWanted();

        warnOfMissingSubjects(subscription);
    }

    private static void requireFitWithoutStore(QueueSubscription subscription) {
        if (subscription.takesLists())
            log.warn("each list has one message, queue={}: there is no store", subscription.queue());
        if (subscription.isOrdered())
            throw new ConfigurationException("Subscription " + subscription.queue()
                    + " is ordered and needs a store for messages that wait. " + Advice.addStore());
        refuseMove(subscription, " without a store. Keep the queue's name, or first deploy with a store.");
        if (!subscription.answers().isEmpty())
            throw new ConfigurationException("Subscription " + subscription.queue()
                    + " answers commands and needs a store for the answers. " + Advice.addStore());
    }

    private static void refuseMove(QueueSubscription subscription, String why) {
        var formerly = subscription.identity().formerly();
        if (formerly != null && !formerly.isEmpty())
            throw new ConfigurationException(
                    "Subscription " + subscription.queue() + " cannot continue " + formerly + why);
    }

    private static void warnOfShortLists(QueueSubscription subscription, Parts parts) {
        boolean isWrapped = subscription.handlings().values().stream()
                .anyMatch(each -> each.takesLists() && each.listHandler() == null);
        if (isWrapped
                || (subscription.takesLists()
                        && !parts.unitOfWork().interception().allowsLists()))
            log.warn(
                    "each list has one message, queue={}: an interceptor, a wrapper or a propagated context needs each message alone",
                    subscription.queue());
    }

    private static void warnOfMissingSubjects(QueueSubscription subscription) {
        if (!subscription.isOrdered() || subscription.isOwn()) return;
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

    /** Returns each queue, its dead letter queue and a binding for each type. Of a broadcast, only the exchanges last. */
    public Topology topology() {
        var topology = Topology.empty();
        for (var subscription : subscriptions) {
            var own = subscription.topology();
            topology = topology.and(
                    subscription.isBroadcast() ? new Topology(own.exchanges(), Set.of(), Set.of(), Set.of()) : own);
        }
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
        return inlets;
    }

    public Map<String, MessageReader> readers() {
        return readers;
    }

    /** Only for a lasting queue with a store. */
    public FetchedMessages fetchedOf(String queue) {
        return requireNonNull(fetched.get(queue));
    }

    /** Returns whether this instance has a consumer on the queue. */
    public boolean isReading(String queue) {
        return consumers.stream().anyMatch(each -> each.queue().equals(queue) && each.isReading());
    }

    public void found(DueWork.Found work) {
        for (var reader : retries) reader.found(work);
        if (orders != null) orders.found(work);
    }

    public List<ConsumerState> states() {
        return consumers.stream().map(QueueConsumer::state).toList();
    }

    /** Only for consumers with a store. */
    public Announcer announcer() {
        return requireNonNull(orders);
    }

    /** Begins to fetch messages. Idempotent; does nothing after {@link #close}. */
    public void start() {
        if (pauses != null && orders != null && !consumers.isEmpty()) {
            pauses.start();
            orders.start(pauses.hasLooked());
        }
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
        if (orders != null) steps.add(() -> orders.close(Collections.min(List.of(until(deadline), RELEASES_WITHIN))));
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
        if (store == null || claims.isEmpty()) {
            givenBack.countDown();
            return;
        }
        var returns = store.unhandled().returns();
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
