package dev.tidings.operations.audit;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Reads several archives in the order of publishing. It leaves out messages that were sent after an archive's moment,
 * because an earlier page may have missed their predecessors. Not thread-safe.
 */
final class MergedArchives {

    private final PriorityQueue<ArrayDeque<Archived>> pages =
            new PriorityQueue<>(Comparator.comparing(page -> page.getFirst().key()));

    MergedArchives(List<Archive> archives, Instant from) throws SQLException {
        for (var each : archives) read(each, Archived.Key.before(from));
    }

    private void read(Archive archive, Archived.Key last) throws SQLException {
        var page = archive.after(last);
        if (!page.isEmpty()) pages.add(new ArrayDeque<>(page));
    }

    /** Returns the next messages; none at the end. */
    List<Archived> next() throws SQLException {
        var merged = new ArrayList<Archived>();
        while (merged.size() < Archive.PAGE && !pages.isEmpty()) {
            var page = pages.remove();
            var message = page.removeFirst();
            if (!message.sentAt().isAfter(message.archive().now())) merged.add(message);
            if (page.isEmpty()) read(message.archive(), message.key());
            else pages.add(page);
        }
        return merged;
    }
}
