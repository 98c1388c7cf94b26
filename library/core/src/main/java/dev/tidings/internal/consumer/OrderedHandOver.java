package dev.tidings.internal.consumer;

import dev.tidings.CircuitBreaker.State;
import dev.tidings.internal.consumer.HandOver.Obstacles;
import dev.tidings.internal.consumer.HandOver.Phase;
import dev.tidings.internal.consumer.intake.HeldDeliveries;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * For a queue with one reader: gives all deliveries back at once, when the store has them or cannot take them. It never
 * cancels, because the next consumer would get later messages while earlier ones are still here.
 */
final class OrderedHandOver implements HandOver {
    /**
     * The prefetch of every queue with one reader. RabbitMQ puts returned messages behind earlier returned ones. A consumer
     * with a smaller prefetch would take some of them, and return those behind the rest. Do not change the number:
     * instances of different releases share a queue.
     */
    private static final int PREFETCH = 64;

    /** How long the deliveries may take to leave. A running handler can hold them up. */
    static final Duration LONGEST_RECALL = Duration.ofSeconds(30);

    private static final Duration LONGEST_TOO_LARGE = Duration.ofMinutes(1);

    private final int prefetch;
    private final boolean canPostpone;
    private final Supplier<HeldDeliveries> holders;
    private final Environment environment;
    private HeldDeliveries held;
    private Broker.@Nullable Consumption consumption;
    private long recalledAt;
    private @Nullable Long tooLargeSince;

    /**
     * @param canPostpone if false, deliveries wait here for a circuit breaker
     * @param isPartitioned whether the broker gives each subject to one instance, and never reorders it
     */
    OrderedHandOver(
            QueueSubscription subscription,
            boolean canPostpone,
            boolean isPartitioned,
            Supplier<HeldDeliveries> holders,
            Environment environment) {
        this.prefetch = subscription.isOrdered() || !isPartitioned
                ? PREFETCH
                : Math.max(PREFETCH, SingleHandOver.prefetchOf(subscription));
        this.canPostpone = canPostpone;
        this.holders = holders;
        this.environment = environment;
        this.held = holders.get();
    }

    @Override
    public Phase phase() {
        if (consumption == null) return Phase.IDLE;
        return held.isRecalled() ? Phase.RECALLING : Phase.CONSUMING;
    }

    @Override
    public int prefetch() {
        return prefetch;
    }

    @Override
    public HeldDeliveries held() {
        return held;
    }

    @Override
    public void began(Broker.Consumption consumption) {
        this.consumption = consumption;
        tooLargeSince = null;
    }

    /**
     * Returns whether a continued consumption should end now. With a larger prefetch, it could give back more than the
     * next reader takes at once. It waits for an idle moment, because returned messages cannot share a batch.
     */
    boolean mustShrink() {
        if (consumption == null || tooLargeSince == null) return false;
        return held.count() == 0 || environment.nanoTime() - tooLargeSince > LONGEST_TOO_LARGE.toNanos();
    }

    /** Continues a running consumption, with its deliveries. */
    void continueWith(SingleHandOver trial) {
        trial.held().wayBack(held.wayBack());
        held = trial.held();
        if (trial.prefetch() > PREFETCH) tooLargeSince = environment.nanoTime();
        consumption = new Broker.Consumption() {
            @Override
            public void close() {
                giveBack();
            }

            @Override
            public void giveBack() {
                trial.giveBack();
            }
        };
    }

    @Override
    public void giveBack() {
        var running = consumption;
        consumption = null;
        if (running != null) running.giveBack();
    }

    @Override
    public void adjust(Obstacles all) {
        var running = consumption;
        if (running == null) return;
        var obstacles = canPostpone ? all : new Obstacles(all.isPaused(), State.CLOSED, all.awaitsDatabase());
        if (obstacles.areGatesShut() && !held.isRecalled()) {
            recalledAt = environment.nanoTime();
            held.recall(true);
        }
        if (!isTimeToLeave(obstacles)) return;
        consumption = null;
        held = holders.get(); // recalled deliveries stay recalled
        running.giveBack();
    }

    private boolean isTimeToLeave(Obstacles obstacles) {
        if (held.isRecalled() && environment.nanoTime() - recalledAt > LONGEST_RECALL.toNanos()) return true;
        boolean goesOn = !obstacles.isPaused() && obstacles.breaker() == State.CLOSED;
        boolean isRecallOver = held.isRecalled() && (goesOn || held.count() == 0);
        return (isRecallOver || obstacles.awaitsDatabase()) && !held.hasAdopted(); // later messages would overtake it
    }

    /** Only now, so that the next consumer gets unsettled messages before any later one. */
    @Override
    public void handlersEnded() {
        if (consumption != null) consumption.giveBack();
    }
}
