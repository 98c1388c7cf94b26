package dev.tidings.internal.change;

import dev.tidings.internal.consumer.Inlet;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.Environment;
import dev.tidings.spi.IncomingMessage;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the first messages of a former queue. It gives each to the consumer of its heir, under that queue's name.
 * If one is not settled, the pass ends, and all that are left return together, so that they keep their order.
 */
final class Drain {
    /** Returned messages are not counted, and others may expire. So a pass also ends when nothing comes. */
    private static final Duration QUIET = Duration.ofMillis(250);

    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(20);
    private static final int SMALLEST_PREFETCH = 64;

    private final Heirs heirs;
    private final Map<String, Inlet.Tap> taps;
    private final long count;
    private final Environment environment;
    private final Queue<Passed> withoutHeir = new ConcurrentLinkedQueue<>();

    // Guarded by this.
    private final Set<Passed> unsettled = new HashSet<>();
    private long delivered;
    private long fresh;
    private long lastNews;
    private boolean isOver;

    /** @param count the messages that wait while the queue has no consumer */
    Drain(Heirs heirs, Map<String, Inlet.Tap> taps, long count, Environment environment) {
        this.heirs = heirs;
        this.taps = taps;
        this.count = count;
        this.environment = environment;
        this.lastNews = environment.nanoTime();
    }

    /**
     * Returns whether all counted messages are known to be settled.
     *
     * @param parking stores a message for which this version has no consumer
     * @param rest waits a moment, and throws if the pass must end
     */
    boolean run(Broker broker, Consumer<Delivery> parking, Runnable rest) {
        var consumption = broker.consume(heirs.former(), prefetch(), this::receive);
        try {
            while (goesOn()) {
                for (var each : List.copyOf(withoutHeir)) {
                    if (each.open()) parking.accept(each);
                    withoutHeir.remove().ack();
                }
                rest.run();
            }
            return isComplete();
        } finally {
            end();
            consumption.giveBack();
        }
    }

    /** All consumers of an ordered queue need the same prefetch. */
    private int prefetch() {
        int largest = SMALLEST_PREFETCH;
        for (var tap : taps.values()) {
            if (tap.isOrdered()) return tap.prefetch();
            largest = Math.max(largest, tap.prefetch());
        }
        return largest;
    }

    private void receive(Delivery delivery) {
        var message = delivery.message();
        var queues = heirs.queuesFor(message.properties().type(), message.exchange(), message.routingKey());
        var shared = new SharedDelivery(delivery, queues.size());
        var copies = queues.stream()
                .map(queue -> new Passed(shared.forOne(), queue, taps.get(queue)))
                .toList();
        if (!admits(copies)) return;
        for (var passed : copies)
            if (passed.tap == null) withoutHeir.add(passed);
            else passed.tap.accept(passed);
    }

    /** A lost ack brings a message again, so only first deliveries count. */
    private synchronized boolean admits(List<Passed> copies) {
        isOver |= taps.values().stream().anyMatch(Inlet.Tap::isClosed);
        if (isOver || fresh >= count) return false;
        delivered++;
        if (!copies.getFirst().redelivered()) fresh++;
        return unsettled.addAll(copies);
    }

    private boolean goesOn() {
        for (var each : unsettled()) if (!each.open() && !each.isAcking) settled(each, false);
        synchronized (this) {
            if (!unsettled.isEmpty()) return true;
            if (fresh >= count) return false;
            isOver |= environment.nanoTime() - lastNews > (delivered < count ? LONGEST_SILENCE : QUIET).toNanos();
            return !isOver;
        }
    }

    private synchronized List<Passed> unsettled() {
        return List.copyOf(unsettled);
    }

    private synchronized void settled(Passed passed, boolean isDone) {
        if (unsettled.remove(passed) && !isDone) isOver = true;
        lastNews = environment.nanoTime();
    }

    private synchronized boolean isComplete() {
        return !isOver;
    }

    private synchronized void end() {
        isOver = true;
    }

    private final class Passed implements Delivery {
        private final Delivery delivery;
        private final IncomingMessage message;
        private final Inlet.@Nullable Tap tap;
        private volatile boolean isAcking;

        Passed(Delivery delivery, String queue, Inlet.@Nullable Tap tap) {
            var came = delivery.message();
            this.delivery = delivery;
            this.message =
                    new IncomingMessage(queue, came.exchange(), came.routingKey(), came.properties(), came.body());
            this.tap = tap;
        }

        @Override
        public IncomingMessage message() {
            return message;
        }

        @Override
        public boolean redelivered() {
            return delivery.redelivered();
        }

        @Override
        public boolean open() {
            return delivery.open() && (tap == null || !tap.isGivenBack());
        }

        /** The pass must neither take an acked delivery for a lost one, nor end before the ack. */
        @Override
        public void ack() {
            boolean isOpen = open();
            isAcking = isOpen;
            try {
                if (isOpen) delivery.ack();
            } finally {
                settled(this, isOpen);
            }
        }

        @Override
        public void requeue() {
            settled(this, false);
        }
    }
}
