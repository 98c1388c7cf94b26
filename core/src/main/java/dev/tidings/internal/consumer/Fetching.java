package dev.tidings.internal.consumer;

import dev.tidings.CircuitBreaker.State;
import dev.tidings.Subscription;
import dev.tidings.internal.background.AllSteps;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.consumer.concurrency.Gates;
import dev.tidings.internal.consumer.intake.HeldDeliveries;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes a queue only while its messages can be handled: not during a pause, an open circuit breaker or an outage of
 * the database. The broker counts each return of a delivery, and a policy may drop the message for it. ADR 26 has the
 * reasons for each case. Thread-safe.
 */
final class Fetching {

    /**
     * The prefetch of every ordered queue. RabbitMQ puts returned messages behind earlier returned ones. A consumer
     * with a smaller prefetch would take some of them, and return those behind the rest. Do not change the number:
     * instances of different releases share a queue.
     */
    static final int ORDERED_PREFETCH = 64;

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final int LARGEST_PREFETCH = 65_535;

    /** How long the deliveries of an ordered queue may take to leave. A running handler can hold them up. */
    private static final Duration LONGEST_RECALL = Duration.ofSeconds(30);

    /** After this time, a half-open breaker gets fresh deliveries. The stored messages may fail for their own reasons. */
    private static final Duration FRESH_PROBES = Duration.ofMinutes(1);

    private static final Duration SOON = Duration.ofMillis(250);

    /** A breaker may become half open without telling. */
    private static final Duration BREAKER_POLL = Duration.ofSeconds(1);

    private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

    private final QueueSubscription subscription;
    private final Broker broker;
    private final QueueConsumer.Parts parts;
    private final Gates gates;
    private final Consumer<InboundMessage> receiver;
    private final Environment environment;
    private final BackgroundTask task;
    private final ReentrantLock lock = new ReentrantLock(); // guards the fields below that are not volatile
    private volatile boolean isDatabaseSilent;
    private boolean awaitsDatabase;
    private Broker.@Nullable Consumption consumption;
    private HeldDeliveries held;
    private long stoppedAt;
    private @Nullable Long recalledAt; // only for an ordered queue

    Fetching(
            QueueSubscription subscription,
            Broker broker,
            QueueConsumer.Parts parts,
            Consumer<InboundMessage> receiver,
            Environment environment) {
        this.subscription = subscription;
        this.broker = broker;
        this.parts = parts;
        this.gates = parts.gates();
        this.receiver = receiver;
        this.environment = environment;
        this.task = BackgroundTask.of(
                subscription.queue() + "-fetching", environment, new FailurePauses(SOON, BREAKER_POLL), this::adjust);
        this.held = new HeldDeliveries(parts.reader(), subscription.isOrdered(), task::wake);
        this.stoppedAt = environment.nanoTime();
        gates.breaker().onChange(task::wake);
    }

    /** Begins to consume before it returns, if the gates are open. */
    void start() {
        if (subscription.isOrdered() && subscription.concurrency() > ORDERED_PREFETCH)
            log.warn(
                    "an ordered queue delivers at most {} messages at a time, queue={} concurrency={}",
                    ORDERED_PREFETCH,
                    subscription.queue(),
                    subscription.concurrency());
        var unused = adjust();
        var broadcast = parts.broadcast();
        if (parts.returns() != null || subscription.circuitBreaker() != null || broadcast != null) task.start();
        if (broadcast != null) broadcast.awaitQueue();
    }

    /** Reports whether the database has left the last look for pauses unanswered. */
    void databaseIsSilent(boolean isSilent) {
        boolean wasSilent = isDatabaseSilent;
        isDatabaseSilent = isSilent;
        if (isSilent || wasSilent) task.wake();
    }

    /** Reports that a pause has begun or ended. */
    void lookAgain() {
        task.wake();
    }

    /** Makes the consumption fit the gates, and returns the sleep until the next look. */
    private Duration adjust() {
        lock.lock();
        try {
            if (gates.stopping().begun()) return UNTIL_WOKEN;
            var breaker = breakerState();
            boolean isPaused = gates.pause().isPaused();
            boolean isShut = isPaused || breaker == State.OPEN;
            awaitsDatabase = isDatabaseSilent && (awaitsDatabase || needsDatabase());
            if (subscription.isOrdered()) adjustOrdered(isPaused, canPostpone() ? breaker : State.CLOSED);
            else adjustUnordered(isShut);
            if (consumption == null && !isShut && !awaitsDatabase) {
                if (!hasRoom() || (breaker == State.HALF_OPEN && hasProbe())) return SOON;
                consume();
            }
            if (recalledAt != null) return SOON;
            return subscription.circuitBreaker() == null ? UNTIL_WOKEN : BREAKER_POLL;
        } finally {
            lock.unlock();
        }
    }

