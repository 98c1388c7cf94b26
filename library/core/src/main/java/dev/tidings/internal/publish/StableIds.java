package dev.tidings.internal.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.Message;
import dev.tidings.internal.run.RunMark;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The ids of one transaction. They follow from the work that it does, so work that runs again after a lost commit
 * publishes duplicates (ADR 45). Another release may repeat the work, so the derivation must never change. Not
 * thread-safe.
 */
public final class StableIds {

    private static final Pattern TIMED =
            Pattern.compile("[0-7][0-9a-f]{7}-[0-9a-f]{4}-[78][0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}");

    private static final long VERSION_BITS = 0xf000L;
    private static final long VERSION_8 = 0x8000L;

    private final LongSupplier position;
    private final List<Drawn> drawn = new ArrayList<>();
    private final Map<List<String>, Integer> counts = new HashMap<>();
    private @Nullable Origin origin;
    private String run = "";

    private record Drawn(List<String> kind, long position) {}

    /** @param position gives the place in the transaction, for {@link #dropSince} */
    public StableIds(LongSupplier position) {
        this.position = position;
    }

    /**
     * Work that commits only once.
     *
     * @param cause the id of its message, event or saga
     * @param names tell it from all other work with this cause
     * @param isLate whether it may run months after its cause
     */
    public record Origin(String cause, List<String> names, boolean isLate) {

        /** @param reader the first name of a queue, or a name that no queue has */
        public static Origin ofMessage(String reader, Message<?> message) {
            return new Origin(
                    message.id(), List.of("message", reader, message.source().toString()), false);
        }

        /** A new projection reads events of any age. */
        public static Origin ofEvent(String projection, Message<?> event) {
            return new Origin(
                    event.id(), ofMessage("projection " + projection, event).names(), true);
        }

        /** Names neither command nor reply, because another attempt may lead to the step the second time. */
        public static Origin ofStep(String saga, String step, String phase) {
            return new Origin(saga, List.of("step", step, phase), true);
        }

        /**
         * Returns a UUID that sorts with its cause, or before all UUIDv7 if the cause has no time. A late one has
         * version 8, because a retention refuses an old UUIDv7.
         */
        public UUID idOf(List<String> more) {
            var text = new StringBuilder();
            for (var parts : List.of(List.of(cause), names, more))
                for (var part : parts) text.append(part.length()).append(':').append(part);
            var hash = ByteBuffer.wrap(sha256(text.toString()));
            long low = hash.getLong() >>> 2 | Long.MIN_VALUE;
            var timed = TIMED.matcher(cause);
            long high =
                    timed.lookingAt() ? UUID.fromString(timed.group()).getMostSignificantBits() : hash.getLong() >>> 8;
            return new UUID(timed.matches() && !isLate ? high : (high & ~VERSION_BITS) | VERSION_8, low);
        }
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each JDK has SHA-256", e);
        }
    }

    /** Begins other work. With null, its ids are random. */
    public void begin(@Nullable Origin next) {
        origin = next;
        keepFirst(0);
    }

    /** Lets the next inboxes compare the messages of this transaction with those of an earlier run. */
    public void mayRunAgain() {
        run = RunMark.newRun();
    }

    /** Returns null without an origin. */
    @Nullable
    String work() {
        return origin == null ? null : RunMark.workOf(origin.names());
    }

    String run() {
        return origin == null ? "" : run;
    }

    /** The ways in which a transaction stores data. Each counts its own ids. */
    public enum Use {
        PUBLISH,
        SCHEDULE,
        APPEND
    }

    /** Returns null if the id must be random. */
    public @Nullable String next(Use use, String type, @Nullable String subject) {
        var from = origin;
        if (from == null) return null;
        var kind = List.of(use.name(), type, subject == null ? "" : subject);
        drawn.add(new Drawn(kind, position.getAsLong()));
        var names = new ArrayList<>(kind);
        names.add(counts.merge(kind, 1, Integer::sum).toString());
        return new Origin(from.cause(), from.names(), from.isLate() || use == Use.SCHEDULE)
                .idOf(names)
                .toString();
    }

    boolean hasOrigin() {
        return origin != null;
    }

    public int size() {
        return drawn.size();
    }

    /** Takes back ids that were not stored, so that a failed try does not change those of the next. */
    public void keepFirst(int size) {
        while (drawn.size() > size) counts.merge(drawn.removeLast().kind(), -1, Integer::sum);
    }

    /** Takes back the ids that a rollback to this position has undone. */
    public void dropSince(long mark) {
        while (!drawn.isEmpty() && drawn.getLast().position() >= mark) keepFirst(drawn.size() - 1);
    }

    /** Keeps all ids so far, whatever is rolled back later. */
    public void committed() {
        drawn.replaceAll(each -> new Drawn(each.kind(), -1));
    }
}
