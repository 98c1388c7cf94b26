package dev.tidings.internal.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.regex.Pattern;

/**
 * The text of a JSON file that a person has saved: UTF-8, UTF-16 or UTF-32, with or without a byte order mark. The
 * message of a refusal continues a sentence that begins with the file's name.
 */
public final class SavedText {

    private static final Pattern MERGE_MARKER = Pattern.compile("(?d)(?m)^(<{7}|={7}|>{7}|\\|{7})");
    private static final int ANY = -1;

    private SavedText() {}

    /**
     * Returns the text without a byte order mark.
     *
     * @throws IllegalArgumentException if the bytes have another encoding or a merge marker, or no text; names the line
     */
    public static String of(byte[] bytes) {
        var text = decoded(bytes);
        var marker = MERGE_MARKER.matcher(text);
        if (marker.find())
            throw new IllegalArgumentException("has a merge marker in line "
                    + lineAfter(text.substring(0, marker.start())) + ". Resolve the conflict.");
        if (text.isBlank()) throw new IllegalArgumentException("is empty.");
        return text;
    }

    /**
     * Returns the text without a byte order mark, whatever it says.
     *
     * @throws IllegalArgumentException if the bytes have another encoding; names the line
     */
    public static String decoded(byte[] bytes) {
        var charset = charsetOf(bytes);
        var chars = CharBuffer.allocate(bytes.length);
        var result = charset.newDecoder().decode(ByteBuffer.wrap(bytes), chars, true);
        var text = chars.flip().toString();
        if (result.isError())
            throw new IllegalArgumentException(
                    "is not " + charset.name() + " in line " + lineAfter(text) + ". Save it as UTF-8.");
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** JSON begins with an ASCII character. So without a mark, the zeros around it reveal the encoding. */
    private static Charset charsetOf(byte[] bytes) {
        if (begins(bytes, 0xFF, 0xFE, 0, 0) || begins(bytes, ANY, 0, 0, 0)) return Charset.forName("UTF-32LE");
        if (begins(bytes, 0, 0)) return Charset.forName("UTF-32BE");
        if (begins(bytes, 0xFF, 0xFE) || begins(bytes, ANY, 0)) return UTF_16LE;
        return begins(bytes, 0xFE, 0xFF) || begins(bytes, 0, ANY) ? UTF_16BE : UTF_8;
    }

    private static boolean begins(byte[] bytes, int... first) {
        if (bytes.length < first.length) return false;
        for (int i = 0; i < first.length; i++)
            if (first[i] != ANY && first[i] != Byte.toUnsignedInt(bytes[i])) return false;
        return true;
    }

    private static long lineAfter(String text) {
        return 1 + text.chars().filter(c -> c == '\n').count();
    }
}
