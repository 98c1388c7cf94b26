package dev.tidings.kafka.internal.consumer;

import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.Environment;
import dev.tidings.spi.IncomingMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the fetched records of one queue to its consumptions, partition by partition in turn. It has a thread of its
 * own, so that neither a poll nor a commit holds up deliveries. Thread-safe.
 */
public final class Dispatcher {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    /** Fetching pauses above this number of waiting bytes. */
    private static final long FULL = 2 << 20;

    private static final Duration AFTER_FAILURE = Duration.ofMillis(100);

    private final String queue;
    private final BackgroundTask task;
    private final ReentrantLock lock = new ReentrantLock(); // guards the fields below, and the partitions
    private final Condition mayDeliver = lock.newCondition();
    private final Condition needsReader = lock.newCondition();
    private final List<Partition> partitions = new ArrayList<>();
    private final List<Outlet> outlets = new ArrayList<>();
    private int turn;
    private @Nullable BooleanSupplier awaited; // by the reader

    Dispatcher(String queue) {
        this.queue = queue;
        this.task = BackgroundTask.of(
                queue + "-deliveries",
                Environment.system(),
                new FailurePauses(AFTER_FAILURE, AFTER_FAILURE),
                this::deliver);
    }

    public Broker.Consumption consume(int prefetch, Consumer<Delivery> receiver) {
        if (prefetch < 1 || prefetch > 65_535)
            throw new IllegalArgumentException("prefetch must be 1 to 65535, not " + prefetch);
        var outlet = new Outlet(prefetch, receiver);
        change(() -> outlets.add(outlet));
        task.start();
        return outlet;
    }

    /** Returns the prefetch of all running consumptions; 0 without any. */
    int prefetch() {
        return read(() -> outlets.stream()
                .filter(each -> each.isRunning)
                .mapToInt(each -> each.prefetch)
                .sum());
    }

