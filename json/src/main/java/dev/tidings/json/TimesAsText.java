package dev.tidings.json;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.Year;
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

/** Deserializers that read times only from texts, because a number has neither a unit nor a zone. */
final class TimesAsText extends ValueDeserializerModifier {

    private static final long serialVersionUID = 1;

    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9.]+");
    private static final Set<Class<?>> NO_TIMES = Set.of(Year.class, Month.class, DayOfWeek.class);

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> deserializer) {
        var type = bean.getBeanClass();
        var isTime = type.getPackageName().equals("java.time") && !NO_TIMES.contains(type);
        return isTime ? new FromText(deserializer, type, false) : deserializer;
    }

    private static final class FromText extends DelegatingDeserializer {

        private final Class<?> type;

        /** A pattern such as {@code yyyyMMdd} gives digits a meaning. */
        private final boolean hasPattern;

        FromText(ValueDeserializer<?> deserializer, Class<?> type, boolean hasPattern) {
            super(TypedDeserializer.of(deserializer, type));
            this.type = type;
            this.hasPattern = hasPattern;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> deserializer) {
            return new FromText(deserializer, type, hasPattern);
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
            var contextual = (FromText) super.createContextual(context, property);
            return findFormatOverrides(context, property, type).hasPattern()
                    ? new FromText(contextual.getDelegatee(), type, true)
                    : contextual;
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            if (parser.currentToken() != JsonToken.VALUE_STRING || (!hasPattern && isNumber(parser.getString())))
                context.reportWrongTokenException(this, JsonToken.VALUE_STRING, "a time is a text");
            var withoutZone = withoutZone(parser.getString());
            return withoutZone == null ? super.deserialize(parser, context) : withoutZone;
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
