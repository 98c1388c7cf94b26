package dev.tidings.console.events;

import dev.tidings.operations.event.StreamHistory;
import org.jspecify.annotations.Nullable;

/** One page of the events of a stream. */
public record StreamPage(String service, StreamHistory history, long after) {

    /** Returns the version after which the next page begins; null on the last page. */
    public @Nullable Long next() {
        if (history.events().isEmpty()) return null;
        long last = history.events().getLast().version();
        return last < history.version() ? last : null;
    }

    public boolean isParkedAt(long version) {
        return history.parked().stream().anyMatch(each -> each.status().version() == version);
    }
}
