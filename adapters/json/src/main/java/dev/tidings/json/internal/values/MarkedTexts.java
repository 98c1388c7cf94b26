package dev.tidings.json.internal.values;

import static dev.tidings.spi.PersonalCipher.MARK;

import java.util.regex.Pattern;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleValueInstantiators;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.jdk.StringSerializer;
import tools.jackson.databind.ser.std.StdScalarSerializer;

/**
 * Tells encrypted values from texts of the application that begin with the same mark. Most such texts cannot be mistaken
 * and are written as they are. The others get a tilde after the mark.
 */
final class MarkedTexts extends ValueSerializerModifier {

    private static final long serialVersionUID = 1;

    /** Base64 whose first byte is a version from 1 to 3. */
    private static final Pattern ENCRYPTED = Pattern.compile(MARK + "A[Q-Za-z0-9_-][\\w-]*");

    private static final String ESCAPED = MARK + "~";

    static boolean isEncrypted(String written) {
        return written.startsWith(MARK) && ENCRYPTED.matcher(written).matches();
    }

    /** Returns the text of the application for a written one that is not encrypted. */
    static String read(String written) {
        return written.startsWith(ESCAPED) ? MARK + written.substring(ESCAPED.length()) : written;
    }

    static String written(String text) {
        return isEncrypted(text) || text.startsWith(ESCAPED) ? ESCAPED + text.substring(MARK.length()) : text;
    }

    @Override
    public ValueSerializer<?> modifySerializer(
            SerializationConfig config, BeanDescription.Supplier data, ValueSerializer<?> usual) {
        if (usual instanceof StringSerializer) return new Escaping();
        return data.getBeanClass() == String.class ? OwnTexts.escaping(usual) : usual;
    }

    /** Returns the counterpart for types that are written as a text. Jackson passes their creator the raw text. */
    static SimpleValueInstantiators forCreators() {
        return new Creators();
    }

    private static final class Creators extends SimpleValueInstantiators {

        private static final long serialVersionUID = 1;

        @Override
        public ValueInstantiator modifyValueInstantiator(
                DeserializationConfig config, BeanDescription.Supplier data, ValueInstantiator usual) {
            var value = usual.canCreateFromString() ? data.get().findJsonValueAccessor() : null;
            return value != null && value.getRawType() == String.class ? new Unescaping(usual) : usual;
        }
    }

    private static final class Unescaping extends ValueInstantiator.Delegating {

        private static final long serialVersionUID = 1;

        Unescaping(ValueInstantiator usual) {
            super(usual);
        }

        @Override
        public Object createFromString(DeserializationContext context, String text) {
            return super.createFromString(context, read(text));
        }
    }

    private static final class Escaping extends StdScalarSerializer<String> {

        Escaping() {
            super(String.class);
        }

        @Override
        public boolean isEmpty(SerializationContext context, String text) {
            return text.isEmpty();
        }

        @Override
        public void serialize(String text, JsonGenerator json, SerializationContext context) {
            json.writeString(OwnTexts.decides(json) ? text : written(text));
        }

        /** A text never has a type id. */
        @Override
        public void serializeWithType(
                String text, JsonGenerator json, SerializationContext context, TypeSerializer type) {
            serialize(text, json, context);
        }
    }
}
