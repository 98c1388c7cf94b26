package dev.tidings.internal.consumer;

import dev.tidings.internal.background.AllSteps;
import dev.tidings.internal.consumer.intake.HeldDeliveries;
import dev.tidings.internal.consumer.intake.WayBack;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.Broker;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** For a queue that all instances read: cancels the consumption at once, and then lets each delivery go by itself. */
final class SingleHandOver implements HandOver {
    private static final int LARGEST_PREFETCH = 65_535;

    private final QueueSubscription subscription;
    private final boolean canPostpone;
    private final WayBack.Singly wayBack = new WayBack.Singly();
    private final HeldDeliveries held;
    private Broker.@Nullable Consumption consumption;

    /** The consumptions that may have unsettled deliveries, also cancelled ones. */
    private final List<Broker.Consumption> begun = new ArrayList<>();

    SingleHandOver(QueueSubscription subscription, boolean canPostpone, Function<WayBack, HeldDeliveries> holders) {
        this.subscription = subscription;
        this.canPostpone = canPostpone;
        this.held = holders.apply(wayBack);
    }

    @Override
    public Phase phase() {
        return consumption == null ? Phase.IDLE : Phase.CONSUMING;
    }

    /** Twice the concurrency, so that the next message is here when a handler ends. */
    @Override
    public int prefetch() {
        return prefetchOf(subscription);
    }

    static int prefetchOf(QueueSubscription subscription) {
        return Math.min(2 * subscription.concurrency() * subscription.batch(), LARGEST_PREFETCH);
    }

    @Override
    public HeldDeliveries held() {
        return held;
    }

    @Override
    public void began(Broker.Consumption consumption) {
        this.consumption = consumption;
        if (held.count() == 0) begun.clear();
        begun.add(consumption);
    }

    @Override
    public void giveBack() {
        consumption = null;
        begun.forEach(Broker.Consumption::giveBack);
    }

    /** Cancels first, so that the acks of postponed messages bring no new ones. */
    @Override
    public void adjust(Obstacles obstacles) {
        if (obstacles.any()) cancel();
        held.recall(obstacles.areGatesShut() && canPostpone);
    }

    @Override
    public void stopBegan() {
        AllSteps.run(List.of(this::cancel, wayBack::cancelled));
    }

    private void cancel() {
        var running = consumption;
        consumption = null;
        if (running != null) running.close();
    }
}
