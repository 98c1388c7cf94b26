package dev.tidings.postgres.internal.queues;

import dev.tidings.internal.broker.PrefetchWindow;
import dev.tidings.internal.publish.Copy;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One row of the table {@code consumer}, with its unsettled deliveries and its gathered acks. It gets
 * messages from the reader, or from {@link OwnConsumers} during a loan, but never from both at once. Thread-safe.
 */
final class BrokerConsumer {

    private static final Logger log = LoggerFactory.getLogger(PostgresBroker.class);
    private static final int LARGEST_TAKE = 512;

    /** How long work may wait for more. Deleting many rows costs little more than deleting one. */
    static final Duration LINGER = Duration.ofMillis(20);

    private static final long LONGEST_AWAIT_NANOS = Duration.ofMillis(25).toNanos();
    private static final int PAUSES_PER_AWAIT = 20;
    private static final long ASKS_FOR_TURN_NANOS = Duration.ofMillis(250).toNanos();

    /** @param bindings null unless the queue is temporary */
    record Request(
            BrokerSession session,
            UUID id,
            String address,
            boolean isExclusive,
            @Nullable Set<Topology.Binding> bindings) {}

    /** A consumer's part of one statement. */
    record Turn(BrokerConsumer consumer, List<Long> acks, List<Long> requeues, int wanted) {}

    /** A message that is taken, but not read yet. */
    record Claim(BrokerConsumer consumer, long id, boolean isRedelivered) {}

    private final BrokerConsumption consumption;
    private final PrefetchWindow window;
    private final Request request;
    private final long queue;
    private final Runnable changed;
    private volatile boolean hasEnded;

    // Guarded by this.
    private final List<Long> acks = new ArrayList<>();
    private final List<Long> requeues = new ArrayList<>();
    private long firstAckAt;
    private int unsettled;
    private int unsettledFromMemory;
    private boolean expectsMessages = true;
    private boolean hasTurn; // once it has, it keeps it
    private boolean hasBacklog;
    private boolean isTaking;
    private boolean isLent;
    private boolean isShared = true;
    private long mayAwaitAt = System.nanoTime();
    private long mayAskAt = System.nanoTime();

    BrokerConsumer(BrokerConsumption consumption, Request request, long queue, Runnable changed) {
        this.consumption = consumption;
        this.window = consumption.window();
        this.request = request;
        this.queue = queue;
        this.changed = changed;
    }

    UUID id() {
        return request.id();
    }

    long queue() {
        return queue;
    }

    String name() {
        return consumption.name();
    }

    String address() {
        return request.address();
    }

    boolean hasSession() {
        return request.session().isOpen();
    }

    void endSession() {
        request.session().end();
    }

    boolean isExclusive() {
        return request.isExclusive();
    }

    boolean isOpen() {
        return !hasEnded && !consumption.isGivenBack() && hasSession();
    }

    void end() {
        hasEnded = true;
    }

    synchronized void expectMessages() {
        expectsMessages = true;
    }

    /**
     * Hears of new rows, and returns whether it wants them. Most of the time, a consumer that waits for its turn would ask in
     * vain. The heartbeat finds what it ignores.
     */
    synchronized boolean announced() {
        if (isExclusive() && !hasTurn) {
            if (System.nanoTime() - mayAskAt < 0) return false;
            mayAskAt = System.nanoTime() + ASKS_FOR_TURN_NANOS;
        }
        expectsMessages = true;
        return true;
    }

    synchronized boolean hasWork() {
        return !acks.isEmpty() || !requeues.isEmpty() || wanted() > 0;
    }

    /** Other work can wait a moment, so that more of it shares a statement. */
    synchronized boolean hasUrgentWork() {
        return 2 * wanted() >= Math.min(window.size(), LARGEST_TAKE);
    }

    /** Returns whether only the row is left to delete. */
    synchronized boolean isFinished() {
        return !hasWork() && (!isOpen() || (consumption.isClosed() && unsettled == 0));
    }

    private int wanted() {
        return expectsMessages && !isLent && !consumption.isClosed() && !hasEnded
                ? Math.clamp(window.size() - unsettled, 0, LARGEST_TAKE)
                : 0;
    }

    synchronized Turn nextTurn() {
        boolean acksWait = hasUrgentWork() && System.nanoTime() - firstAckAt < LINGER.toNanos();
        var turn = new Turn(this, acksWait ? List.of() : List.copyOf(acks), List.copyOf(requeues), wanted());
        if (!acksWait) acks.clear();
        requeues.clear();
        isTaking = turn.wanted() > 0;
        if (isTaking) expectsMessages = false;
        return turn;
    }

    synchronized List<Claim> took(Turn turn, List<Long> ids, int redelivered) {
        unsettled += ids.size();
        expectsMessages |= !hasTurn && !ids.isEmpty() && isExclusive(); // it may have ignored later rows
        hasTurn |= !ids.isEmpty();
        if (turn.wanted() > 0) hasBacklog = ids.size() == turn.wanted();
        expectsMessages |= hasBacklog;
        return IntStream.range(0, ids.size())
                .mapToObj(i -> new Claim(this, ids.get(i), i < redelivered))
                .toList();
    }

