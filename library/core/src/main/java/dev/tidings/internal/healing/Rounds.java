package dev.tidings.internal.healing;

import dev.tidings.internal.cursor.CursorRecords.Progress;
import dev.tidings.internal.cursor.CursorRecords.Report;
import dev.tidings.internal.cursor.CursorRecords.Snapshot;
import dev.tidings.internal.cursor.QueueCursors;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The last watermarks of one queue. Instances report at different times, so a message that moves from one to another can
 * escape both reports. It cannot escape their next reports too. For one chore.
 */
final class Rounds {

    private final NavigableMap<Instant, Optional<Instant>> watermarks = new TreeMap<>();

    /** Returns the lower of this round's watermark and the one from before the reports of the other instances. */
    @Nullable
    Instant confirm(@Nullable Instant watermark, Snapshot store, String queue, String instance) {
        watermarks.put(store.now(), Optional.ofNullable(watermark));
        watermarks.headMap(store.now().minus(QueueCursors.AWAITS_ANSWERS)).clear();
        var oldest = store.reports().stream()
                .filter(each -> !each.instance().equals(instance) && runs(each, queue, store.now()))
                .map(Report::at)
                .min(Comparator.naturalOrder());
        if (watermark == null || oldest.isEmpty()) return watermark;
        var earlier = watermarks.lowerEntry(oldest.get());
        if (earlier == null || earlier.getValue().isEmpty()) return null;
        return Collections.min(List.of(watermark, earlier.getValue().get()));
    }

    private static boolean runs(Report report, String queue, Instant now) {
        return report.at().plus(QueueCursors.SILENCE).isAfter(now)
                && report.queues().stream()
                        .anyMatch(each -> each.queue().equals(queue) && !each.equals(Progress.ended(queue)));
    }
}
