package dev.tidings.internal.broker;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Tells one client of a broker which consumptions need their whole prefetch only for quick handlers. Thread-safe. */
public final class Prefetches {

    private final Map<String, BooleanSupplier> announced = new ConcurrentHashMap<>();

    /**
     * Says that the next consumption of this queue handles half of its prefetch at a time.
     *
     * @param keepsOrder tells whether it relies on the order of the queue now
     */
    public void announce(String queue, BooleanSupplier keepsOrder) {
        announced.put(queue, keepsOrder);
    }

    /** The adapter calls it once for each consumption. */
    public PrefetchWindow windowOf(String queue, int prefetch) {
        var keepsOrder = announced.remove(queue);
        if (keepsOrder == null) return PrefetchWindow.fixed(prefetch);
        return new PrefetchWindow(Math.ceilDiv(prefetch, 2), prefetch, keepsOrder, System::nanoTime);
    }
}
