package dev.tidings.internal.publish;

import dev.tidings.spi.MessageType;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The types that this instance has published so far. Thread-safe. */
public final class PublishedTypes {

    private final Set<MessageType> types = ConcurrentHashMap.newKeySet();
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
}
