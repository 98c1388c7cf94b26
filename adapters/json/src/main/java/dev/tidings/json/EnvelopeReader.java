package dev.tidings.json;

import dev.tidings.json.Attributes.Kind;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.UnknownTypeException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.util.TokenBuffer;

/**
 * One-pass reader for a JSON object with attributes and data. Data after a known type is read directly. Data before its
 * type, and data that an upcaster may change, is buffered. Not thread-safe.
 */
final class EnvelopeReader {

    private static final String DATA = "$.data";

    private final JsonParser parser;
    private final MessageTypes types;
    private final MessageBinding binding;
    private final Upcasting upcasting;
    private final boolean mayBeWrapped;
    private final Attributes attributes = new Attributes();
    private @Nullable Object bound;
    private @Nullable TokenBuffer waiting;

    /** @param mayBeWrapped whether the data may be in a {@link ConnectEnvelope} */
    EnvelopeReader(
            JsonParser parser, MessageTypes types, MessageBinding binding, Upcasting upcasting, boolean mayBeWrapped) {
        this.mayBeWrapped = mayBeWrapped;
        this.parser = parser;
        this.types = types;
        this.binding = binding;
        this.upcasting = upcasting;
    }

    void read() {
        if (begin(parser) != JsonToken.START_OBJECT) throw Attributes.invalid("the body is not a JSON object");
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            var name = parser.currentName();
            parser.nextToken();
            if (name.equals("data")) readData();
            else readAttribute(name);
        }
        end(parser);
    }

    Attributes attributes() {
        return attributes;
    }

    /** @throws InvalidMessageException if the data is missing or does not fit the type */
    Object data(MessageType type, Form form) {
        if (bound != null) return bound;
        if (waiting != null && mayBeWrapped) waiting = ConnectEnvelope.opened(waiting, type.javaClass());
        if (waiting != null) return binding.read(upcasting.upcast(waiting, type.name(), dataschema()), type, DATA);
        if (attributes.has("data_base64"))
            throw new InvalidMessageException(
                    Reason.INVALID_DATA, "data_base64 is not supported; send the data as JSON in data");
        if (form == Form.PLAIN) throw new InvalidMessageException(Reason.INVALID_DATA, DATA + " is missing");
        var empty = TokenBuffer.forGeneration(); // the data of a CloudEvent is optional
        empty.writeStartObject();
        empty.writeEndObject();
        return binding.read(upcasting.upcast(empty, type.name(), dataschema()), type, DATA);
    }

    static MessageType knownType(MessageTypes types, Envelope.Header header) {
        var type = types.named(header.type());
        if (type == null) throw new UnknownTypeException(header.message(new UnknownTypeException.Unread()));
        return type;
    }

    static JsonToken begin(JsonParser parser) {
        var first = parser.nextToken();
        if (first == null) throw new StreamReadException(parser, "there is no document");
        return first;
    }

    static void end(JsonParser parser) {
        if (parser.nextToken() != null) throw new StreamReadException(parser, "something follows the document");
    }

    private void readData() {
        if (parser.currentToken() == JsonToken.VALUE_NULL) return;
        var name = attributes.value("type");
        var type = name == null ? null : types.named(name.text());
        if (type != null && !mayBeWrapped && !upcasting.mayChange(type.name(), dataschema())) {
            bound = binding.read(parser, type, DATA);
        } else if (type == null && name != null) {
            // The caller refuses the unknown type afterwards, unless the rest of the body is malformed.
            parser.skipChildren();
        } else {
            waiting = TokenBuffer.forBuffering(parser, ObjectReadContext.empty());
            waiting.copyCurrentStructure(parser);
        }
    }

    private @Nullable String dataschema() {
        var value = attributes.value("dataschema");
        return value == null ? null : value.text();
    }

    private void readAttribute(String name) {
        switch (parser.currentToken()) {
            case VALUE_NULL -> {}
            case VALUE_STRING -> attributes.put(name, Kind.TEXT, parser.getString());
            case VALUE_NUMBER_INT -> attributes.put(name, Kind.INTEGER, parser.getString());
            case VALUE_NUMBER_FLOAT -> attributes.put(name, Kind.FRACTION, parser.getString());
            case VALUE_TRUE, VALUE_FALSE -> attributes.put(name, Kind.BOOLEAN, parser.getString());
            default -> {
                parser.skipChildren();
                attributes.put(name, Kind.OTHER, "");
            }
        }
    }
}
