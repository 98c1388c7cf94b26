package dev.tidings.internal.consumer;

import dev.tidings.Ordering;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.consumer.intake.MixedReturns;
import dev.tidings.internal.consumer.intake.PeerSubjects;
import dev.tidings.internal.consumer.intake.QueueOrder;
import dev.tidings.internal.store.OrderRecords.Turn;
import dev.tidings.internal.store.OrderRecords.Wish;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this instance may read a queue, and whether it is the only reader (ADR 56). Events without a link
 * have only the order of the broker, which several readers would lose. Thread-safe.
 */
final class QueueTurn {

    static final Duration LEASE = Duration.ofSeconds(10);

    /** A program without Tidings may send rarely, and never gets links. */
    private static final Duration AFTER_PEER = Duration.ofDays(30);

    /** A publisher with Tidings sends links after its upgrade. */
    private static final Duration AFTER_TIDINGS = Duration.ofHours(1);

    private static final long NOTES_NEED_EVERY = Duration.ofMinutes(1).toNanos();

    enum Reading {
        /** Another instance has the turn, or the store has not answered. */
        NONE,

        /** All instances read. */
        SHARED,

        /** Only this instance reads, until the first messages show whether the queue needs turns. */
        ON_TRIAL,

        /** Only this instance reads, because it has the turn. */
        IN_TURN,

        /** The broker gives each subject to one instance. */
        BY_BROKER
    }

    private final String queue;
    private final QueueOrder order;
    private final Broker broker;
    private final Environment environment;
    private final boolean isPartitioned;
    private volatile Runnable changed = () -> {};
    private volatile Runnable hasNews = () -> {};
    private volatile boolean isPlain;
    /** A trial has begun this consumption, and the store has not yet let the other instances read. */
    private volatile boolean isFirstReader;

    // Guarded by this.
    private final Set<String> unproven = new TreeSet<>();
    private final Set<String> proven = new TreeSet<>();
    private final Set<String> unlinked = new TreeSet<>();
    private Duration neededFor = Duration.ZERO;
    private @Nullable Long notedNeedAt;
    private boolean isInStore;
    private boolean isKnown;
    private boolean isNeeded;
    private boolean wants = true;
    private boolean mayHold;
    private @Nullable Long heldSince;
    private boolean hasLapsed;
    private boolean readsAlone;
    private boolean hasMisfit;
    private boolean wasShared;
    private @Nullable MixedReturns mixed;

    QueueTurn(String queue, QueueOrder order, Broker broker, Environment environment) {
        this.queue = queue;
        this.order = order;
        this.broker = broker;
        this.environment = environment;
        this.isPartitioned = !broker.capabilities().contains(Broker.Capability.SHARED_MESSAGES);
    }

    /** @param changed must not block */
    void onChange(Runnable changed) {
        this.changed = changed;
    }

    /** @param hasNews runs when the store should hear of this instance soon; must not block */
    void onNews(Runnable hasNews) {
        this.hasNews = hasNews;
    }

    /** Returns whether the store decides who reads. */
    boolean isOfStore() {
        if (order.ordering() == Ordering.NONE || isPartitioned) return false;
        return !order.isAsked() || broker.admin().turns().areNeeded(queue);
    }

    String queue() {
        return queue;
    }

    /** Reports that the store knows the bindings of the queue. Without their starts, no link can be followed. */
    void storeHasQueue() {
        synchronized (this) {
            isInStore = true;
        }
        changed.run();
    }

    synchronized Reading reading() {
        if (order.predecessors() != null && !isInStore) return Reading.NONE;
        if (!isOfStore()) return order.ordering() == Ordering.NONE ? Reading.SHARED : Reading.BY_BROKER;
        if (!isKnown) return Reading.NONE;
        boolean needsTurns = order.isAsked() || isNeeded || neededFor.isPositive();
        if (!needsTurns && unproven.isEmpty()) return Reading.SHARED;
        if (!hasLease()) return Reading.NONE;
        return needsTurns ? Reading.IN_TURN : Reading.ON_TRIAL;
    }

    private boolean hasLease() {
        return heldSince != null && environment.nanoTime() - heldSince <= LEASE.toNanos() / 10 * 9;
    }

    /**
     * Returns whether a consumption must wait until the broker shows no other consumer. A trial does that only after a
     * lapse, so that it can run beside an earlier release.
     */
    synchronized boolean awaitsOthers(Reading reading) {
        return reading == Reading.IN_TURN || (reading == Reading.ON_TRIAL && hasLapsed);
    }

    /** Reports a new consumption. */
    synchronized void began(Reading reading) {
        readsAlone = reading == Reading.ON_TRIAL || reading == Reading.IN_TURN;
        isFirstReader = reading == Reading.ON_TRIAL;
        update();
    }

    /** Returns whether no other instance has read the queue since the consumption began. */
    synchronized boolean readsAlone() {
        update();
        return readsAlone;
    }

    private void update() {
        var now = reading();
        readsAlone &= now == Reading.ON_TRIAL || now == Reading.IN_TURN;
        isFirstReader &= hasLease();
        isPlain = now == Reading.SHARED;
    }

    /** Sets whether this instance can read the queue. If not, it leaves the turn to another. */
    void want(boolean wants) {
        synchronized (this) {
            if (this.wants == wants) return;
            this.wants = wants;
            if (!wants) heldSince = null;
            update();
            if (isPlain || !isOfStore()) return;
        }
        hasNews.run();
    }

