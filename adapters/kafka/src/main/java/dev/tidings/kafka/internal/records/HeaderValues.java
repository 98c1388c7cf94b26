package dev.tidings.kafka.internal.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The bytes of a header. A text is plain UTF-8. Any other value begins with a byte that UTF-8 never has. */
final class HeaderValues {
    private static final byte TYPED = (byte) 0xFF;
    private static final int DEEPEST = 32;

    private HeaderValues() {}

    /** @throws IllegalArgumentException if headers cannot hold the value */
    static byte[] write(Object value) {
        if (value instanceof String text) return text.getBytes(UTF_8);
        var out = new ByteArrayOutputStream();
        out.write(TYPED);
        write(value, out, 0);
        return out.toByteArray();
    }

    /** Writes a letter for the type, the length, and the content. */
    private static void write(@Nullable Object value, ByteArrayOutputStream out, int depth) {
        if (depth > DEEPEST) throw new IllegalArgumentException("a header nests deeper than " + DEEPEST + " levels");
        var content = new ByteArrayOutputStream();
        switch (value) {
            case null -> throw new IllegalArgumentException("a header holds null");
            case byte[] bytes -> content.writeBytes(bytes);
            case List<?> list -> list.forEach(each -> write(each, content, depth + 1));
            case Map<?, ?> map ->
                map.forEach((name, each) -> {
                    write(name, content, depth + 1);
                    write(each, content, depth + 1);
                });
            default -> content.writeBytes(value.toString().getBytes(UTF_8));
        }
        out.write(letterOf(requireNonNull(value)));
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(content.size()).array());
        out.writeBytes(content.toByteArray());
    }

    private static char letterOf(Object value) {
        return switch (value) {
            case String text -> 'S';
            case Boolean flag -> 't';
            case Byte number -> 'b';
            case Short number -> 's';
            case Integer number -> 'I';
            case Long number -> 'l';
            case Float number -> 'f';
            case Double number -> 'd';
            case BigDecimal number -> 'D';
            case Instant time -> 'T';
            case byte[] bytes -> 'x';
            case List<?> list -> 'A';
            case Map<?, ?> map -> 'F';
            default ->
                throw new IllegalArgumentException(
                        "a header holds a " + value.getClass().getName());
        };
    }

    /** Returns the bytes themselves if they are neither a text nor a typed value. */
    static Object read(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != TYPED) return textOrBytes(bytes);
        try {
            return read(ByteBuffer.wrap(bytes).position(1), 0);
        } catch (IllegalArgumentException
                | IndexOutOfBoundsException
                | BufferUnderflowException
                | DateTimeException e) {
            return bytes;
        }
    }

    static Object textOrBytes(byte[] bytes) {
        var text = new String(bytes, UTF_8);
        return text.indexOf('\uFFFD') < 0 || Arrays.equals(bytes, text.getBytes(UTF_8)) ? text : bytes;
    }

    private static Object read(ByteBuffer in, int depth) {
        if (depth > DEEPEST) throw new IllegalArgumentException("too deep");
        int letter = in.get();
        int length = in.getInt();
        var content = in.slice(in.position(), length);
        in.position(in.position() + length);
        if (letter == 'A') {
            var list = new ArrayList<>();
            while (content.hasRemaining()) list.add(read(content, depth + 1));
            return list;
        }
        if (letter == 'F') {
            var map = new HashMap<String, Object>();
            while (content.hasRemaining()) map.put(read(content, depth + 1).toString(), read(content, depth + 1));
            return map;
        }
        var bytes = new byte[length];
        content.get(bytes);
        return letter == 'x' ? bytes : scalar(letter, new String(bytes, UTF_8));
    }

    private static Object scalar(int letter, String text) {
        return switch (letter) {
            case 'S' -> text;
            case 't' -> Boolean.valueOf(text);
            case 'b' -> Byte.valueOf(text);
            case 's' -> Short.valueOf(text);
            case 'I' -> Integer.valueOf(text);
            case 'l' -> Long.valueOf(text);
            case 'f' -> Float.valueOf(text);
            case 'd' -> Double.valueOf(text);
            case 'D' -> new BigDecimal(text);
            case 'T' -> Instant.parse(text);
            default -> throw new IllegalArgumentException("unknown type");
        };
    }
}
