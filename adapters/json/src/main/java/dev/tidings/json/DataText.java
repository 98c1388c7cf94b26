package dev.tidings.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Cuts the data out of a body. Parsing and writing it again would change its numbers and escapes. */
final class DataText {

    static final String NONE = "null";

    private DataText() {}

    /** Returns a body that is the data alone. */
    static String whole(JsonParser parser, Utf8 body) {
        EnvelopeReader.begin(parser);
        parser.skipChildren();
        EnvelopeReader.end(parser);
        return text(body, 0, body.length()).strip();
    }

    /** Returns the member {@code data} of a body with attributes. */
    static String member(JsonParser parser, Utf8 body) {
        if (EnvelopeReader.begin(parser) != JsonToken.START_OBJECT)
            throw Attributes.invalid("the body is not a JSON object");
        var data = NONE;
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            var name = parser.currentName();
            var first = parser.nextToken();
            if (name.equals("data_base64") && first != JsonToken.VALUE_NULL)
                throw new InvalidMessageException(
                        Reason.INVALID_DATA, "data_base64 is not supported; send the data as JSON in data");
            if (name.equals("data")) data = value(parser, body);
            else parser.skipChildren();
        }
        EnvelopeReader.end(parser);
        return data;
    }

    private static String value(JsonParser parser, Utf8 body) {
        int from = (int) parser.currentTokenLocation().getByteOffset();
        parser.skipChildren();
        parser.finishToken();
        return text(body, from, (int) parser.currentLocation().getByteOffset());
    }

    /** The parser lets some malformed bytes pass in a text that it skips. */
    private static String text(Utf8 body, int from, int to) {
        try {
            return UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(body.bytes(), body.offset() + from, to - from))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new InvalidMessageException(Reason.MALFORMED, "the data is not UTF-8");
        }
    }
}
