package dev.tidings.internal.broker;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Tells one client of a broker which consumptions need their whole prefetch only for quick handlers. Thread-safe. */
public final class Prefetches {

    private final Map<String, Integer> announced = new ConcurrentHashMap<>();

    /** Says that the next consumption of this queue handles half of its prefetch at a time. */
    public void announce(String queue, int concurrency) {
        announced.put(queue, concurrency);
    }

    /** The adapter calls it once for each consumption. */
    public PrefetchWindow windowOf(String queue, int prefetch) {
        var concurrency = announced.remove(queue);
        if (concurrency == null) return PrefetchWindow.fixed(prefetch);
        return new PrefetchWindow(Math.ceilDiv(prefetch, 2), prefetch, concurrency == 1, System::nanoTime);
    }
}
