package dev.tidings.json.internal.values;

import java.math.BigInteger;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Deserializers that read {@code 1200.0} and {@code 1.2e3} as whole numbers, as Python and JSON Schema mean them. Jackson
 * alone would either refuse them, or also cut {@code 1200.5}.
 */
final class WholeNumbers extends ValueDeserializerModifier {

    private static final long serialVersionUID = 1;

    private static final Set<Class<?>> TYPES = Set.of(
            byte.class,
            Byte.class,
            short.class,
            Short.class,
            int.class,
            Integer.class,
            long.class,
            Long.class,
            BigInteger.class,
            OptionalInt.class,
            OptionalLong.class);

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> deserializer) {
        boolean isOfJackson = deserializer.getClass().getName().startsWith("tools.jackson.");
        return isOfJackson && TYPES.contains(bean.getBeanClass()) ? new WithoutFraction(deserializer) : deserializer;
    }

    private static final class WithoutFraction extends DelegatingDeserializer {

        WithoutFraction(ValueDeserializer<?> deserializer) {
            super(deserializer);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> deserializer) {
            return new WithoutFraction(deserializer);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            var whole = parser.currentToken() == JsonToken.VALUE_NUMBER_FLOAT ? wholeIn(parser) : null;
            if (whole == null) return super.deserialize(parser, context);
            try (var buffer = context.bufferForInputBuffering(parser)) {
                buffer.writeNumber(whole);
                try (var number = buffer.asParserOnFirstToken(context)) {
                    return super.deserialize(number, context);
                }
            }
        }

        /** A short text such as 1e999999999 must not become its digits. */
        private static @Nullable BigInteger wholeIn(JsonParser parser) {
            if (parser.isNaN()) return null;
            var number = parser.getDecimalValue();
            if (number.signum() == 0) return BigInteger.ZERO;
            if ((long) number.precision() - number.scale() > LongNumbers.MOST_DIGITS) return null;
            var stripped = number.stripTrailingZeros();
            return stripped.scale() > 0 ? null : stripped.toBigInteger();
        }
    }
}