    /** Reports that the messages of the last turn are delivered. */
    synchronized void turnEnded() {
        isTaking = false;
        notifyAll();
    }

    /** Sets whether other instances consume the queue. */
    synchronized void setShared(boolean isShared) {
        this.isShared = isShared;
    }

    /** Returns whether a new row would wait anyway. */
    synchronized boolean isBehind() {
        return hasBacklog && (!isShared || isExclusive());
    }

    synchronized boolean isLendable() {
        return hasTurn && isOpen() && !consumption.isClosed();
    }

    /**
     * Now and then lets the earlier rows pass. Under a steady load, each would otherwise force the next message onto its way.
     *
     * @param untilSettled false to wait only for their delivery
     */
    synchronized void awaitRows(boolean untilSettled) {
        long began = System.nanoTime();
        if (began - mayAwaitAt < 0 || !isCatchingUp(untilSettled)) return;
        try {
            while (isCatchingUp(untilSettled) && System.nanoTime() - began < LONGEST_AWAIT_NANOS)
                TimeUnit.NANOSECONDS.timedWait(this, began + LONGEST_AWAIT_NANOS - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        mayAwaitAt = began + PAUSES_PER_AWAIT * Math.min(System.nanoTime() - began, LONGEST_AWAIT_NANOS);
    }

    private boolean isCatchingUp(boolean untilSettled) {
        return !hasBacklog && (isTaking || hasUrgentWork() || (untilSettled && hasUnsettledRows()));
    }

    /** A delivery from memory may get a lower id than these, and would then come again before them. */
    synchronized boolean hasUnsettledRows() {
        return unsettled > unsettledFromMemory;
    }

    /** Returns the room for deliveries, and keeps the reader from taking until {@link #endLoan}. 0 if rows may wait. */
    synchronized int borrow() {
        // Half of the prefetch waits for a thread, which another instance may have.
        int most = isShared && !isExclusive() ? Math.ceilDiv(window.wide(), 2) : window.size();
        int room = expectsMessages || isTaking ? 0 : Math.max(0, most - unsettled);
        isLent = room > 0;
        return room;
    }

    synchronized void endLoan() {
        if (isLent && (expectsMessages || hasEnded)) changed.run();
        isLent = false;
    }

    /** Call it during a loan. */
    void hand(Delivery delivery) {
        synchronized (this) {
            unsettled++;
            if (delivery instanceof HandedDelivery) unsettledFromMemory++;
        }
        deliver(delivery);
    }

    /** Delivers rows that were taken during a loan. */
    void deliver(long firstId, List<Publish> taken) {
        long id = firstId;
        for (var each : taken)
            hand(new RowDelivery(new Claim(this, id++, false), each.arrivingAt(this), new AtomicBoolean()));
    }

    void deliver(Claim claim, @Nullable IncomingMessage message) {
        if (message == null) settle(claim.id(), true);
        else deliver(new RowDelivery(claim, message, new AtomicBoolean()));
    }

    /** If the receiver fails, all deliveries return together, which keeps their order. */
    @SuppressWarnings("CatchingUnchecked") // the other consumers must go on
    private void deliver(Delivery delivery) {
        try {
            if (consumption.isClosed()) delivery.requeue();
            else if (isOpen()) consumption.receiver().accept(delivery);
        } catch (RuntimeException | Error e) {
            end();
            log.error("receiver failed; its messages come again, queue={}", name(), e);
        }
    }

    synchronized void settleKept(long id, boolean isDone) {
        unsettledFromMemory--;
        settle(id, isDone);
    }

    synchronized void settleWithoutRow() {
        unsettledFromMemory--;
        unsettled--;
        window.ended();
        if (expectsMessages || isFinished()) changed.run();
    }

    private synchronized void settle(long id, boolean isDone) {
        if (!isOpen()) return;
        boolean hadWork = hasWork();
        boolean wasUrgent = hasUrgentWork();
        if (acks.isEmpty()) firstAckAt = System.nanoTime();
        (isDone ? acks : requeues).add(id);
        unsettled--;
        if (isDone) window.ended();
        if (!hasUnsettledRows()) notifyAll();
        if (!isDone) expectsMessages = true;
        if (!hadWork || wasUrgent != hasUrgentWork()) changed.run();
    }

    private record RowDelivery(Claim claim, IncomingMessage message, AtomicBoolean isSettled) implements Delivery {

        @Override
        public boolean redelivered() {
            return claim.isRedelivered() || Copy.REPEATED.marks(message.properties());
        }

        @Override
        public boolean open() {
            return claim.consumer().isOpen();
        }

        @Override
        public void ack() {
            if (!isSettled.getAndSet(true)) claim.consumer().settle(claim.id(), true);
        }

        @Override
        public void requeue() {
            if (!isSettled.getAndSet(true)) claim.consumer().settle(claim.id(), false);
        }
    }
}
