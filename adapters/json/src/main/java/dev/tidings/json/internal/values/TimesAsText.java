package dev.tidings.json.internal.values;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.ZonedDateTime;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Deserializers that read times only from texts, because a number has neither a unit nor a zone. A time with
 * {@code @JsonFormat(shape = NUMBER)} may also be what Jackson writes for it: seconds with a fraction, or an array.
 */
final class TimesAsText extends ValueDeserializerModifier {

    private static final long serialVersionUID = 1;

    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9.]+");

    /** Java's pattern Z and strftime's %z write +0100, and PostgreSQL writes +01. */
    private static final Pattern SHORT_OFFSET = Pattern.compile("(.{10}T[0-9:.]{5,18}[+-][0-9]{2})([0-9]{2})?");

    private static final Set<Class<?>> HAVE_OFFSET = Set.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class);
    private static final Set<Class<?>> NO_TIMES = Set.of(Year.class, Month.class, DayOfWeek.class);

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> deserializer) {
        var type = bean.getBeanClass();
        var isTime = type.getPackageName().equals("java.time") && !NO_TIMES.contains(type);
        return isTime ? new FromText(deserializer, type, JsonFormat.Value.empty()) : deserializer;
    }

    private static final class FromText extends DelegatingDeserializer {

        private final Class<?> type;

        private final JsonFormat.Value format;

        FromText(ValueDeserializer<?> deserializer, Class<?> type, JsonFormat.Value format) {
            super(TypedDeserializer.of(deserializer, type));
            this.type = type;
            this.format = format;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> deserializer) {
            return new FromText(deserializer, type, format);
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
            var contextual = (FromText) super.createContextual(context, property);
            return new FromText(contextual.getDelegatee(), type, findFormatOverrides(context, property, type));
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            if (isTimestamp(parser)) return timestamp(parser, context);
            // A pattern such as yyyyMMdd gives digits a meaning.
            if (parser.currentToken() != JsonToken.VALUE_STRING
                    || (!format.hasPattern() && isNumber(parser.getString())))
                context.reportWrongTokenException(this, JsonToken.VALUE_STRING, "a time is a text");
            var time = withoutZone(parser.getString());
            if (time != null) return time;
            var text = parser.getString();
            var offset = SHORT_OFFSET.matcher(text);
            if (format.hasPattern() || !HAVE_OFFSET.contains(type) || !offset.matches())
                return super.deserialize(parser, context);
            var minutes = offset.group(2) == null ? "00" : offset.group(2);
            try (var buffer = context.bufferForInputBuffering(parser)) {
                buffer.writeString(offset.group(1) + ":" + minutes);
                try (var complete = buffer.asParserOnFirstToken(context)) {
                    return super.deserialize(complete, context);
                }
            }
        }

        /** A whole number is none: it may be seconds or milliseconds. */
        private static boolean isTimestamp(JsonParser parser) {
            return parser.currentToken() == JsonToken.START_ARRAY
                    || (parser.currentToken() == JsonToken.VALUE_NUMBER_FLOAT
                            && parser.getDecimalValue().scale() > 0);
        }

        private Object timestamp(JsonParser parser, DeserializationContext context) {
            if (format.getShape() != JsonFormat.Shape.NUMBER)
                throw new InvalidDataException(
                        parser,
                        "is a number or an array, but a time is a text. If Jackson 2 wrote it, as in Spring AMQP 3,"
                                + " mark the component with @JsonFormat(shape = NUMBER)");
            var time = super.deserialize(parser, context);
            if (time == null) throw new InvalidDataException(parser, "is an empty array");
            return time;
        }

        /**
         * A personal {@code ZonedDateTime} ends with its zone. Its contract is that of an {@code Instant} and an
         * {@code OffsetDateTime}, so these must read it too. Returns null for any other text or type.
         */
        private @Nullable Object withoutZone(String text) {
            int zone = text.endsWith("]") ? text.indexOf('[') : -1;
            if (zone < 0 || (type != Instant.class && type != OffsetDateTime.class)) return null;
            try {
                var time = OffsetDateTime.parse(text.substring(0, zone));
                return type == Instant.class ? time.toInstant() : time;
            } catch (DateTimeException e) {
                return null;
            }
        }

        private static boolean isNumber(String text) {
            return NUMBER.matcher(text).matches();
        }
    }
}
