package dev.tidings.internal.consumer.intake;

import static java.util.Objects.requireNonNull;

import dev.tidings.CircuitBreaker.State;
import dev.tidings.Subscription;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.DueWatch;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.broker.PrefetchWindow;
import dev.tidings.internal.consumer.concurrency.BreakerGate;
import dev.tidings.internal.consumer.concurrency.FairQueue;
import dev.tidings.internal.consumer.concurrency.Gates;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Environment;
import dev.tidings.spi.store.Failure;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the messages of one queue back from the store when they are due. It claims as many as can run, or up to
 * twice the concurrency while they end quickly; fewer if they are large. It renews the claims until the messages have ended. It polls the store, except while the
 * {@link DueWatch} reports that nothing is due. Thread-safe.
 */
public final class ReturnReader {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** A message comes back this long after its instance died. */
    public static final Duration LEASE = Duration.ofSeconds(30);

    /** Other instances and people can make messages due at any time. */
    static final Duration LONGEST_SLEEP = Duration.ofSeconds(1);

    /** Collects messages that become due meanwhile. A query for each would cost more than its handler. */
    private static final Duration SHORTEST_SLEEP = Duration.ofMillis(10);

    private static final Duration NOT_FOR_US = Duration.ofMillis(200);
    /** Messages that failed this long before the breaker opened are retried too. */
    private static final Duration BEFORE_IT_OPENED = Duration.ofMinutes(1);

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    /** Short enough to renew the claims in time. */
    private static final Duration LONGEST_AFTER_FAILURE = Duration.ofSeconds(5);

    /** With so many bytes of bodies in memory, further messages wait in the store. */
    private static final long MOST_BYTES = 8 << 20;

    private final String queue;
    private final List<String> types;
    private final Returns returns;
    private final PrefetchWindow window;
    private final MessageReader messages;

    private final Gates gates;
    private final BreakerGate gate;

    private final Environment environment;
    private final Map<Long, Claimed> held = new ConcurrentHashMap<>();
    private final Set<Long> ofDeliveries = ConcurrentHashMap.newKeySet(); // held, but in the place of a fresh message
    private final BackgroundTask task;
    private volatile boolean mayHaveMore;
    private volatile boolean lacksProbe;
    private volatile long nextLook;
    private volatile long quietUntil;
    private final AtomicBoolean expectsWork = new AtomicBoolean(); // overrules the watch, whose answer may be older
    private long renewed; // for the reading thread only
    private @Nullable Long recalled = 0L; // for the reading thread only; null when there are no more
    private final AtomicReference<@Nullable Duration> outageOver = new AtomicReference<>();
    private volatile @Nullable Receiver receiver;
    private volatile BooleanSupplier isHeld = () -> false;

    public ReturnReader(
            Subscription subscription, Returns returns, MessageReader messages, Gates gates, Environment environment) {
        this.queue = subscription.queue();
        this.types = messages.typeNames();
        this.returns = returns;
        this.window = new PrefetchWindow(
                FairQueue.placesOfReturned(subscription.concurrency()),
                2 * subscription.concurrency(),
                environment::nanoTime);
        this.messages = messages;

        this.gates = gates;
        this.gate = gates.breaker();

        this.task = BackgroundTask.of(
                queue + "-returns", environment, new FailurePauses(AFTER_FAILURE, LONGEST_AFTER_FAILURE), this::read);
        this.environment = environment;
        this.nextLook = environment.nanoTime();
        this.renewed = nextLook;
        this.quietUntil = nextLook;
        gate.onClosed(outage -> {
            outageOver.set(outage);
            wake();
        });
    }

    /** Takes messages that are due. */
    public interface Receiver {

        /** Takes a message and returns before it is handled. */
        void submit(InboundMessage message);

        /** Called about once a second, because the places for returned messages depend on the time. */
        void lookAgain();

        /** Returns the submitted messages that no handler has begun, and forgets them. */
        List<InboundMessage> takeWaiting();
    }

    /** Lets it claim nothing while the condition holds. */
    public void holdWhile(BooleanSupplier condition) {
        isHeld = condition;
    }

    void start(Receiver receiver) {
        this.receiver = receiver;
        task.start();
    }

