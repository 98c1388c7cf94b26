package dev.tidings.json;

import java.math.BigDecimal;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * The numbers in the maps that upcasters change. A fraction is a {@link BigDecimal} there, which keeps all digits. A
 * {@code double} that nobody changes must come out as it went in.
 */
final class UntypedNumbers {

    private UntypedNumbers() {}

    static SimpleModule module() {
        return new SimpleModule("tidings-untyped-numbers")
                .addDeserializer(Number.class, new Reads())
                .addSerializer(BigDecimal.class, new Writes());
    }

    /** A {@code BigDecimal} has no sign at zero. */
    private static final class NegativeZero extends BigDecimal {

        private static final long serialVersionUID = 1;

        private final String text;

        NegativeZero(String text) {
            super(text);
            this.text = text;
        }
    }

    private static final class Reads extends ValueDeserializer<Number> {

        @Override
        public Number deserialize(JsonParser parser, DeserializationContext context) {
            if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT) return parser.getNumberValue();
            var text = parser.getString();
            var number = parser.getDecimalValue();
            return number.signum() == 0 && text.startsWith("-") ? new NegativeZero(text) : number;
        }
    }

    private static final class Writes extends ValueSerializer<BigDecimal> {

        @Override
        @SuppressWarnings("BigDecimalEquals") // the scale matters
        public void serialize(BigDecimal number, JsonGenerator json, SerializationContext context) {
            double nearest = number.doubleValue();
            if (number instanceof NegativeZero zero) json.writeNumber(zero.text);
            else if (Double.isFinite(nearest) && BigDecimal.valueOf(nearest).equals(number))
                json.writeNumber(Double.toString(nearest));
            else json.writeNumber(number);
        }
    }
}
