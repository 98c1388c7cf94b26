package dev.tidings.internal.consumer.intake;

import dev.tidings.spi.Delivery;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** The deliveries that a consumer has got from the broker and has not finished. Thread-safe. */
public final class HeldDeliveries {

    private final MessageReader reader;
    private final Runnable emptied;
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicInteger adopted = new AtomicInteger();
    private final Set<InboundMessage.FromBroker> redelivered = new LinkedHashSet<>(); // guarded by this
    private volatile WayBack wayBack;
    private volatile boolean areLeaving;
    private volatile boolean recalled;
    private volatile boolean stalled;

    /** @param emptied runs when the last recalled delivery has ended; must not block */
    public HeldDeliveries(MessageReader reader, WayBack wayBack, Runnable emptied) {
        this.reader = reader;
        this.wayBack = wayBack;
        this.emptied = emptied;
    }

    /** Holds a delivery until its message has {@linkplain InboundMessage#ended() ended}. */
    public InboundMessage add(Delivery delivery, long nanoTime) {
        var message = new InboundMessage.FromBroker(delivery, reader, this, nanoTime);
        count.incrementAndGet();
        if (delivery.redelivered()) noteRedelivered(message);
        return message;
    }

    private synchronized void noteRedelivered(InboundMessage.FromBroker message) {
        redelivered.removeIf(earlier -> !earlier.open());
        redelivered.add(message);
    }

    public int count() {
        return count.get();
    }

    /** Returns whether a message is under way whose place in the order only this instance knows. */
    public boolean hasAdopted() {
        return adopted.get() > 0;
    }

    /** Sets whether the deliveries must leave this instance without an attempt. */
    public void recall(boolean recalled) {
        this.recalled = recalled;
    }

    /** Lets no further attempt begin. The deliveries stay unsettled, and return with their consumption. */
    public void leave() {
        areLeaving = true;
    }

    public boolean areLeaving() {
        return areLeaving;
    }

    /** Changes the way back, when the consumer begins to rely on the order of its queue. */
    public void wayBack(WayBack other) {
        wayBack = other;
    }

    /** Returns whether an attempt had to wait for an outage since a delivery was last settled. */
    public boolean isStalled() {
        return stalled;
    }

    /**
     * Returns the unsettled messages that the broker has taken back before, in the order of their arrival. The caller
     * settles them: {@link InboundMessage#giveBack()} does nothing until {@link InboundMessage#reserve} ends that.
     */
    public synchronized List<InboundMessage> reserveRedelivered() {
        var reserved = new ArrayList<InboundMessage>();
        for (var message : redelivered) {
            message.reserve(true);
            reserved.add(message);
        }
        return reserved;
    }

    public WayBack wayBack() {
        return wayBack;
    }

    public boolean isRecalled() {
        return recalled;
    }

    void adopted(int change) {
        adopted.addAndGet(change);
    }

    void stalled() {
        stalled = true;
    }

    void settled(InboundMessage.FromBroker message) {
        if (stalled) stalled = false;
        if (message.redelivered()) forget(message);
    }

    void ended(InboundMessage.FromBroker message) {
        if (message.redelivered() && !message.open()) forget(message);
        if (count.decrementAndGet() == 0 && (recalled || areLeaving)) emptied.run();
    }

    private synchronized void forget(InboundMessage.FromBroker message) {
        redelivered.remove(message);
    }
}
