package dev.tidings.internal.publish;

import dev.tidings.spi.MessageType;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The types that this instance has published so far. Thread-safe. */
public final class PublishedTypes {

    private final Set<MessageType> types = ConcurrentHashMap.newKeySet();
    private final Set<String> queuesWithRandomIds = ConcurrentHashMap.newKeySet();
    private volatile Runnable whenNew = () -> {};

    /** Takes no lock and allocates nothing for a known type. */
    void note(MessageType type) {
        if (!types.contains(type) && types.add(type)) whenNew.run();
    }

    /** @param whenNew runs on the publisher's thread, so it must not block */
    public void whenNew(Runnable whenNew) {
        this.whenNew = whenNew;
    }

    public Set<MessageType> all() {
        return Set.copyOf(types);
    }

    void noteRandomId(String queue) {
        if (!queuesWithRandomIds.contains(queue)) queuesWithRandomIds.add(queue);
    }

    /** Returns whether a handler of the queue has published a message that a second run would give another id. */
    public boolean hasRandomIds(String queue) {
        return queuesWithRandomIds.contains(queue);
    }
}
