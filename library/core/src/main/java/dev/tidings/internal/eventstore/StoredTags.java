package dev.tidings.internal.eventstore;

import dev.tidings.UnavailableException;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.EventLog.Tagging;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Gives stored events the tags that their types have now. Instances of an earlier version may still append events without
 * them, so it looks again before decisions, until the store no longer expects such instances. Thread-safe.
 */
final class StoredTags {

    private static final int PAGE = 1_000;
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final EventLog log;
    private final EventCodec codec;
    private final Environment environment;
    private final AtomicLong lookedAt = new AtomicLong();
    private volatile boolean hasBegun;
    private volatile boolean isSettled;

    StoredTags(EventLog log, EventCodec codec, Environment environment) {
        this.log = log;
        this.codec = codec;
        this.environment = environment;
    }

    /** Call it at the start, and before each decision by tags. */
    void complete() {
        if (isSettled || (hasBegun && !isMyTurn())) return;
        var marks = codec.tagMarks();
        if (!hasBegun && !marks.isEmpty()) log.beginTagging(marks);
        var open = marks.isEmpty() ? List.<Tagging>of() : log.openTaggings(marks);
        open.forEach(this::catchUp);
        lookedAt.set(environment.nanoTime());
        isSettled = open.isEmpty();
        hasBegun = true;
    }

    /** A look needs a second connection, so the other decisions go on without one. */
    private boolean isMyTurn() {
        long last = lookedAt.get();
        long now = environment.nanoTime();
        return now - last >= BETWEEN_LOOKS.toNanos() && lookedAt.compareAndSet(last, now);
    }

    private void catchUp(Tagging tagging) {
        boolean isLast = false;
        for (long position = tagging.position(); !isLast; ) {
            var page = log.next(position, List.of(tagging.type()), PAGE);
            var tags = new HashMap<Long, List<String>>();
            for (var event : page.events()) tags.put(event.position(), tagsOf(event));
            position = page.upTo();
            isLast = EventLog.isLast(page.events(), PAGE);
            log.addTags(new Tagging(tagging.type(), tagging.marks(), position), tags, isLast);
        }
    }

    private List<String> tagsOf(EventRecord stored) {
        try {
            return EventTags.of((Record)
                    codec.read(stored, codec.toRead(List.of(stored), null)).data());
        } catch (UnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            return List.of(); // no decision could use this event
        }
    }
}
