package dev.tidings.internal.archive;

import dev.tidings.BrokerStatus;
import dev.tidings.ConfigurationException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ArchiveSettings;
import dev.tidings.internal.text.LogText;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the archive on while this instance has the setting. With or without it, it deletes old messages. */
public final class ArchiveKeeper implements Chore {

    private static final Logger log = LoggerFactory.getLogger(ArchiveKeeper.class);

    private static final Duration EVERY = Duration.ofSeconds(10);
    private static final Duration BETWEEN_DELETIONS = Duration.ofMillis(20);

    /** Another instance may turn the archive on, and then be rolled back. */
    private static final Duration WITHOUT_ARCHIVE = Duration.ofHours(1);

    private final ArchiveRecords records;
    private final String instance;
    private final URI source;
    private final @Nullable ArchiveSettings settings;
    private final QueueProgress queues;
    private long reportAt;
    private boolean wasStable = true;

    /** @param settings null if this instance does not have the setting */
    public ArchiveKeeper(
            ArchiveRecords records,
            String instance,
            URI source,
            @Nullable ArchiveSettings settings,
            QueueProgress queues) {
        this.records = records;
        this.instance = instance;
        this.source = source;
        this.settings = settings;
        this.queues = queues;
        this.reportAt = queues.environment().nanoTime();
    }

    /** Reports during the start: once before the queues are bound and the relay runs, and once afterwards. */
    public void start() {
        try {
            report();
        } catch (UnavailableException e) { // other parts log the outage
            log.debug("archive not turned on yet: {}", e.getMessage());
        }
    }

    /** Refuses a start without the setting while repaired messages wait, because their handlers would use new ids. */
    public void requireStableIds() {
        var repaired = settings == null ? queuesInRepair() : Set.<String>of();
        if (!repaired.isEmpty())
            throw new ConfigurationException(
                    "A repair has stored messages for " + LogText.of(repaired.toString())
                            + ". Without stable ids, the next services would get their follow-up messages twice. Set tidings.store.archive, or call archive(…) on the builder.");
    }

    /** An outage does not fail the start. */
    private Set<String> queuesInRepair() {
        try {
            return records.queuesInRepair();
        } catch (UnavailableException e) { // other parts log the outage
            log.debug("repairs not read: {}", e.getMessage());
            return Set.of();
        }
    }

    private void report() {
        if (settings == null) return;
        var states = queues.now();
        boolean isStable = records.report(instance, source, settings, states);
        locate(states);
        if (wasStable && !isStable)
            log.warn(
                    "an instance runs without the archive's setting, source={}; the messages that this service receives meanwhile cannot be repaired",
                    source);
        wasStable = isStable;
    }

    private void locate(List<ArchiveRecords.Queue> states) {
        var routing = queues.broker().admin().routing();
        var binds = new HashMap<String, Boolean>();
        for (var each : states) binds.put(each.name(), routing.binds(each.name()));
        boolean isConnected = queues.broker().status() instanceof BrokerStatus.Connected;
        records.locate(isConnected ? routing.identity() : null, binds);
    }

    @Override
    public Duration run() {
        try {
            long now = queues.environment().nanoTime();
            if (now - reportAt >= 0) {
                report();
                reportAt = now + EVERY.toNanos();
            }
            var deleted = records.upkeep();
            if (deleted.isEmpty() && settings == null) return WITHOUT_ARCHIVE;
            return deleted.orElse(0) > 0 ? BETWEEN_DELETIONS : EVERY;
        } catch (UnavailableException e) {
            log.debug("archive not kept: {}", e.getMessage());
            return EVERY;
        }
    }

    /** The deliveries of this instance are back on the broker, so its last report must not hold up the others. */
    @Override
    public void end() {
        if (settings == null) return;
        records.report(instance, source, settings, List.of());
        records.locate(null, Map.of());
    }
}
