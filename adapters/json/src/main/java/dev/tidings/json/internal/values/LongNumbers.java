package dev.tidings.json.internal.values;

import java.math.BigDecimal;
import java.math.BigInteger;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.jdk.NumberSerializer;

/** Refuses to write a number that has more digits than a reader accepts. */
public final class LongNumbers extends ValueSerializerModifier {

    public static final int MOST_DIGITS = 1000;

    private static final long serialVersionUID = 1;

    /** Fewer than {@link #MOST_DIGITS}, with room for an exponent. Counting the digits themselves is slow. */
    private static final int SURELY_FEW_DIGITS = 900;

    @Override
    public ValueSerializer<?> modifySerializer(
            SerializationConfig config, BeanDescription.Supplier data, ValueSerializer<?> usual) {
        return usual instanceof NumberSerializer ? new Bounded(usual) : usual;
    }

    private static boolean isTooLong(Object number) {
        var isLong = switch (number) {
            case BigDecimal decimal -> decimal.precision() > SURELY_FEW_DIGITS;
            case BigInteger whole -> whole.bitLength() > 3 * SURELY_FEW_DIGITS;
            default -> false;
        };
        return isLong && number.toString().chars().filter(Character::isDigit).count() > MOST_DIGITS;
    }

    private static final class Bounded extends ScalarWrapper {

        Bounded(ValueSerializer<?> usual) {
            super(usual);
        }

        @Override
        protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> usual) {
            return new Bounded(usual);
        }

        @Override
        public void serialize(Object number, JsonGenerator json, SerializationContext context) {
            if (isTooLong(number) && getDelegatee() instanceof NumberSerializer)
                throw new InvalidDataException(
                        json,
                        "has more than " + MOST_DIGITS
                                + " digits, and no reader would accept it. Round it, or use a text");
            super.serialize(number, json, context);
        }
    }
}
