package dev.tidings.kafka.internal.registry;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Where the entries of the {@link Registry} are stored. Calls throw {@link KafkaException}. Thread-safe. */
public interface RegistryPlace {

    /** As of the last refresh. */
    NavigableMap<String, String> entries();

    /** Reads all that was written before this call. */
    void refresh();

    /** Returns when the changes can be read here. */
    void write(Map<String, String> changed, Set<String> removed);

    /**
     * Does not wait, and may lose the entry.
     *
     * @param value null to remove the entry
     */
    void writeLater(String key, @Nullable String value);
}
