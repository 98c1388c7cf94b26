package dev.tidings.json;

import dev.tidings.Message;
import dev.tidings.internal.codec.CodedBody;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.UnknownTypeException;
import java.util.Base64;

/** The messages whose body belongs to a codec. The format reads only their attributes. */
final class CodedMessages {

    private CodedMessages() {}

    /** An earlier version of the publisher may have written the type as JSON, which a codec could misread. */
    static boolean isOne(Attributes headers, IncomingMessage incoming, MessageTypes types) {
        if (CodedBody.isIn(incoming.properties())) return true;
        var name = headers.value("type");
        var type = name == null ? null : types.named(name.text());
        if (type == null || type.codec() == null) return false;
        var schema = headers.value("dataschema");
        return schema == null
                || !schema.text().startsWith("urn:tidings:schema:")
                || !"application/json".equals(incoming.properties().contentType());
    }

    static Message<?> withoutData(Envelope.Header header, MessageTypes types) {
        var type = EnvelopeReader.knownType(types, header);
        if (type.codec() == null)
            throw new InvalidMessageException(
                    Reason.INVALID_DATA,
                    "a codec has written the body, but this version reads " + type.name()
                            + " as JSON. Declare the codec, and then replay the message");
        return header.message(new UnknownTypeException.Unread());
    }

    static InvalidMessageException isJson(MessageType type) {
        return new InvalidMessageException(
                Reason.INVALID_DATA,
                "the body is JSON, but this version reads " + type.name()
                        + " with a codec. Give each encoding a type of its own, and then replay the message");
    }

    /** Returns the body as a JSON text in Base64. */
    static String asText(byte[] body) {
        return '"' + Base64.getEncoder().encodeToString(body) + '"';
    }
}
