package dev.tidings.internal.broker;

import dev.tidings.internal.broker.KnownTopology.Part;
import java.time.Instant;
import java.util.Map;

/**
 * The store's record of the queues and exchanges that the broker has had. Each call is a transaction of its own, and throws
 * {@link dev.tidings.UnavailableException} if a later one may succeed. Thread-safe.
 */
public interface TopologyRecords {

    /**
     * @param seen when each part was last seen
     * @param missedMarkers when an instance has missed each marker that nobody has declared again
     */
    record Past(Map<Part, Instant> seen, Map<Part, Instant> missedMarkers) {

        public static final Past NONE = new Past(Map.of(), Map.of());
    }

    Past read(String transport);

    /** @param lost since when each part may have been missing, up to {@code now} */
    void write(String transport, Map<Part, Instant> seen, Map<Part, Instant> lost, Instant now);

    /** Stores which broker the service uses now, by its {@link Routing.Identity#name}. */
    void locate(String transport, String broker, Instant now);
}
