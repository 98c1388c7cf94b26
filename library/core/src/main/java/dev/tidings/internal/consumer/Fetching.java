package dev.tidings.internal.consumer;

import dev.tidings.BrokerStatus;
import dev.tidings.CircuitBreaker.State;
import dev.tidings.Subscription;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.consumer.HandOver.Obstacles;
import dev.tidings.internal.consumer.HandOver.Phase;
import dev.tidings.internal.consumer.QueueTurn.Reading;
import dev.tidings.internal.consumer.concurrency.Gates;
import dev.tidings.internal.consumer.intake.HeldDeliveries;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.consumer.intake.WayBack;
import dev.tidings.internal.subscription.QueueSubscription;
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

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** After this time, a half-open breaker gets fresh deliveries. The stored messages may fail for their own reasons. */
    private static final Duration FRESH_PROBES = Duration.ofMinutes(1);

    private static final Duration SOON = Duration.ofMillis(250);

    /** A breaker may become half open without telling. */
    private static final Duration BREAKER_POLL = Duration.ofSeconds(1);

    /** After this time without the broker, another instance may have the turn. */
    private static final Duration LONGEST_CUT = Duration.ofSeconds(5);

    private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

    private final QueueSubscription subscription;
    private final QueueConsumer.Parts parts;
    private final Gates gates;
    private final QueueTurn turn;
    private final Broker broker;
    private final Consumer<InboundMessage> receiver;
    private final Environment environment;
    private final BackgroundTask task;
    private final ReentrantLock lock = new ReentrantLock(); // guards the fields below that are not volatile
    private volatile boolean isDatabaseSilent;
    private boolean awaitsDatabase;
    private volatile HandOver handOver; // any thread may ask for its deliveries
    private Reading reading;
    private long leavingSince;
    private @Nullable Long cutOffSince;
    private long stoppedAt;

    Fetching(
            QueueSubscription subscription,
            Broker broker,
            QueueConsumer.Parts parts,
            Consumer<InboundMessage> receiver,
            Environment environment) {
        this.subscription = subscription;
        this.parts = parts;
        this.gates = parts.gates();
        this.receiver = receiver;
        this.environment = environment;
        this.task = BackgroundTask.of(
                subscription.queue() + "-fetching", environment, new FailurePauses(SOON, BREAKER_POLL), this::adjust);
        this.turn = parts.ordering().turn();
        this.broker = broker;
        this.reading = subscription.isOrdered() ? Reading.BY_BROKER : Reading.SHARED;
        this.handOver = handOverFor(reading);
        this.stoppedAt = environment.nanoTime();
        gates.breaker().onChange(task::wake);
        turn.onChange(task::wake);
    }

    private HandOver handOverFor(Reading wanted) {
        return isInOrder(wanted) ? orderedHandOver() : new SingleHandOver(subscription, canPostpone(), this::holder);
    }

    private static boolean isInOrder(Reading reading) {
        return reading == Reading.IN_TURN || reading == Reading.BY_BROKER;
    }

    private OrderedHandOver orderedHandOver() {
        boolean isPartitioned = !broker.capabilities().contains(Broker.Capability.SHARED_MESSAGES);
        WayBack inOrder = isPartitioned ? new WayBack.WithPartition() : new WayBack.Together();
        return new OrderedHandOver(subscription, canPostpone(), isPartitioned, () -> holder(inOrder), environment);
    }

    private HeldDeliveries holder(WayBack way) {
        return new HeldDeliveries(parts.reader(), way, task::wake);
    }

    /** Begins to consume before it returns, if the gates are open. */
    void start() {
        if (subscription.isOrdered() && subscription.concurrency() > handOver.prefetch())
            log.warn(
                    "an ordered queue delivers at most {} messages at a time, queue={} concurrency={}",
                    handOver.prefetch(),
                    subscription.queue(),
                    subscription.concurrency());
        var unused = adjust();
        task.start();
        parts.source().awaitQueue();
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
            awaitsDatabase = isDatabaseSilent && (awaitsDatabase || needsDatabase());
            var obstacles = new Obstacles(gates.pause().isPaused(), breaker, awaitsDatabase);
            if (!followTurn()) return SOON;
            giveWayTo(obstacles);
            turn.want(handOver.phase() != Phase.IDLE || !(obstacles.any() || isCutOff()));
            if (handOver.phase() == Phase.IDLE && !obstacles.any() && reading != Reading.NONE) {
                if (!hasRoom() || (breaker == State.HALF_OPEN && hasProbe())) return SOON;
                consume();
            }
            if (handOver.phase() == Phase.RECALLING) return SOON;
            boolean isLeased = turn.isOfStore() && reading != Reading.SHARED;
            return subscription.circuitBreaker() == null && !isLeased ? UNTIL_WOKEN : BREAKER_POLL;
        } finally {
            lock.unlock();
        }
    }

    /** Makes the way of reading fit the turn. Returns false while the deliveries of the former way are leaving. */
    private boolean followTurn() {
        var wanted = turn.reading();
        if (turn.isOfStore() && wanted != Reading.SHARED && isCutOff()) wanted = Reading.NONE;
        var held = handOver.held();
        if (!held.areLeaving()) {
            if (continuesAs(wanted)) return true;
            held.leave();
            leavingSince = environment.nanoTime();
        }
        if (held.count() > 0 && environment.nanoTime() - leavingSince < OrderedHandOver.LONGEST_RECALL.toNanos())
            return false;
        handOver.giveBack();
        turn.takeMisfit();
        handOver = handOverFor(wanted);
        readAs(wanted);
        return true;
    }

    /** A trial goes on without a break, whichever way it ends. */
    private boolean continuesAs(Reading wanted) {
        if (turn.takeMisfit()) return false;
        if (handOver instanceof OrderedHandOver ordered && ordered.mustShrink()) return false;
        if (reading == wanted) return wanted != Reading.IN_TURN || handOver.phase() == Phase.IDLE || turn.readsAlone();
        if (reading != Reading.ON_TRIAL) return false;
        if (wanted == Reading.IN_TURN
                && turn.readsAlone()
                && handOver instanceof SingleHandOver trial
                && trial.phase() == Phase.CONSUMING) {
            var ordered = orderedHandOver();
            ordered.continueWith(trial);
            handOver = ordered;
        } else if (wanted != Reading.SHARED) {
            return false;
        }
        readAs(wanted);
        return true;
    }

    private void readAs(Reading wanted) {
        if (wanted == Reading.IN_TURN && !subscription.isOrdered())
            log.info(
                    "events without a link need one reader, queue={}; this instance has the turn",
                    subscription.queue());
        reading = wanted;
        broker.admin().turns().set(subscription.queue(), turn.awaitsOthers(wanted));
    }

    private boolean isCutOff() {
        long now = environment.nanoTime();
        if (!turn.isOfStore() || !(broker.status() instanceof BrokerStatus.Disconnected)) cutOffSince = null;
        else if (cutOffSince == null) cutOffSince = now;
        return cutOffSince != null && now - cutOffSince > LONGEST_CUT.toNanos();
    }

    /** Returns how many deliveries this consumer has not finished. */
    int held() {
        return handOver.held().count();
    }

    int prefetch() {
        return handOver.prefetch();
    }

    boolean isConsuming() {
        lock.lock();
        try {
            return handOver.phase() == Phase.CONSUMING;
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
        return handOver.held().isStalled()
                || (subscription.isOnce() && handOver.held().count() == 0);
    }

    private boolean canPostpone() {
        return parts.copies().canPostpone();
    }

    private void giveWayTo(Obstacles obstacles) {
        var before = handOver.phase();
        handOver.adjust(obstacles);
        if (before != Phase.IDLE && handOver.phase() == Phase.IDLE) noteStop();
    }

    private void noteStop() {
        stoppedAt = environment.nanoTime();
        if (awaitsDatabase) log.warn("fetching stopped until the database answers, queue={}", subscription.queue());
        else log.debug("fetching stopped, queue={}", subscription.queue());
    }

    /** Deliveries of earlier consumptions must not add up. */
    private boolean hasRoom() {
        return handOver.held().count() <= handOver.prefetch() / 2;
    }

    /** Without this check, each test of a breaker would move more messages from the broker to the store. */
    private boolean hasProbe() {
        if (environment.nanoTime() - stoppedAt > FRESH_PROBES.toNanos()) return false;
        return handOver.held().count() > 0 || parts.copies().mayHaveProbe();
    }

    private void consume() {
        var deliveries = handOver.held();
        Consumer<Delivery> holding = delivery -> receiver.accept(deliveries.add(delivery, environment.nanoTime()));
        broker.admin().turns().set(subscription.queue(), turn.awaitsOthers(reading));
        turn.began(reading);
        handOver.began(parts.source().consume(handOver.prefetch(), isInOrder(reading), holding));
    }

    /**
     * Reserves the deliveries that should move to the store at a stop, because the broker has taken them back before.
     */
    List<InboundMessage> reserveRedelivered() {
        lock.lock();
        try {
            return canPostpone() && !isDatabaseSilent ? handOver.held().reserveRedelivered() : List.of();
        } finally {
            lock.unlock();
        }
    }

    /** Call it after the stop has begun. */
    void stop() {
        task.stop();
        parts.source().stop();
        locked(() -> {
            var wanted = turn.reading();
            // Events without a link must return together. After a lapse, the next reader waits only for the consumer.
            boolean hasLapsed = wanted == Reading.NONE && reading == Reading.ON_TRIAL;
            if ((wanted == Reading.IN_TURN || hasLapsed) && !continuesAs(wanted))
                handOver.held().leave();
            if (!handOver.held().areLeaving()) handOver.stopBegan();
        });
    }

    void handlersEnded() {
        locked(() -> {
            if (handOver.held().areLeaving()) handOver.giveBack();
            else handOver.handlersEnded();
        });
    }

    private void locked(Runnable step) {
        lock.lock();
        try {
            step.run();
        } finally {
            lock.unlock();
        }
    }
}
