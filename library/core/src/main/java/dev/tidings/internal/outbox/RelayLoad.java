package dev.tidings.internal.outbox;

import dev.tidings.RelaySettings;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.OutboxRecord;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells from its claims and failures whether one relay must not hold all lanes. For the relay's thread. */
final class RelayLoad {
    /** A shorter backlog is gone before the lanes have moved. */
    private static final Duration FULL_FOR = Duration.ofSeconds(3);

    /** Keeps the lanes from moving back and forth. */
    private static final Duration LASTS = Duration.ofMinutes(1);

    private final RelaySettings settings;
    private @Nullable Long fullSince;
    private @Nullable Long behindAt;

    RelayLoad(RelaySettings settings) {
        this.settings = settings;
    }

    /** Notes a claim. It counts as full if all lanes together would have filled half a batch. */
    void claimed(List<OutboxRecord> rows, int heldLanes, long now) {
        long bytes = 0;
        for (var row : rows) bytes += row.pending().message().body().length;
        double filled = Math.max((double) rows.size() / settings.batch(), (double) bytes / settings.batchBytes());
        if (2 * filled * Lane.COUNT < heldLanes) fullSince = null;
        else if (fullSince == null) fullSince = now;
        else if (now - fullSince >= FULL_FOR.toNanos()) behindAt = now;
    }

    /** Notes a failed publish on a working connection. Other instances may not have this problem. */
    void failed(long now) {
        behindAt = now;
    }

    boolean isBehind(long now) {
        return behindAt != null && now - behindAt < LASTS.toNanos();
    }
}
