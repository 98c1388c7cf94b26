package dev.tidings.kafka.internal.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.AttributeRules;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The conversion between subjects and the keys of other programs. */
public final class Keys {
    /** A message type declares this header if the readers of its topic expect numbers as keys. It is not sent. */
    public static final String TYPE = "kafka-key-type";

    public static final String TEXT = "text";
    public static final Set<String> TYPES = Set.of("long", "int", TEXT);

    private static final int LONGEST_SUBJECT = 255;

    private Keys() {}

    /**
     * Writes a subject as Kafka's {@code LongSerializer}, {@code IntegerSerializer} or {@code StringSerializer} does.
     *
     * @param mustFit otherwise a subject that is no such number stays text
     * @throws IllegalArgumentException if the type is unknown, or the subject does not fit it
     */
    static byte[] of(String subject, String type, boolean mustFit) {
        try {
            return switch (type) {
                case "long" ->
                    ByteBuffer.allocate(Long.BYTES)
                            .putLong(Long.parseLong(subject))
                            .array();
                case "int" ->
                    ByteBuffer.allocate(Integer.BYTES)
                            .putInt(Integer.parseInt(subject))
                            .array();
                case TEXT -> subject.getBytes(UTF_8);
                default -> throw new IllegalArgumentException("the header " + TYPE + " must be long, int or text");
            };
        } catch (NumberFormatException e) {
            if (!mustFit) return subject.getBytes(UTF_8);
            throw new IllegalArgumentException("the subject is no number that fits " + TYPE + "=" + type);
        }
    }

    /** Returns the same subject for equal keys, and null for an empty key. */
    static @Nullable String subjectOf(byte[] written) {
        var key = ConnectJson.key(written);
        if (key.length == 0) return null;
        if (HeaderValues.textOrBytes(key) instanceof String text && AttributeRules.isSubject(text)) return text;
        if (key.length == Long.BYTES) return Long.toString(ByteBuffer.wrap(key).getLong());
        if (key.length == Integer.BYTES)
            return Integer.toString(ByteBuffer.wrap(key).getInt());
        return 2 * key.length <= LONGEST_SUBJECT
                ? HexFormat.of().formatHex(key)
                : UUID.nameUUIDFromBytes(key).toString();
    }
}
