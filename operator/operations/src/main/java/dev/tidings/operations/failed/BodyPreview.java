package dev.tidings.operations.failed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.MessageProperties;
import dev.tidings.internal.codec.CodedBody;
import dev.tidings.operations.text.JsonLayout;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/** The beginning of a body, for people. It is the stored body: encrypted members stay encrypted. */
public final class BodyPreview {

    /** The number of bytes that a preview reads from the database. */
    public static final int LONGEST = 64 << 10;

    /** The number of bytes that a dump shows. Nobody reads more of it. */
    public static final int DUMPED = 1 << 10;

    private static final int LONGEST_INDENTED = 4 * LONGEST;

    private final byte[] start;
    private final long size;
    private final MessageProperties properties;
    private final @Nullable String text;

    BodyPreview(byte[] start, long size, MessageProperties properties) {
        this.start = start;
        this.size = size;
        this.properties = properties;
        var decoded = start.length == size ? BodyText.of(start, properties) : decodedStart(start, properties);
        this.text = decoded == null || CodedBody.isIn(properties) || decoded.indexOf('\0') >= 0 ? null : decoded;
    }

    /** The cut may split the last character. That does not make the body binary. */
    private static @Nullable String decodedStart(byte[] start, MessageProperties properties) {
        Charset charset;
        try {
            charset = BodyText.charsetOf(properties);
        } catch (IllegalArgumentException unknown) {
            charset = UTF_8;
        }
        var decoder = charset.newDecoder();
        var chars = CharBuffer.allocate((int) Math.ceil(start.length * (double) decoder.maxCharsPerByte()));
        return decoder.decode(ByteBuffer.wrap(start), chars, false).isError()
                ? null
                : chars.flip().toString();
    }

    /** Returns the size of the whole body in bytes. */
    public long size() {
        return size;
    }

    public boolean isWhole() {
        return start.length == size;
    }

    public boolean isText() {
        return text != null;
    }

    /** Returns the text, indented if it is JSON, or a dump of the first bytes. Only white space differs. */
    public String readable() {
        if (text == null) return BinaryBody.preview(start, properties);
        return isWhole() ? JsonLayout.readable(text, LONGEST_INDENTED) : text;
    }

    byte[] start() {
        return start;
    }
}