    /** Changes partitions under the lock. */
    void change(Runnable step) {
        lock.lock();
        try {
            step.run();
            mayDeliver.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Reads partitions under the lock. */
    <T> T read(Supplier<T> question) {
        lock.lock();
        try {
            return question.get();
        } finally {
            lock.unlock();
        }
    }

    void add(Partition partition) {
        change(() -> partitions.add(partition));
    }

    boolean any(Predicate<Partition> test) {
        return read(() -> partitions.stream().anyMatch(test));
    }

    long waiting() {
        return read(() -> partitions.stream().mapToLong(Partition::waiting).sum());
    }

    /** Fenced records do not count, because they wait for records that may not be fetched yet. */
    boolean isFull() {
        return read(() -> {
            long bytes = 0;
            for (var partition : partitions)
                if (!partition.isFenced() && !partition.isLeaving()) bytes += partition.waitingBytes();
            return bytes > FULL;
        });
    }

    /** Waits until more records or a further mark are needed. */
    void awaitNeed(Duration atMost) {
        await(this::isInNeed, atMost);
    }

    private boolean isInNeed() {
        return !isFull() || any(Partition::isAtMark);
    }

    /** Stops delivering from these partitions, and waits for their acks. Returns whether a longer wait makes sense. */
    boolean drain(Collection<Partition> leaving, Duration atMost) {
        change(() -> leaving.forEach(Partition::leave));
        BooleanSupplier isDrained = () -> leaving.stream().noneMatch(Partition::isBusy);
        await(isDrained, atMost);
        return !task.isStopping() && !Thread.currentThread().isInterrupted() && !read(isDrained::getAsBoolean);
    }

    /** Closes the deliveries of these partitions, so that no further handler begins. Acks still count. */
    void close(Collection<Partition> leaving) {
        change(() -> leaving.forEach(Partition::close));
    }

    /** Closes the deliveries of these partitions, and ignores their further acks. */
    void remove(Collection<Partition> leaving) {
        close(leaving);
        change(() -> {
            partitions.removeAll(leaving);
            for (var outlet : outlets) outlet.held.removeIf(delivery -> !delivery.open());
        });
    }

    private void await(BooleanSupplier condition, Duration atMost) {
        lock.lock();
        try {
            long left = atMost.toNanos();
            while (left > 0 && !task.isStopping() && !condition.getAsBoolean()) {
                awaited = condition;
                left = needsReader.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            awaited = null;
            lock.unlock();
        }
    }

    /** Does not wait for a receiver that blocks. */
    void stop() {
        task.stop();
        change(needsReader::signal);
    }

    @SuppressWarnings("CatchingUnchecked") // the message must come again after any failure
    private Duration deliver() throws InterruptedException {
        var deliveries = nextDeliveries();
        for (int i = 0; i < deliveries.size(); i++) {
            var delivery = deliveries.get(i);
            try {
                if (delivery.open()) delivery.outlet.receiver.accept(delivery);
            } catch (RuntimeException | Error e) {
                deliveries.subList(i, deliveries.size()).forEach(Delivery::requeue);
                log.error("a receiver failed, queue={}; its message comes again", queue, e);
                return AFTER_FAILURE;
            }
        }
        return Duration.ZERO;
    }

    private List<RecordDelivery> nextDeliveries() throws InterruptedException {
        var deliveries = new ArrayList<RecordDelivery>();
        lock.lock();
        try {
            while (!task.isStopping()) {
                outlets.removeIf(outlet -> !outlet.isRunning && outlet.held.isEmpty());
                for (var outlet : outlets) if (outlet.isRunning) fill(outlet, deliveries);
                if (awaited != null && awaited.getAsBoolean()) needsReader.signal();
                if (!deliveries.isEmpty()) break;
                mayDeliver.await();
            }
            return deliveries;
        } finally {
            lock.unlock();
        }
    }

    private void fill(Outlet outlet, List<RecordDelivery> deliveries) {
        int empty = 0;
        while (empty < partitions.size() && outlet.held.size() < outlet.prefetch) {
            turn = (turn + 1) % partitions.size();
            var partition = partitions.get(turn);
            var taken = partition.take();
            empty = taken == null ? empty + 1 : 0;
            if (taken == null) continue;
            var delivery = new RecordDelivery(outlet, partition, taken);
            outlet.held.add(delivery);
            deliveries.add(delivery);
        }
    }

    /** One consumption, with its unsettled deliveries. */
    private final class Outlet implements Broker.Consumption {
        private final int prefetch;
        private final Consumer<Delivery> receiver;
        private final Set<RecordDelivery> held = new HashSet<>();
        private boolean isRunning = true;
        private volatile boolean isGivenBack;

        Outlet(int prefetch, Consumer<Delivery> receiver) {
            this.prefetch = prefetch;
            this.receiver = receiver;
        }

        @Override
        public void close() {
            change(() -> isRunning = false);
        }

        @Override
        public void giveBack() {
            change(() -> {
                isRunning = false;
                isGivenBack = true;
                List.copyOf(held).forEach(Delivery::requeue);
            });
        }
    }

    private final class RecordDelivery implements Delivery {
        private final Outlet outlet;
        private final Partition partition;
        private final Partition.Taken taken;

        RecordDelivery(Outlet outlet, Partition partition, Partition.Taken taken) {
            this.outlet = outlet;
            this.partition = partition;
            this.taken = taken;
        }

        @Override
        public IncomingMessage message() {
            return taken.record().message();
        }

        @Override
        public boolean redelivered() {
            return taken.isRedelivered();
        }

        @Override
        public boolean open() {
            return partition.isOpen() && !outlet.isGivenBack;
        }

        @Override
        public void ack() {
            change(() -> {
                if (outlet.held.remove(this)) partition.settle(taken.record().offset());
            });
        }

        @Override
        public void requeue() {
            change(() -> {
                if (outlet.held.remove(this)) partition.giveBack(taken.record());
            });
        }
    }
}
