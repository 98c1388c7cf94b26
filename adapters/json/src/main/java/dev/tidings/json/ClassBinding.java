package dev.tidings.json;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.Limits;
import dev.tidings.Message;
import dev.tidings.internal.text.LogText;
import dev.tidings.json.internal.values.Refusals;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageTypes;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Modifier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/**
 * The binding of event classes. The application's mapper decides their JSON; this class keeps the limits, and refuses a
 * message that loses a value. Thread-safe.
 */
final class ClassBinding {

    private final MessageTypes types;
    private final EventMapper mapper;
    private final JsonFactory factory;
    private final Limits limits;
    private final LostValues lost;
    private final ClassReadBack readBack;

    /** @param strict creates the parsers for records */
    ClassBinding(MessageTypes types, EventMapper mapper, JsonFactory strict, Limits limits) {
        this.types = types;
        this.mapper = mapper;
        // Jackson 2 writes a name twice if a class has a field for the property of its @JsonTypeInfo.
        this.factory = strict.rebuild()
                .disable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();
        this.limits = limits;
        this.lost = new LostValues(mapper, factory);
        this.readBack = new ClassReadBack(mapper, lost);
    }

    boolean maps(String type) {
        return types.named(type) != null;
    }

    boolean hasCodec(String name) {
        var type = types.named(name);
        return type != null && type.codec() != null;
    }

    JsonParser parser(Utf8 body) {
        return factory.createParser(ObjectReadContext.empty(), body.bytes(), body.offset(), body.length());
    }

    /** @throws IllegalArgumentException if the mapper fails, or a subscriber would refuse the body */
    byte[] write(Message<?> message) {
        byte[] body;
        try {
            body = mapper.writer().write(message.data());
        } catch (Exception e) {
            throw new IllegalArgumentException(message.type() + " cannot be written as JSON: " + described(e), e);
        }
        if (body.length > limits.maxBytes())
            throw new IllegalArgumentException(message.type() + ": the body would have " + body.length
                    + " bytes; the limit is " + limits.maxBytes());
        try (var parser = parser(new Utf8(body, 0))) {
            try {
                EnvelopeReader.begin(parser);
                parser.skipChildren();
                EnvelopeReader.end(parser);
            } catch (JacksonException e) {
                throw new IllegalArgumentException(message.type() + ": "
                        + Refusals.unreadable(e, parser, limits).getMessage());
            }
        }
        readBack.check(
                message.data(),
                body,
                requireNonNull(types.named(message.type())).javaClass());
        return body;
    }

    /** Reads the value at the parser's current token, and leaves the parser at the value's last token. */
    Object read(JsonParser parser, Class<?> type, String place) {
        var json = copy(parser);
        Object event;
        try {
            event = mapper.reader().read(json, type);
        } catch (Exception e) {
            if (isFaultOfClass(e)) throw unreadable(type, e);
            throw new InvalidMessageException(
                    Reason.INVALID_DATA, "the data does not fit " + type.getSimpleName() + ": " + described(e));
        }
        if (event == null) throw new InvalidMessageException(Reason.INVALID_DATA, place + " is null");
        var refusal = lost.check(event, json);
        if (refusal != null) throw new InvalidMessageException(Reason.INVALID_DATA, refusal);
        return type.cast(event);
    }

    /** Jackson reports a class without a usable constructor only when it reads an object. */
    void requireReadable(Class<?> type) {
        if (isOnlyParent(type)) return;
        try {
            mapper.reader().read(new byte[] {'{', '}'}, type);
        } catch (Exception e) {
            if (isFaultOfClass(e)) throw unreadable(type, e);
        }
    }

    private boolean isOnlyParent(Class<?> type) {
        return Modifier.isAbstract(type.getModifiers())
                && types.all().stream()
                        .anyMatch(each -> each.javaClass() != type && type.isAssignableFrom(each.javaClass()));
    }

    /** @throws ConfigurationException if a service on the other Jackson would have other JSON for a class */
    void refuseIgnoredAnnotations() {
        for (var type : types.all())
            if (type.codec() == null)
                for (var ignored : IgnoredAnnotations.in(type.javaClass(), mapper))
                    throw new ConfigurationException(ignored
                            + ". Remove the annotation, or use a mapper of that Jackson: pass it to"
                            + " CloudEventsJson.withEventMapper; in Spring, define an EventMapper bean.");
    }

    /** Keeps the text of each number, so that only the application's mapper rounds it. */
    private byte[] copy(JsonParser parser) {
        var bytes = new ByteArrayOutputStream();
        try (var json = factory.createGenerator(ObjectWriteContext.empty(), bytes)) {
            do {
                if (parser.currentToken().isNumeric()) json.writeNumber(parser.getString());
                else json.copyCurrentEvent(parser);
            } while (!json.streamWriteContext().inRoot() && parser.nextToken() != null);
        }
        return bytes.toByteArray();
    }

    /** Compares names, because the exception may be one of Jackson 2. */
    private static boolean isFaultOfClass(Exception e) {
        return e.getClass().getSimpleName().equals("InvalidDefinitionException");
    }

    private static ConfigurationException unreadable(Class<?> type, Exception e) {
        var reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        return new ConfigurationException(type.getName() + " cannot be read from JSON: " + reason
                + ". Use the mapper that has read it so far, as an EventMapper.");
    }

    /** Names the place, and omits the exception's text, which quotes the data. */
    private static String described(Exception e) {
        var kind = e.getClass().getSimpleName();
        try {
            var path = String.valueOf(e.getClass().getMethod("getPathReference").invoke(e));
            return path.isEmpty() ? kind : kind + " at " + LogText.of(path);
        } catch (ReflectiveOperationException notOfJackson) {
            return kind;
        }
    }
}
