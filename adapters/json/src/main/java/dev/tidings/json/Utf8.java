package dev.tidings.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.json.internal.JsonBytes;
import dev.tidings.json.internal.values.Quoted;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;

/** A body in UTF-8 without a byte order mark, converted if its content type declares another charset. */
@SuppressWarnings("ArrayRecordComponent") // a body, as in IncomingMessage
record Utf8(byte[] bytes, int offset) {

    private static final int LENGTH_OF_MARK = 3;

    int length() {
        return bytes.length - offset;
    }

    /** @throws InvalidMessageException if the body is not in the declared charset; names the charset */
    static Utf8 of(IncomingMessage incoming) {
        var body = incoming.body();
        var charset = charsetOf(incoming);
        if (!charset.equals(UTF_8)) return withoutMark(converted(body, charset));
        if (isMark(body, 0xFE, 0xFF) || isMark(body, 0xFF, 0xFE))
            throw malformed("the body is UTF-16 or UTF-32, but its content type does not declare it");
        return withoutMark(body);
    }

    private static Utf8 withoutMark(byte[] body) {
        return new Utf8(body, isMark(body, 0xEF, 0xBB, 0xBF) ? LENGTH_OF_MARK : 0);
    }

    private static boolean isMark(byte[] body, int... mark) {
        if (body.length < mark.length) return false;
        for (int i = 0; i < mark.length; i++) if ((body[i] & 0xFF) != mark[i]) return false;
        return true;
    }

    private static Charset charsetOf(IncomingMessage incoming) {
        try {
            return JsonBytes.charsetOf(incoming.properties().contentType());
        } catch (IllegalArgumentException e) {
            throw malformed("the content type declares the charset " + Quoted.text(String.valueOf(e.getMessage()))
                    + ", which is unknown");
        }
    }

    private static byte[] converted(byte[] body, Charset charset) {
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(body)).toString().getBytes(UTF_8);
        } catch (CharacterCodingException e) {
            throw malformed("the body is not in the charset " + charset.name() + " that the content type declares");
        }
    }

    private static InvalidMessageException malformed(String why) {
        return new InvalidMessageException(Reason.MALFORMED, why);
    }
}
