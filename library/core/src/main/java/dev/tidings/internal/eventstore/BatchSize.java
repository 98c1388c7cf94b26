package dev.tidings.internal.eventstore;

import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.EventLog.Page;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The number of events for the next batch of a shard. It follows the speed of the handlers, and gives an event that has
 * failed a batch of its own. For one thread.
 */
final class BatchSize {

    /** Batches grow to this size while they are quick. */
    static final int LARGEST = 1_024;

    private static final int USUAL = 256;
    private static final Duration QUICK = Duration.ofMillis(100);

    private int limit = USUAL;
    private @Nullable String suspect;

    /** Returns how many events to ask for. The store may return fewer, even if more exist. */
    int limit() {
        return limit;
    }

    /** Ends a page before the event that has failed, or after it if it is the first. */
    Page cut(Page page) {
        var events = page.events();
        for (int i = 0; suspect != null && i < events.size(); i++)
            if (events.get(i).content().id().equals(suspect)) {
                var kept = List.copyOf(events.subList(0, Math.max(1, i)));
                return new Page(kept, kept.getLast().position());
            }
        return page;
    }

    /** @param reached before the end of the page if the batch has ended early */
    void succeeded(Page page, long reached, Duration took) {
        int done = reached >= page.upTo()
                ? limit
                : (int) page.events().stream()
                        .filter(event -> event.position() <= reached)
                        .count();
        limit = Math.clamp(2L * done, 1, took.compareTo(QUICK) < 0 ? LARGEST : USUAL);
    }

    /** @param event the event whose handler has failed; null if the failure came later, such as at the commit */
    void failed(@Nullable EventRecord event) {
        var id = event == null ? null : event.content().id();
        if (id == null || id.equals(suspect)) limit = 1;
        if (id != null) suspect = id;
    }
}
