package dev.tidings.postgres.internal.queues;

import dev.tidings.spi.Delivery;
import dev.tidings.spi.IncomingMessage;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A delivery from the publisher's memory. The publisher keeps its copy until this one is acknowledged, or has got a row.
 * Thread-safe.
 */
final class HandedDelivery implements Delivery {

    private final BrokerConsumer consumer;
    private final Publish publish;
    private final IncomingMessage message;
    private final CompletableFuture<Boolean> isSafe = new CompletableFuture<>();

    // Guarded by this.
    private Stage stage = Stage.IN_MEMORY;
    private @Nullable Boolean isAck; // null until it is settled
    private long id;

    private enum Stage {
        IN_MEMORY,
        STORING,
        STORED,
        /** It needs no row, or the publisher sends it again. */
        WITHOUT_ROW
    }

    HandedDelivery(BrokerConsumer consumer, Publish publish) {
        this.consumer = consumer;
        this.publish = publish;
        this.message = publish.arrivingAt(consumer);
    }

    BrokerConsumer consumer() {
        return consumer;
    }

    Publish publish() {
        return publish;
    }

    /** Tells whether the publisher may delete its copy. */
    CompletableFuture<Boolean> isSafe() {
        return isSafe;
    }

    @Override
    public IncomingMessage message() {
        return message;
    }

    @Override
    public boolean redelivered() {
        return false;
    }

    @Override
    public boolean open() {
        return consumer.isOpen();
    }

    @Override
    public void ack() {
        if (settle(true)) isSafe.complete(true);
    }

    @Override
    public void requeue() {
        var unused = settle(false);
    }

    /** Returns whether this has ended the delivery without a row. */
    private synchronized boolean settle(boolean acks) {
        if (isAck != null || !open()) return false;
        isAck = acks;
        enter(acks && stage == Stage.IN_MEMORY ? Stage.WITHOUT_ROW : stage);
        return stage == Stage.WITHOUT_ROW;
    }

    /** Returns false if it needs no row any more. */
    synchronized boolean beginStoring() {
        if (stage == Stage.IN_MEMORY) stage = Stage.STORING;
        return stage == Stage.STORING;
    }

    void stored(long rowId) {
        synchronized (this) {
            id = rowId;
            enter(Stage.STORED);
        }
        isSafe.complete(true);
    }

    void giveUp() {
        isSafe.complete(false);
        synchronized (this) {
            if (stage == Stage.IN_MEMORY) enter(Stage.WITHOUT_ROW);
        }
    }

    private void enter(Stage next) {
        stage = next;
        if (isAck == null) return;
        if (next == Stage.STORED) consumer.settleKept(id, isAck);
        if (next == Stage.WITHOUT_ROW) consumer.settleWithoutRow();
    }
}
