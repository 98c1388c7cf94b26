package dev.tidings.internal.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.BrokerStatus;
import dev.tidings.StoreException;
import dev.tidings.Trouble;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.broker.KnownTopology;
import dev.tidings.internal.broker.KnownTopology.Kind;
import dev.tidings.internal.broker.KnownTopology.Part;
import dev.tidings.internal.broker.TopologyRecords;
import dev.tidings.internal.trouble.LostTopology;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the broker's adapter which queues and exchanges the store knows, and reports those that it has not found. */
public final class TopologyWatch implements Chore {

    private static final Logger log = LoggerFactory.getLogger("dev.tidings.Tidings");
    private static final Duration EVERY = Duration.ofSeconds(5);
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration RENEWAL = Duration.ofMinutes(5);
    private static final int LONGEST_SOURCE = 200;

    private final Broker broker;
    private final @Nullable KnownTopology known;
    private final Environment environment;
    private final boolean hasStore;
    private final Map<Part, Trouble> unrecorded = new ConcurrentHashMap<>();
    private final Map<Part, Instant> logged = new HashMap<>();
    private @Nullable TopologyRecords records;
    private boolean isRead;
    private Map<Part, Instant> written = Map.of();
    private long writtenAt;

    /** @param records null if no store keeps them. A loss is then reported until the instance stops */
    public TopologyWatch(Broker broker, @Nullable TopologyRecords records, Environment environment) {
        this.broker = broker;
        this.known = broker.admin().knownTopology();
        this.records = records;
        this.hasStore = records != null;
        this.environment = environment;
    }

    public void addTo(Housekeeper housekeeper, URI source) {
        if (known != null) known.begin(markerOf(source), housekeeper.add("topology", this));
    }

    public static String markerOf(URI source) {
        var name = source.toASCIIString().replaceAll("[^\\w.:-]", "_");
        return KnownTopology.MARKER_PREFIX
                + (name.length() <= LONGEST_SOURCE ? name : UUID.nameUUIDFromBytes(name.getBytes(UTF_8)));
    }

    /** Precedes the start of the broker. */
    public void start(boolean isDatabaseUp) {
        if (known != null && (isDatabaseUp || records == null)) guarded(() -> read(known));
    }

    private void read(KnownTopology topology) {
        if (isRead) return;
        topology.remember(records == null ? TopologyRecords.Past.NONE : records.read(broker.system()));
        isRead = true;
    }

    @Override
    public Duration run() {
        return known == null || guarded(() -> look(known, false)) ? EVERY : SOON;
    }

    @Override
    public void end() {
        if (known != null && isRead) guarded(() -> look(known, true));
    }

    /** Returns false if the work must be repeated. A service may run without rights on the record. */
    private boolean guarded(Runnable work) {
        try {
            work.run();
            return true;
        } catch (UnavailableException e) { // other parts report the outage
            log.debug("record of the topology not read or written: {}", e.getMessage());
            return false;
        } catch (StoreException e) {
            log.warn(
                    "queues that vanish while the service is down are not noticed; if a right is missing, see"
                            + " docs/operations/least-privileges.md: {}",
                    e.toString());
            records = null;
            return guarded(work);
        }
    }

    private void look(KnownTopology topology, boolean isLast) {
        read(topology);
        boolean isConnected = broker.status() instanceof BrokerStatus.Connected;
        var present = topology.present(isConnected);
        var found = topology.lost();
        var lost = new HashMap<>(found);
        if (hasStore) lost.keySet().removeIf(TopologyWatch::isUnused);
        var now = environment.now();
        lost.forEach((part, since) -> report(part, since, now));
        boolean isDue = isLast || environment.nanoTime() - writtenAt > RENEWAL.toNanos();
        if (records != null && (isDue || !lost.isEmpty() || !written.keySet().equals(present.keySet()))) {
            if (!present.isEmpty() || !lost.isEmpty()) records.write(broker.system(), present, lost, now);
            if (isConnected && !isLast) locate(records, now);
            topology.written();
            written = present;
            writtenAt = environment.nanoTime();
            unrecorded.clear();
        }
        // Its bindings are back only when the whole declaration has ended.
        if (isConnected || topology.outage() != null) topology.recorded(found.keySet());
    }

    private void locate(TopologyRecords store, Instant now) {
        var identity = broker.admin().routing().identity();
        if (identity != null) store.locate(broker.system(), identity.name(), now);
    }

    /** With a store, dead letters are in the database. */
    private static boolean isUnused(Part part) {
        return part.kind() == Kind.QUEUE && part.name().endsWith(".dlq");
    }

    private void report(Part part, Instant since, Instant now) {
        if (part.kind() == Kind.MARKER) return;
        var trouble = LostTopology.trouble(part, since, now);
        unrecorded.put(part, trouble);
        if (!since.equals(logged.put(part, since)))
            log.error("topology-lost, name={}: {}", part.name(), trouble.reason());
    }

    /** Returns the losses that the store does not have. Any thread may call this. */
    public List<Trouble> troubles() {
        return List.copyOf(unrecorded.values());
    }
}
