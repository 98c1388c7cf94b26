package dev.tidings.internal.ports;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tells one client of a broker which consumptions need their whole prefetch only for quick handlers. Thread-safe. */
public final class Prefetches {

    private final Set<String> announced = ConcurrentHashMap.newKeySet();

    /** Says that the next consumption of this queue handles half of its prefetch at a time. */
    public void announce(String queue) {
        announced.add(queue);
    }

    /** The adapter calls it once for each consumption. */
    public PrefetchWindow windowOf(String queue, int prefetch) {
        return announced.remove(queue)
                ? new PrefetchWindow(Math.ceilDiv(prefetch, 2), prefetch, System::nanoTime)
                : PrefetchWindow.fixed(prefetch);
    }
}
