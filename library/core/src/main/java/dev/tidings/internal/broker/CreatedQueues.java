package dev.tidings.internal.broker;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The queues that the broker lacked when this client declared them, until the store has a record of that. Thread-safe. */
public final class CreatedQueues {

    private final Set<String> queues = ConcurrentHashMap.newKeySet();
    private volatile Runnable whenNew = () -> {};

    /** Call it before the queue can get a message. */
    public void add(String queue) {
        if (!queue.endsWith(".dlq") && queues.add(queue)) whenNew.run();
    }

    public boolean contains(String queue) {
        return queues.contains(queue);
    }

    public void remove(String queue) {
        queues.remove(queue);
    }

    /** @param whenNew runs on the broker's thread, so it must not block */
    public void whenNew(Runnable whenNew) {
        this.whenNew = whenNew;
    }
}
