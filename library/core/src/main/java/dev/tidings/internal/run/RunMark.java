package dev.tidings.internal.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.Message;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Says which work has published a message, and with which data (ADR 49). The next inbox keeps it, so it outlives a
 * restore of the publisher. Another release may compare it, so its hashes must never change.
 *
 * @param cause a hash of the causation id
 * @param work a hash of the work that has stable ids, or one of the two constants
 * @param data a hash of the data
 * @param run a random name if healing has fetched the cause, so that the work may have run before; otherwise empty
 */
public record RunMark(String cause, String work, String data, String run) {

    /** The reason of the dead letter for a message that contradicts another run of its work. */
    public static final String DIFFERS = "differs-from-first-run";

    public static final String EXTENSION = "tidingsrun";

    /** The work has no stable ids, so its repetition publishes a second message. */
    public static final String RANDOM_ID = "000000";

    /** The work has no stable ids, but has chosen the id itself. */
    public static final String CHOSEN_ID = "ffffff";

    private static final int CAUSE = 12;
    private static final int WORK = RANDOM_ID.length();
    private static final int DATA = 10;
    private static final int RUN = 6;
    public static final int LENGTH = CAUSE + WORK + DATA;

    /** Follows the mark of a message that may have been published before. */
    private static final String AGAIN = "+";

    /** The characters of a UUID that a stable id takes from its cause. */
    private static final int HIGH_BITS = 18;

    public static RunMark of(@Nullable String causationId, String work, Record data, String run) {
        var cause = hex(hash(causationId == null ? "" : causationId), CAUSE);
        return new RunMark(cause, work, hex(DataHash.of(data), DATA), run);
    }

    public static String newRun() {
        return hex(ThreadLocalRandom.current().nextLong(), RUN);
    }

    /** Returns what all messages of one piece of work have in common. */
    public String origin() {
        return cause + work;
    }

    /** Returns whether a repetition of the work publishes the same ids. */
    public boolean hasStableIds() {
        return !work.equals(RANDOM_ID) && !work.equals(CHOSEN_ID);
    }

    public static String workOf(List<String> names) {
        return hex(hash(String.join("\n", names)), WORK);
    }

    /** Returns null if the text is no mark. */
    public static @Nullable RunMark read(@Nullable String text) {
        if (text == null) return null;
        int digits = 0;
        while (digits < text.length() && HexFormat.isHexDigit(text.charAt(digits))) digits++;
        if (digits < LENGTH) return null;
        return new RunMark(
                text.substring(0, CAUSE),
                text.substring(CAUSE, CAUSE + WORK),
                text.substring(CAUSE + WORK, LENGTH),
                digits == LENGTH + RUN ? text.substring(LENGTH, digits) : "");
    }

    public static @Nullable RunMark on(Message<?> message) {
        return read(message.extensions().get(EXTENSION));
    }

    /** Returns whether the time in a message's id is that of its cause, and so says nothing about the message's age. */
    public static boolean hasTimeOfCause(Message<?> message) {
        var cause = message.causationId();
        return cause != null && message.id().regionMatches(0, cause, 0, HIGH_BITS);
    }

    /** Returns whether a fetched message has caused this one, whose first copy may be long ago. */
    public static boolean mayBeRepeated(Message<?> message) {
        return message.extensions().getOrDefault(EXTENSION, "").endsWith(AGAIN);
    }

    /** Returns the value of the extension. */
    public String text() {
        return run.isEmpty() ? toString() : this + AGAIN;
    }

    @Override
    public String toString() {
        return cause + work + data + run;
    }

    private static String hex(long hash, int digits) {
        return HexFormat.of().toHexDigits(hash, digits);
    }

    private static long hash(String text) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each JDK has SHA-256", e);
        }
    }
}
