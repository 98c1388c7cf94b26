package dev.tidings.internal.broker;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The tags for the consumers of one client of a broker. Thread-safe. */
public final class ReaderTags {
    private final Map<String, Supplier<ReaderTag>> byQueue = new ConcurrentHashMap<>();

    /** @param tag asked for each new consumer, because the store's address is unknown before the start */
    public void put(String queue, Supplier<ReaderTag> tag) {
        byQueue.put(queue, tag);
    }

    public Optional<ReaderTag> of(String queue) {
        return Optional.ofNullable(byQueue.get(queue)).map(Supplier::get);
    }
}
