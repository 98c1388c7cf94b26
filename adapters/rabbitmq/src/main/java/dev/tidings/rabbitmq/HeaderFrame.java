package dev.tidings.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A message's properties in their wire format. The client closes its connection if headers nest deeper than 32 levels,
 * and the broker then delivers the same message again. So a text replaces such a header before the client reads it. The
 * message arrives, and can be handled or parked.
 */
final class HeaderFrame {

    /** The client's limit. */
    static final int DEEPEST = 32;

    static final String INSTEAD =
            "[removed by Tidings: nested deeper than " + DEEPEST + " levels, or of an unknown type]";

    /** The offset of the flags, after class, weight and body size. */
    private static final int FLAGS_AT = 12;

    private static final int CONTENT_TYPE = 1 << 15;
    private static final int CONTENT_ENCODING = 1 << 14;
    private static final int HEADERS = 1 << 13;
    private static final int MORE_FLAGS = 1;

    private static final int UNKNOWN = -1;

    private HeaderFrame() {}

    /** @return a payload that the client can read; null if it can read this one */
    static byte @Nullable [] readable(byte[] payload) {
        if (payload.length < FLAGS_AT + Short.BYTES) return null;
        try {
            var at = ByteBuffer.wrap(payload);
            int flags = at.getShort(FLAGS_AT);
            if ((flags & HEADERS) == 0 || (flags & MORE_FLAGS) != 0) return null;
            at.position(FLAGS_AT + Short.BYTES);
            if ((flags & CONTENT_TYPE) != 0) skip(at, Byte.toUnsignedInt(at.get()));
            if ((flags & CONTENT_ENCODING) != 0) skip(at, Byte.toUnsignedInt(at.get()));
            return readable(payload, at);
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return null; // not a valid table; the client reports it
        }
    }

    private static byte @Nullable [] readable(byte[] payload, ByteBuffer at) {
        int table = at.position();
        int end = table + Integer.BYTES + at.getInt();
        int copied = table + Integer.BYTES;
        at.limit(end); // refuses a table that is longer than its frame, and a value that is longer than its table
        ByteArrayOutputStream kept = null; // rarely needed
        while (at.position() < end) {
            skip(at, Byte.toUnsignedInt(at.get()));
            int value = at.position();
            var fits = skipValue(at, 1);
            if (fits == Depth.FITS) continue;
            if (fits == Depth.OF_UNKNOWN_LENGTH) at.position(end); // skips the rest of the table as well
            if (kept == null) kept = new ByteArrayOutputStream(payload.length);
            kept.write(payload, copied, value - copied);
            kept.writeBytes(instead());
            copied = at.position();
        }
        if (kept == null) return null;
        kept.write(payload, copied, end - copied);
        var rewritten = ByteBuffer.allocate(payload.length + kept.size() - (end - table - Integer.BYTES));
        rewritten.put(payload, 0, table).putInt(kept.size()).put(kept.toByteArray());
        return rewritten.put(payload, end, payload.length - end).array();
    }

    private enum Depth {
        FITS,
        TOO_DEEP,
        OF_UNKNOWN_LENGTH
    }

    /** @param level nesting level of the value; the recursion is never deeper than the client's */
    private static Depth skipValue(ByteBuffer at, int level) {
        byte type = at.get();
        if (type != 'F' && type != 'A') {
            int length = length(type, at);
            if (length == UNKNOWN) return Depth.OF_UNKNOWN_LENGTH;
            skip(at, length);
            return Depth.FITS;
        }
        int end = at.getInt() + at.position();
        var fits = level <= DEEPEST ? Depth.FITS : Depth.TOO_DEEP;
        while (fits == Depth.FITS && at.position() < end) {
            if (type == 'F') skip(at, Byte.toUnsignedInt(at.get()));
            fits = skipValue(at, level + 1);
        }
        if (fits == Depth.FITS) return fits;
        at.position(end);
        return Depth.TOO_DEEP;
    }

    private static int length(byte type, ByteBuffer at) {
        return switch (type) {
            case 'V' -> 0;
            case 'b', 'B', 't' -> 1;
            case 's', 'u' -> 2;
            case 'I', 'i', 'f' -> 4;
            case 'l', 'd', 'T' -> 8;
            case 'D' -> 5;
            case 'S', 'x' -> at.getInt();
            default -> UNKNOWN;
        };
    }

    private static byte[] instead() {
        var text = INSTEAD.getBytes(UTF_8);
        return ByteBuffer.allocate(1 + Integer.BYTES + text.length)
                .put((byte) 'S')
                .putInt(text.length)
                .put(text)
                .array();
    }

    private static void skip(ByteBuffer at, int length) {
        if (length < 0) throw new IllegalArgumentException("longer than a frame");
        at.position(at.position() + length);
    }
}
