package dev.tidings.internal.archive;

import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ArchiveSettings;
import dev.tidings.spi.Environment;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the settings of the archive, and deletes its old messages. It knows whether this instance answers asks. Thread-safe. */
public final class ArchiveKeeper implements Chore {

    private static final Logger log = LoggerFactory.getLogger(ArchiveKeeper.class);

    private static final Duration EVERY = Duration.ofSeconds(10);
    private static final Duration AFTER_OUTAGE = Duration.ofSeconds(2);
    private static final Duration BETWEEN_DELETIONS = Duration.ofMillis(20);

    private final ArchiveRecords records;
    private final String instance;
    private final URI source;
    private final ArchiveSettings settings;
    private final Environment environment;
    private volatile @Nullable Report last;
    private volatile Runnable whenReported = () -> {};
    private Instant vacuumedUntil = Instant.EPOCH;

    /**
     * @param view null if another instance answers
     * @param at the {@code nanoTime} of the store's answer
     */
    public record Report(ArchiveRecords.@Nullable View view, long at) {}

    public ArchiveKeeper(
            ArchiveRecords records, String instance, URI source, ArchiveSettings settings, Environment environment) {
        this.records = records;
        this.instance = instance;
        this.source = source;
        this.settings = settings;
        this.environment = environment;
    }

    public ArchiveSettings settings() {
        return settings;
    }

    /** @param whenReported must not block */
    public void whenReported(Runnable whenReported) {
        this.whenReported = whenReported;
    }

    /** Precedes the relay, so that the archive keeps no body that the settings exclude. */
    public void start() {
        try {
            report();
        } catch (UnavailableException e) { // other parts log the outage
            log.debug("settings of the archive not stored yet: {}", e.getMessage());
        }
    }

    /** Returns null before the first report. */
    public @Nullable Report last() {
        return last;
    }

    /** Returns the last report if it is young enough, and otherwise a new one. */
    public Report reportWithin(Duration age) {
        var known = last;
        return known != null && environment.nanoTime() - known.at() < age.toNanos() ? known : report();
    }

    private Report report() {
        var report = new Report(records.report(instance, source, settings), environment.nanoTime());
        last = report;
        whenReported.run();
        return report;
    }

    @Override
    public Duration run() {
        try {
            var report = reportWithin(EVERY);
            var view = report.view();
            if (view != null && view.isBusy() && records.upkeep()) return BETWEEN_DELETIONS;
            if (view != null) vacuumAfterDeletions(view);
            return Duration.ofNanos(report.at() + EVERY.toNanos() - environment.nanoTime());
        } catch (UnavailableException e) {
            log.debug("archive not kept: {}", e.getMessage());
            return AFTER_OUTAGE;
        }
    }

    private void vacuumAfterDeletions(ArchiveRecords.View view) {
        var deletedUntil = view.types().stream()
                .map(ArchiveRecords.History::lostUntil)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(vacuumedUntil);
        if (deletedUntil.equals(vacuumedUntil)) return;
        vacuumedUntil = deletedUntil;
        records.vacuum();
    }
}
