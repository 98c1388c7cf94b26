package dev.tidings.internal.consumer.intake;

import dev.tidings.Message;
import java.util.concurrent.atomic.AtomicLongArray;

/** Remembers the last event of each subject that this instance has handled, so that its follower needs no lookup. Thread-safe. */
final class JustHandled {

    private static final int SLOTS = 32_768;

    /** By the hash of a subject. A collision of slots costs a lookup. */
    private final AtomicLongArray events = new AtomicLongArray(SLOTS);

    /** @param version an event is forgotten when this changes */
    void add(Message<?> event, long version) {
        var subject = event.subject();
        if (subject != null) events.set(slotOf(subject), hashOf(event.source().toString(), event.id()) + version);
    }

    boolean has(String subject, String source, String id, long version) {
        return events.get(slotOf(subject)) == hashOf(source, id) + version;
    }

    private static int slotOf(String subject) {
        return Math.floorMod(subject.hashCode(), SLOTS);
    }

    /** FNV-1a with 64 bits, because the 32 bits of {@code hashCode} collide for short ids. */
    private static long hashOf(String source, String id) {
        long hash = 0xcbf29ce484222325L;
        var text = source + ' ' + id;
        for (int i = 0; i < text.length(); i++) hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        return hash;
    }
}
