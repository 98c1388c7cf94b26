package dev.tidings.internal.consumer;

import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects a consumer with its queue. While it is held, the consumer works as usual, but gets nothing from that queue. A
 * move can bring it the deliveries of a former one. Thread-safe.
 */
public final class Inlet implements Source {
    private final QueueSubscription subscription;
    private final Broker broker;
    private final ReentrantLock lock = new ReentrantLock();
    private boolean isHeld; // guarded by lock
    private volatile @Nullable Tap tap;

    Inlet(QueueSubscription subscription, Broker broker) {
        this.subscription = subscription;
        this.broker = broker;
    }

    public boolean isOrdered() {
        return subscription.isOrdered();
    }

    /** Call it before the consumer starts. */
    public void hold() {
        locked(() -> isHeld = true);
    }

    /** Idempotent. */
    public void open() {
        locked(() -> {
            var waiting = tap();
            if (isHeld && waiting != null) waiting.connect();
            isHeld = false;
        });
    }

    /** Returns null while the consumer fetches nothing, as during a pause. */
    public @Nullable Tap tap() {
        var last = tap;
        return last == null || last.isClosed ? null : last;
    }

    @Override
    public Broker.Consumption consume(int prefetch, boolean isInOrder, Consumer<Delivery> receiver) {
        var next = new Tap(prefetch, isInOrder, receiver);
        locked(() -> {
            if (!isHeld) next.connect();
            tap = next;
        });
        return next;
    }

    private void locked(Runnable step) {
        lock.lock();
        try {
            step.run();
        } finally {
            lock.unlock();
        }
    }

    /** One consumption, as the consumer sees it. */
    public final class Tap implements Broker.Consumption {
        private final int prefetch;
        private final boolean isInOrder;
        private final Consumer<Delivery> receiver;
        private Broker.@Nullable Consumption ofQueue; // guarded by lock
        private volatile boolean isClosed;
        private volatile boolean isGivenBack;

        private Tap(int prefetch, boolean isInOrder, Consumer<Delivery> receiver) {
            this.isInOrder = isInOrder;
            this.prefetch = prefetch;
            this.receiver = receiver;
        }

        private void connect() {
            var admin = broker.admin();
            if (!isInOrder)
                admin.prefetches()
                        .announce(
                                subscription.queue(),
                                () -> subscription.concurrency() == 1
                                        || admin.turns().isTaken(subscription.queue()));
            ofQueue = broker.consume(subscription.queue(), prefetch, receiver);
        }

        public int prefetch() {
            return prefetch;
        }

        public boolean isOrdered() {
            return isInOrder;
        }

        public boolean isClosed() {
            return isClosed;
        }

        public boolean isGivenBack() {
            return isGivenBack;
        }

        /** Does not block. */
        public void accept(Delivery delivery) {
            receiver.accept(delivery);
        }

        @Override
        public void close() {
            end(Broker.Consumption::close);
        }

        @Override
        public void giveBack() {
            isGivenBack = true;
            end(Broker.Consumption::giveBack);
        }

        private void end(Consumer<Broker.Consumption> how) {
            locked(() -> {
                isClosed = true;
                if (ofQueue != null) how.accept(ofQueue);
            });
        }
    }
}