    /**
     * Looks at a delivery when it arrives. It decodes one without a link, unless all instances read.
     *
     * @param isBusy whether all workers have work. The other instances must help then, also if an exchange is unproven
     */
    void arrived(InboundMessage delivery, boolean isBusy) {
        boolean isBacklog = isFirstReader && noteBacklog(delivery);
        if (isPlain || !order.isDefault()) return;
        var returns = returnsWith(delivery);
        if (order.needsTurn(delivery)) {
            if (returns != null) delivery.cameMixed(returns);
            if (isPartitioned || need(delivery)) delivery.cameInTurn();
        } else if (!isPartitioned && (isBusy || order.provesExchange(delivery))) {
            // The next renewal brings the proof, so that more of a backlog comes to one reader.
            if (prove(delivery.incoming().exchange(), isBusy) && !isBacklog) hasNews.run();
        }
    }

    /** Returned messages come first. So the first other one that the only reader gets is behind all mixed ones. */
    private synchronized @Nullable MixedReturns returnsWith(InboundMessage delivery) {
        if (mixed == null || !delivery.open() || !readsAlone()) return null; // a closed one is of a former consumption
        if (!delivery.redelivered()) mixed = null;
        return mixed;
    }

    /**
     * An event from before the start of its binding may follow one that the queue has never got. Only the first reader can
     * tell that at once. Returns whether this is such an event.
     */
    private synchronized boolean noteBacklog(InboundMessage delivery) {
        update();
        if (!isFirstReader || delivery.redelivered() || !order.isOlderThanBinding(delivery)) return false;
        delivery.cameAfterAllEarlier();
        return true;
    }

    /** Returns false if the delivery must return to its queue, because it has needed a turn. */
    boolean admits(InboundMessage delivery) {
        if (delivery.claim() != null || delivery.isInTurn() || !delivery.open() || !order.needsTurn(delivery))
            return true;
        synchronized (this) {
            readsAlone = false;
            hasMisfit = true;
        }
        need(delivery);
        changed.run();
        return false;
    }

    /** Returns whether a delivery was not admitted since the last call. */
    synchronized boolean takeMisfit() {
        boolean had = hasMisfit;
        hasMisfit = false;
        return had;
    }

    /** Returns whether this proof ends the trial. */
    private synchronized boolean prove(String exchange, boolean isBusy) {
        var shown = isBusy && reading() == Reading.ON_TRIAL ? Set.copyOf(unproven) : Set.of(exchange);
        if (!unproven.removeAll(shown)) return false;
        proven.addAll(shown);
        unlinked.removeAll(shown);
        update();
        return isPlain;
    }

    /** Returns whether this instance may handle the event. */
    private boolean need(InboundMessage event) {
        var message = event.decoded();
        boolean isAlone;
        synchronized (this) {
            isAlone = readsAlone();
            long now = environment.nanoTime();
            if (isNeeded && notedNeedAt != null && now - notedNeedAt < NOTES_NEED_EVERY) return isAlone;
            notedNeedAt = now;
            var lasting = message == null || PeerSubjects.isOfPeer(message) ? AFTER_PEER : AFTER_TIDINGS;
            if (lasting.compareTo(neededFor) > 0) neededFor = lasting;
            unlinked.add(event.incoming().exchange());
            update();
        }
        changed.run();
        hasNews.run();
        return isAlone;
    }

    /**
     * Returns null if the store need not hear of this queue.
     *
     * @param isInTurns whether the store has said that the queue has one reader
     */
    synchronized @Nullable Wish wish(boolean isInTurns) {
        if (!isOfStore() || (reading() == Reading.SHARED && !isInTurns && proven.isEmpty() && !mayHold)) return null;
        mayHold |= wants;
        isFirstReader &= proven.isEmpty();
        return new Wish(queue, wants, order.isAsked(), Set.copyOf(proven), Set.copyOf(unlinked), neededFor);
    }

    /** Returns whether the next wish may let the other instances read. */
    synchronized boolean endsTrial() {
        return !proven.isEmpty();
    }

    /** Returns whether this answer lets the instance read after another one. */
    synchronized boolean beginsWith(Turn turn) {
        return reading() == Reading.NONE
                && (turn.isHeld() || (!turn.isNeeded() && turn.unproven().isEmpty()));
    }

    /** Returns the wish that releases the turn, or null. */
    @Nullable
    Wish lastWish() {
        want(false);
        synchronized (this) {
            return mayHold || neededFor.isPositive() || !proven.isEmpty() ? wish(true) : null;
        }
    }

    /** Returns whether this instance waits for the turn. */
    synchronized boolean standsBy() {
        return wants && reading() == Reading.NONE;
    }

    /** @param askedAt read before the question, so that the lease ends here before it ends in the store */
    void answered(Wish wish, Turn turn, long askedAt) {
        Reading before;
        Reading after;
        synchronized (this) {
            update();
            before = reading();
            proven.removeAll(wish.proven());
            unlinked.removeAll(wish.unlinked());
            if (neededFor.equals(wish.neededFor())) neededFor = Duration.ZERO;
            unproven.clear();
            unproven.addAll(turn.unproven());
            unproven.removeAll(proven);
            isKnown = true;
            isNeeded = turn.isNeeded();
            hasLapsed = turn.hasLapsed();
            noteSharing(turn);
            mayHold = turn.isHeld();
            heldSince = turn.isHeld() && wants ? Long.valueOf(askedAt) : null;
            isFirstReader &= !turn.unproven().isEmpty();
            update();
            after = reading();
        }
        if (after != before) changed.run();
    }

    /** The holder may wait long for the former readers. A later one gets what a single reader has given back. */
    private void noteSharing(Turn turn) {
        if (turn.wasShared() && !wasShared && !broker.admin().turns().keepsPlaces())
            mixed = new MixedReturns(environment);
        else if (!turn.wasShared() && !turn.isHeld()) mixed = null;
        wasShared = turn.wasShared();
    }
}