    /** Returns whether the circuit breaker is half open, and the last look found no message to test it with. */
    boolean lacksProbe() {
        return lacksProbe;
    }

    /** Looks for due messages at once. */
    void wake() {
        expectsWork.set(true);
        task.wake();
    }

    public String queue() {
        return queue;
    }

    /** Leaves out the polls while the watch finds nothing, unless this instance makes a message due itself. */
    public void found(DueWork.Found work) {
        boolean isDue = work.queues().contains(queue);
        boolean wasQuiet = isQuiet();
        quietUntil = environment.nanoTime() + (isDue ? 0 : DueWatch.TRUSTED_FOR.toNanos());
        if (isDue && wasQuiet) wake();
    }

    private boolean isQuiet() {
        return environment.nanoTime() - quietUntil < 0;
    }

    /** Takes over a claim that this instance made. */
    InboundMessage adopt(Claimed claim) {
        ofDeliveries.add(claim.id());
        return hold(claim);
    }

    private InboundMessage hold(Claimed claim) {
        var message = new InboundMessage.FromStore(claim, this, messages);
        giveTurnBack(held.put(claim.id(), claim));
        return message;
    }

    void ended(Claimed claim) {
        forget(claim);
        window.ended();
        if (claim.message().blocks() || (mayHaveMore && isWorthAClaim())) wake();
    }

    /** Quick handlers get their messages in batches. */
    private boolean isWorthAClaim() {
        return room() >= (window.size() == window.narrow() ? 1 : window.wide() / 2);
    }

    private int room() {
        return Math.min(window.wide() - held.size(), window.size() - (held.size() - ofDeliveries.size()));
    }

    /**
     * Forgets this claim only, because the message may already be held under a later one. Without a known outcome, the
     * message comes back as a suspect when its lease ends.
     */
    void forget(Claimed claim) {
        if (!held.remove(claim.id(), claim)) return;
        ofDeliveries.remove(claim.id());
        giveTurnBack(claim);
    }

    private void giveTurnBack(@Nullable Claimed gone) {
        if (gone != null && gone.suspectedPoison()) gates.isolation().giveTurnBack();
    }

    /** @throws SQLException if the store did not take the failure; the claim is still held then */
    public void failed(Claimed claim, Failure failure) throws SQLException {
        if (!returns.failed(claim, failure))
            log.warn("claim lost to another instance, queue={} type={}", queue, LogText.of(describe(claim)));
        ended(claim);
    }

    /** Wakes the reader if a stored failure is due before the next look. */
    public void expect(Failure failure) {
        var after = failure.retryAfter();
        if (after == null || after.compareTo(LONGEST_SLEEP) >= 0) return;
        expectsWork.set(true);
        if (environment.nanoTime() + after.toNanos() - nextLook < 0) wake();
    }

    void giveBack(Claimed claim) {
        ended(claim);
        try {
            returns.release(List.of(claim));
        } catch (SQLException | RuntimeException | Error e) {
            log.debug("claim not released, queue={} type={}: {}", queue, describe(claim), e.toString());
        }
    }

    private static String describe(Claimed claim) {
        var key = claim.message().key();
        return claim.message().type() + " id=" + (key == null ? null : key.id());
    }

    private Duration read() throws SQLException {
        var sleep = gates.stopping().begun() ? renewThoseUnderWay() : read(requireNonNull(receiver));
        nextLook = environment.nanoTime() + sleep.toNanos();
        return sleep;
    }

    private Duration read(Receiver receiver) throws SQLException {
        renewInTime();
        receiver.lookAgain();
        // This look may miss a message that is stored meanwhile.
        nextLook = environment.nanoTime() + LONGEST_SLEEP.toNanos();
        var sleep = claim(receiver);
        if (recall()) sleep = SHORTEST_SLEEP;
        if (sleep.compareTo(LONGEST_SLEEP) < 0) expectsWork.set(true);
        return sleep;
    }

    /**
     * Retries dead letters that waited for another version of the application, some at each look. Returns whether there
     * were any.
     */
    private boolean recall() throws SQLException {
        if (recalled == null) return false;
        var moved = returns.recall(queue, types, recalled);
        recalled = moved.last();
        if (moved.count() > 0)
            log.info("dead letters retried by this version, queue={} messages={}", queue, moved.count());
        return moved.count() > 0;
    }

