package dev.tidings.operations.failed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.MessageProperties;
import dev.tidings.internal.codec.CodedBody;
import dev.tidings.json.internal.JsonBytes;
import dev.tidings.operations.text.ControlCharacters;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The conversion between a message's body and the text that a person edits. A corrected message keeps its properties,
 * so the service reads the new body in the charset that they declare.
 */
public final class BodyText {

    private static final Set<String> PLAIN = Set.of("", "identity", "utf-8", "utf8");

    private BodyText() {}

    /** Returns null if the body is not text. */
    public static @Nullable String of(byte[] body, MessageProperties properties) {
        if (CodedBody.isIn(properties)) return null;
        try {
            var charset = charsetOf(properties);
            if (!charset.equals(UTF_8))
                return charset.newDecoder().decode(ByteBuffer.wrap(body)).toString();
            var exact = utf8(body);
            if (exact != null && exact.indexOf('\0') < 0) return exact;
            // Many binary bodies are valid UTF-16, too.
            var converted = JsonBytes.textOf(body);
            return converted.stripLeading().startsWith("{") ? converted : exact;
        } catch (CharacterCodingException | IllegalArgumentException e) {
            return utf8(body);
        }
    }

    /** @throws IllegalArgumentException if the service could not read this text as the body; says why */
    public static byte[] body(String text, MessageProperties properties) {
        if (CodedBody.isIn(properties))
            throw new IllegalArgumentException(
                    "a codec has written the body, so it cannot be edited as text. Publish the message again, and discard this one.");
        var encoding = properties.contentEncoding();
        if (encoding != null && !PLAIN.contains(encoding.strip().toLowerCase(Locale.ROOT)))
            throw unsupported("content encoding " + encoding);
        var charset = charsetOf(properties);
        if (!charset.canEncode()) throw unsupported("charset " + charset.name());
        if (!charset.newEncoder().canEncode(text))
            throw new IllegalArgumentException("the message declares the charset " + charset.name()
                    + ", which lacks a character of the file. Write it as a JSON escape.");
        return text.getBytes(charset);
    }

    /** Returns null if the bytes are not UTF-8. */
    static @Nullable String utf8(byte[] body) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    /** @throws IllegalArgumentException if Java does not know the declared charset */
    static Charset charsetOf(MessageProperties properties) {
        try {
            return JsonBytes.charsetOf(properties.contentType());
        } catch (IllegalArgumentException e) {
            throw unsupported("charset " + e.getMessage());
        }
    }

    private static IllegalArgumentException unsupported(String what) {
        return new IllegalArgumentException("the message declares the " + ControlCharacters.replaced(what)
                + ", which is not supported. Publish the message again, and discard this one.");
    }
}
