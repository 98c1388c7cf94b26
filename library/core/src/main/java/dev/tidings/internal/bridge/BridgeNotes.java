package dev.tidings.internal.bridge;

import dev.tidings.StoreException;
import dev.tidings.Subscription;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes for the console where events leave and enter. A key has the direction and the queue. A value has the time and the
 * other side, so a note that nobody renews can be left out. Thread-safe.
 */
public final class BridgeNotes implements Chore {

    public static final String FORWARDS = "bridge-out ";
    public static final String ACCEPTS = "bridge-in ";

    /** Precedes a source. The audit then does not take the arrival of its messages as a sign of a common broker. */
    public static final String ACCEPTED_FROM = "accepted-from ";

    private static final int MOST_KEYS = 1_000;

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);
    private static final Duration RENEWAL = Duration.ofHours(1);
    private static final Duration AFTER_OUTAGE = Duration.ofSeconds(10);
    private static final Duration SHOWN_FOR = Duration.ofDays(7);

    private final BrokerNotes notes;
    private final Environment environment;
    private final Map<String, String> forwarding = new HashMap<>();
    private final Map<String, String> accepting = new ConcurrentHashMap<>();
    private final Set<String> known = ConcurrentHashMap.newKeySet();
    private volatile Runnable whenNew = () -> {};
    private boolean hasWarned;

    public BridgeNotes(BrokerNotes notes, List<Subscription> subscriptions, Environment environment) {
        this.notes = notes;
        this.environment = environment;
        for (var each : subscriptions)
            for (var sink : QueueSubscription.from(each).handlers().sinks().values())
                forwarding.put(FORWARDS + each.queue(), Forwarders.nameOf(sink));
    }

    /** Returns the other side in a note's value, or null if the note is outdated. */
    public static @Nullable String otherSideIn(String value, Instant now) {
        var parts = value.split(" ", 2);
        return Instant.parse(parts[0]).plus(SHOWN_FOR).isBefore(now) ? null : parts[1];
    }

    public void addTo(Housekeeper housekeeper) {
        whenNew = housekeeper.add("bridge", this);
    }

    void accepted(String queue, String source) {
        accepting.put(ACCEPTS + queue, source);
        boolean isNewSource = known.size() < MOST_KEYS && known.add(ACCEPTED_FROM + source);
        if (isNewSource) accepting.put(ACCEPTED_FROM + source, queue);
        if (known.add(queue) || isNewSource) whenNew.run();
    }

    @Override
    public Duration run() {
        var accepted = Map.copyOf(accepting);
        var values = new HashMap<>(forwarding);
        values.putAll(accepted);
        if (values.isEmpty()) return RENEWAL;
        values.replaceAll((key, otherSide) -> environment.now() + " " + otherSide);
        try {
            notes.write(values, Set.of());
            accepting.keySet().removeAll(accepted.keySet());
        } catch (UnavailableException e) { // other parts report the outage
            return AFTER_OUTAGE;
        } catch (StoreException e) {
            if (!hasWarned)
                log.warn(
                        "the flow map will not show the bridge; if a right is missing, see"
                                + " docs/operations/least-privileges.md: {}",
                        e.toString());
            hasWarned = true;
        }
        return RENEWAL;
    }
}
