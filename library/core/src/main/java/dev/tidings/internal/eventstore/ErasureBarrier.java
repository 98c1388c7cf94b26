package dev.tidings.internal.eventstore;

import dev.tidings.eventstore.PersonErased;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.Page;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.ProjectionLog.Shard;
import dev.tidings.spi.MessageTypes;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds a shard back after an erasure until all shards have applied it. Otherwise a late one would delete the data of a
 * person who has registered again. For one thread.
 */
final class ErasureBarrier {

    private static final String ERASED =
            MessageTypes.of(PersonErased.class).typeOf(PersonErased.class).name();
    private static final long LONGEST_PAUSE_MILLIS = 500;

    private final EventLog events;
    private final ProjectionLog progress;
    private long pauseMillis = 1;

    ErasureBarrier(EventLog events, ProjectionLog progress) {
        this.events = events;
        this.progress = progress;
    }

    /** Returns the part of a page that may be applied now, or null. Further erasures need not wait. */
    @Nullable
    Page cut(Page page, Shard shard, Set<String> types) {
        if (shard.count() == 1 || !types.contains(ERASED)) return page;
        var open = events.peek(progress.lowestPosition(shard.projection()), Set.of(ERASED), shard)
                .events();
        long barrier = open.isEmpty() ? Long.MAX_VALUE : open.getFirst().position();
        var free = page.events().stream()
                .takeWhile(event ->
                        event.position() < barrier || event.content().type().equals(ERASED))
                .toList();
        if (free.isEmpty()) return null;
        pauseMillis = 1;
        return free.size() == page.events().size()
                ? page
                : new Page(free, free.getLast().position());
    }

    /** Begins short, because the shards of a rebuild meet at each erasure. */
    Duration pause() {
        pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
        return Duration.ofMillis(pauseMillis);
    }
}
