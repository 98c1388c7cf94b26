package dev.tidings.internal.broker;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells one client of a broker of which queues its instance has the turn (ADR 56). The store chooses that instance, and
 * the client waits until the former readers have left. Thread-safe.
 */
public final class Turns {

    private final Set<String> taken = ConcurrentHashMap.newKeySet();
    private final Set<String> needed = ConcurrentHashMap.newKeySet();

    private volatile boolean keepsPlaces;

    /** The adapter reports that a returned message gets its former place in the queue. */
    public Turns keepingPlaces() {
        keepsPlaces = true;
        return this;
    }

    /** If not, the messages that several readers give back come in the order of their return. */
    public boolean keepsPlaces() {
        return keepsPlaces;
    }

    public void set(String queue, boolean isTaken) {
        if (isTaken) taken.add(queue);
        else taken.remove(queue);
    }

    /** If so, a consumer of the queue must begin only while the queue has no other one, also after a reconnect. */
    public boolean isTaken(String queue) {
        return taken.contains(queue);
    }

    /** The adapter reports that the broker may give an ordered queue several consumers. */
    public void require(String queue) {
        needed.add(queue);
    }

    /** If so, the ordered queue must have no consumer here without the turn. */
    public boolean areNeeded(String queue) {
        return needed.contains(queue);
    }
}
