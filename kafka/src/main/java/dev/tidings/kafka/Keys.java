package dev.tidings.kafka;

import dev.tidings.AttributeRules;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The conversion between subjects and the keys of other programs. */
final class Keys {
    /** A message type declares this header if the readers of its topic expect numbers as keys. It is not sent. */
    static final String TYPE = "kafka-key-type";

    private static final int LONGEST_SUBJECT = 255;

    private Keys() {}

    /**
     * Writes a subject as Kafka's {@code LongSerializer} or {@code IntegerSerializer} does.
     *
     * @throws IllegalArgumentException if the type is unknown, or the subject does not fit it
     */
    static byte[] numberOf(String subject, String type) {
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
                default -> throw new IllegalArgumentException("the header " + TYPE + " must be long or int");
            };
        } catch (NumberFormatException e) {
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