    /** A broken breaker must not stop the queue. The workers report its error for each message. */
    @SuppressWarnings("CatchingUnchecked")
    private State breakerState() {
        try {
            return gates.breaker().state();
        } catch (RuntimeException | Error e) {
            return State.CLOSED;
        }
    }

    /** A silent database is not proof enough: slow handlers may hold all connections, and some handlers need none. */
    private boolean needsDatabase() {
        return held.isStalled() || (subscription.isOnce() && held.count() == 0);
    }

    private boolean canPostpone() {
        return parts.processor().postponement() != null;
    }

    /** Cancels first, so that the acks of postponed messages bring no new ones. */
    private void adjustUnordered(boolean isShut) {
        var running = consumption;
        if (running != null && (isShut || awaitsDatabase)) {
            consumption = null;
            noteStop();
            running.close();
        }
        held.recall(isShut && canPostpone());
    }

    /**
     * Never cancels, because the next consumer would get later messages while earlier ones are still here. Gives all
     * deliveries back at once, when the store has them or cannot take them.
     *
     * @param breaker closed if deliveries wait here for the breaker
     */
    private void adjustOrdered(boolean isPaused, State breaker) {
        var running = consumption;
        if (running == null) return;
        if ((isPaused || breaker == State.OPEN) && recalledAt == null) {
            recalledAt = environment.nanoTime();
            held.recall(true);
        }
        var since = recalledAt;
        boolean goesOn = !isPaused && breaker == State.CLOSED;
        boolean isOverdue = since != null && environment.nanoTime() - since > LONGEST_RECALL.toNanos();
        boolean isRecallOver = since != null && (goesOn || held.count() == 0);
        boolean mayLeave = (isRecallOver || awaitsDatabase) && !held.hasAdopted(); // later messages would overtake it
        if (!mayLeave && !isOverdue) return;
        consumption = null;
        recalledAt = null;
        held = new HeldDeliveries(parts.reader(), true, task::wake); // recalled deliveries stay recalled
        noteStop();
        running.giveBack();
    }

    private void noteStop() {
        stoppedAt = environment.nanoTime();
        if (awaitsDatabase) log.warn("fetching stopped until the database answers, queue={}", subscription.queue());
        else log.debug("fetching stopped, queue={}", subscription.queue());
    }

    /** Deliveries of earlier consumptions must not add up. */
    private boolean hasRoom() {
        return held.count() <= prefetch() / 2;
    }

    /** Without this check, each test of a breaker would move more messages from the broker to the store. */
    private boolean hasProbe() {
        if (environment.nanoTime() - stoppedAt > FRESH_PROBES.toNanos()) return false;
        var returns = parts.returns();
        return held.count() > 0 || (returns != null && !returns.lacksProbe());
    }

    private void consume() {
        var deliveries = held;
        Consumer<Delivery> holding = delivery -> receiver.accept(deliveries.add(delivery));
        var broadcast = parts.broadcast();
        consumption = broadcast == null
                ? broker.consume(subscription.queue(), prefetch(), holding)
                : broadcast.consume(prefetch(), holding);
    }

    /** Twice the concurrency, so that the next message is here when a handler ends. */
    private int prefetch() {
        if (subscription.isOrdered()) return ORDERED_PREFETCH;
        return Math.min(2 * subscription.concurrency() * subscription.batch(), LARGEST_PREFETCH);
    }

    /**
     * Reserves the deliveries that should move to the store at a stop, because the broker has taken them back before.
     */
    List<InboundMessage> reserveRedelivered() {
        lock.lock();
        try {
            return canPostpone() && !isDatabaseSilent ? held.reserveRedelivered() : List.of();
        } finally {
            lock.unlock();
        }
    }

    /** Ends the consumption of a queue without an order. Call it after the stop has begun. */
    void stop() {
        task.stop();
        if (parts.broadcast() != null) parts.broadcast().stop();
        lock.lock();
        try {
            AllSteps.run(List.of(() -> end(!subscription.isOrdered(), Broker.Consumption::close), held::cancelled));
        } finally {
            lock.unlock();
        }
    }

    /** Called after the handlers have ended, so that the next consumer gets unsettled messages before any later one. */
    void giveBackInOrder() {
        end(subscription.isOrdered(), Broker.Consumption::giveBack);
    }

    private void end(boolean applies, Consumer<Broker.Consumption> how) {
        lock.lock();
        try {
            if (applies && consumption != null) how.accept(consumption);
        } finally {
            lock.unlock();
        }
    }
}
