package dev.tidings.json.internal.values;

import dev.tidings.spi.PersonalCipher;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.ext.javatime.ser.ZonedDateTimeSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.util.TokenBuffer;

/**
 * The zones of {@link ZonedDateTime}s. The time itself stays an RFC 3339 text, because other languages cannot parse a
 * suffix such as {@code [Europe/Berlin]}. The data gets one more member, which other readers ignore:
 * {@code "tidings:zones":{"/at":"Europe/Berlin"}}. Its names are JSON Pointers.
 */
public final class Zones {

    public static final String MEMBER = "tidings:zones";

    /**
     * By the very string that the buffer holds for a time. A deserializer cannot ask its parser for the pointer: Jackson
     * loses it when it replays the members before a type id, and {@code jsonb} often moves the id to the end.
     */
    private final IdentityHashMap<String, String> byToken = new IdentityHashMap<>();

    private Zones() {}

    static SimpleModule module(JsonMapper application) {
        return new SimpleModule("tidings-zones")
                .setSerializerModifier(new Writers(application))
                .setDeserializerModifier(new Readers());
    }

    /**
     * Returns a generator for the data that comes next. It adds the member if there are zones.
     *
     * @param isWrapped whether the record is inside an object or array that names its type. Readers allow nothing else there
     */
    public static JsonGenerator noting(JsonGenerator json, boolean isWrapped) {
        return new Noting(json, isWrapped);
    }

    /** Reads the value at the parser's current token with its zones, and leaves the parser at its last token. */
    public static Object read(ObjectReader reader, JsonParser parser, boolean isWrapped) {
        var data = TokenBuffer.forBuffering(parser, ObjectReadContext.empty()).overrideParentContext(null);
        var byPointer = new HashMap<String, String>();
        split(parser, isWrapped, data, byPointer);
        try (var tokens = data.asParserOnFirstToken(parser.objectReadContext())) {
            return reader.withAttribute(Zones.class, in(data, byPointer)).readValue(tokens);
        }
    }

    /** Copies a value without the member, because a record may collect unknown members. */
    private static void split(JsonParser parser, boolean isWrapped, TokenBuffer data, Map<String, String> byPointer) {
        data.copyCurrentEvent(parser);
        if (!parser.currentToken().isStructStart()) return;
        while (!parser.nextToken().isStructEnd()) {
            if (parser.currentToken() == JsonToken.PROPERTY_NAME) {
                if (!isWrapped && parser.currentName().equals(MEMBER)) {
                    if (parser.nextToken() == JsonToken.START_OBJECT) byPointer.putAll(textsIn(parser));
                    else parser.skipChildren();
                    continue;
                }
                data.copyCurrentEvent(parser);
                parser.nextToken();
            }
            if (isWrapped) split(parser, false, data, byPointer);
            else data.copyCurrentStructure(parser);
        }
        data.copyCurrentEvent(parser);
    }

    private static Zones in(TokenBuffer data, Map<String, String> byPointer) {
        var zones = new Zones();
        if (byPointer.isEmpty()) return zones;
        try (var parser = data.asParser()) {
            while (parser.nextToken() != null) {
                if (parser.currentToken() != JsonToken.VALUE_STRING) continue;
                var zone =
                        byPointer.get(parser.streamReadContext().pathAsPointer().toString());
                if (zone != null) zones.byToken.put(parser.getString(), zone);
            }
        }
        return zones;
    }

    private static Map<String, String> textsIn(JsonParser object) {
        var texts = new HashMap<String, String>();
        while (object.nextToken() == JsonToken.PROPERTY_NAME) {
            var name = object.currentName();
            if (object.nextToken() == JsonToken.VALUE_STRING) texts.put(name, object.getString());
            else object.skipChildren();
        }
        return texts;
    }

    /** Keeps the instant in any case. The rules of a zone may have changed, or this Java may not know the zone. */
    private ZonedDateTime restore(ZonedDateTime time, JsonParser parser) {
        var zone = byToken.get(parser.getString());
        try {
            return zone == null ? time : time.withZoneSameInstant(ZoneId.of(zone));
        } catch (DateTimeException e) {
            return time;
        }
    }

    private static final class Noting extends JsonGeneratorDelegate {