    /** Renews the claims of running handlers at shutdown, until their time is up. */
    private Duration renewThoseUnderWay() throws SQLException {
        if (held.isEmpty() || gates.stopping().timeIsUp()) {
            task.stop();
            return Duration.ZERO;
        }
        renewInTime();
        return LONGEST_SLEEP;
    }

    private void renewInTime() throws SQLException {
        if (environment.nanoTime() - renewed <= LEASE.toNanos() / 3) return;

        var now = List.copyOf(held.values());
        if (!now.isEmpty()) returns.renew(now, LEASE);
        renewed = environment.nanoTime();
    }

    /** Claims due messages and returns the sleep until the next look. */
    private Duration claim(Receiver receiver) throws SQLException {
        if (gates.areShut() || isHeld.getAsBoolean()) {
            lacksProbe = false;
            // A waiting suspect would keep the suspects of all queues from running.
            receiver.takeWaiting().forEach(InboundMessage::giveBack);
            return LONGEST_SLEEP;
        }
        retryAfterOutage();
        int free = gate.state() == State.CLOSED ? room() : probes();
        if (gate.state() == State.CLOSED && (!isWorthAClaim() || holdsTooMuch())) {
            mayHaveMore = true;
            return LONGEST_SLEEP;
        }
        if (free <= 0) return LONGEST_SLEEP; // a claim counts as an attempt
        if (!expectsWork.getAndSet(false) && isQuiet() && gate.state() == State.CLOSED) return LONGEST_SLEEP;
        var due = claim(free, receiver);
        lacksProbe = due.claims().isEmpty() && gate.state() == State.HALF_OPEN;
        if (!due.claims().isEmpty()) return SHORTEST_SLEEP;
        return untilNext(due.untilNext());
    }

    /** A quarter of the concurrency is always allowed, so that one large message does not hold up all others. */
    private boolean holdsTooMuch() {
        if (held.size() < Math.max(2, window.wide() / 8)) return false;
        long bytes = 0;
        for (var claim : held.values()) bytes += claim.message().incoming().body().length;
        return bytes >= MOST_BYTES;
    }

    private Returns.Due claim(int limit, Receiver receiver) throws SQLException {
        boolean hasTurn = gates.isolation().takeTurn();
        try {
            var due = returns.claim(queue, limit, hasTurn ? 1 : 0, LEASE);
            mayHaveMore = due.claims().size() >= limit;
            for (var claim : due.claims()) {
                ofDeliveries.remove(claim.id());
                var message = hold(claim);
                if (claim.suspectedPoison()) hasTurn = false; // the claim has the turn now
                handOver(message, receiver);
            }
            return due;
        } finally {
            if (hasTurn) gates.isolation().giveTurnBack();
        }
    }

    private static void handOver(InboundMessage message, Receiver receiver) {
        try {
            receiver.submit(message);
        } catch (RuntimeException | Error e) { // the receiver may have it, or not
            message.abandon();
            throw e;
        }
    }

    /** Returns 1 if a returned message must test a half-open breaker, because the broker may have none. */
    private int probes() {
        return gate.state() == State.HALF_OPEN && held.isEmpty() ? 1 : 0;
    }

    /** Retries messages at once that failed because of an outage that is over. */
    private void retryAfterOutage() throws SQLException {
        var outage = outageOver.getAndSet(null);
        if (outage == null) return;
        try {
            int due = returns.retryNow(queue, outage.plus(BEFORE_IT_OPENED));
            expectsWork.set(true);
            log.info("circuit breaker closed, queue={} retriedNow={}", queue, due);
        } catch (SQLException | RuntimeException | Error e) {
            outageOver.compareAndSet(null, outage);
            throw e;
        }
    }

    private static Duration untilNext(@Nullable Duration untilNext) {
        if (untilNext == null || untilNext.compareTo(LONGEST_SLEEP) > 0) return LONGEST_SLEEP;
        if (untilNext.isZero()) return NOT_FOR_US; // another instance has it, or it waits for an earlier message
        return untilNext.compareTo(SHORTEST_SLEEP) > 0 ? untilNext : SHORTEST_SLEEP;
    }
}
