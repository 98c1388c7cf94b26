package dev.tidings.operations.audit;

import dev.tidings.internal.text.OrderKey;
import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A message in an archive, without its body.
 *
 * @param storedSubject the subject, or an {@link OrderKey}
 * @param bytes the size of the body; negative if it is not kept
 */
record Archived(
        Archive archive,
        Key key,
        Instant sentAt,
        boolean isPromised,
        Address address,
        String source,
        String id,
        Instant time,
        @Nullable String storedSubject,
        int bytes) {

    /** The place in the order of publishing. */
    record Key(Instant createdAt, int lane, long id) implements Comparable<Key> {

        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::createdAt).thenComparingInt(Key::lane).thenComparingLong(Key::id);

        static Key before(Instant time) {
            return new Key(time, Short.MIN_VALUE, 0);
        }

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    /** @param isCommand true for a command and a reply */
    record Address(String exchange, String routingKey, String type, boolean isCommand) {}

    @Nullable
    String subject() {
        return OrderKey.realSubject(storedSubject);
    }

    Instant createdAt() {
        return key.createdAt();
    }
}