        private final int depth;
        private final int around;
        private final Map<String, String> zones = new LinkedHashMap<>();

        Noting(JsonGenerator json, boolean isWrapped) {
            super(json);
            this.depth = json.streamWriteContext().getNestingDepth() + (isWrapped ? 2 : 1);
            this.around = pointer(json).length();
        }

        private static String pointer(JsonGenerator json) {
            return json.streamWriteContext().pathAsPointer().toString();
        }

        void noteForLastValue(ZoneId zone) {
            zones.put(pointer(delegate).substring(around), zone.getId());
        }

        @Override
        public JsonGenerator writeEndObject() {
            if (!zones.isEmpty() && streamWriteContext().getNestingDepth() == depth) {
                delegate.writeObjectPropertyStart(MEMBER);
                zones.forEach(delegate::writeStringProperty);
                delegate.writeEndObject();
            }
            return super.writeEndObject();
        }
    }

    private static final class Writers extends ValueSerializerModifier {

        private static final long serialVersionUID = 1;

        private final JsonMapper application;

        Writers(JsonMapper application) {
            this.application = application;
        }

        @Override
        public ValueSerializer<?> modifySerializer(
                SerializationConfig config, BeanDescription.Supplier data, ValueSerializer<?> usual) {
            var losesZone = usual instanceof ZonedDateTimeSerializer
                    && !config.isEnabled(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID);
            return losesZone ? new Writes(usual, readsSuffix()) : usual;
        }

        private boolean readsSuffix() {
            var sample = "2026-07-01T12:00:00+02:00[Europe/Berlin]";
            try {
                var read = application
                        .readerFor(ZonedDateTime.class)
                        .without(DeserializationFeature.UNWRAP_ROOT_VALUE)
                        .<ZonedDateTime>readValue('"' + sample + '"');
                return ZonedDateTime.parse(sample).isEqual(read);
            } catch (RuntimeException e) { // a deserializer of the application may throw anything
                return false;
            }
        }
    }

    private static final class Writes extends ScalarWrapper {

        /** Whether the deserializer reads a text that ends with its zone. */
        private final boolean readsSuffix;

        Writes(ValueSerializer<?> usual, boolean readsSuffix) {
            super(usual);
            this.readsSuffix = readsSuffix;
        }

        @Override
        protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> usual) {
            return new Writes(usual, readsSuffix);
        }

        /** Leaves a format of the application alone. */
        @Override
        public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
            var format = findFormatOverrides(context, property, ZonedDateTime.class);
            if (format.hasPattern() || format.hasTimeZone()) return _delegatee.createContextual(context, property);
            var hasOwnReader = property != null && property.getAnnotation(JsonDeserialize.class) != null;
            return new Writes(
                    context.handleSecondaryContextualization(_delegatee, property), readsSuffix && !hasOwnReader);
        }

        @Override
        public void serialize(Object value, JsonGenerator json, SerializationContext context) {
            var time = (ZonedDateTime) value;
            var hasRegion = !(time.getZone() instanceof ZoneOffset);
            // The zone of a personal time is encrypted with it. Only Tidings reads this text.
            var isPersonal = json instanceof TokenBuffer && context.getAttribute(PersonalCipher.class) != null;
            if (hasRegion && isPersonal && readsSuffix) {
                json.writeString(DateTimeFormatter.ISO_ZONED_DATE_TIME.format(time));
                return;
            }
            super.serialize(time, json, context);
            if (hasRegion && json instanceof Noting noting) noting.noteForLastValue(time.getZone());
        }
    }

    private static final class Readers extends ValueDeserializerModifier {

        private static final long serialVersionUID = 1;

        @Override
        public ValueDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription.Supplier data, ValueDeserializer<?> usual) {
            return data.getBeanClass() == ZonedDateTime.class ? new Reads(usual) : usual;
        }
    }

    private static final class Reads extends DelegatingDeserializer {

        Reads(ValueDeserializer<?> usual) {
            super(TypedDeserializer.of(usual, ZonedDateTime.class));
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> usual) {
            return new Reads(usual);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            var read = super.deserialize(parser, context);
            return read instanceof ZonedDateTime time && context.getAttribute(Zones.class) instanceof Zones zones
                    ? zones.restore(time, parser)
                    : read;
        }
    }
}
