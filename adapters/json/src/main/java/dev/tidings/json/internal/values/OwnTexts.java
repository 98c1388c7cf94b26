package dev.tidings.json.internal.values;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.SerializableString;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.BeanPropertyWriter;

/**
 * {@link MarkedTexts} for the application's own serializers and deserializers of texts. A text gets its tilde exactly
 * if its reader removes one.
 */
final class OwnTexts {

    private OwnTexts() {}

    /** Returns the serializer of a mapper, whose texts {@link TextOnly} reads. */
    static ValueSerializer<?> escaping(ValueSerializer<?> own) {
        return new Serializer(own);
    }

    /** Returns whether the generator decides about the tilde itself. */
    static boolean decides(JsonGenerator json) {
        return json instanceof Generator;
    }

    /** Returns the wrapper of a property's generator; null unless an annotation names its own class for texts. */
    static @Nullable UnaryOperator<JsonGenerator> generatorOf(BeanPropertyWriter property) {
        var type = property.getType();
        var content = type.getContentType();
        boolean isText = (content == null ? type : content).hasRawClass(String.class);
        if (!isText || property.getMember() == null || PersonalValues.componentOf(property.getMember()) != null)
            return null;
        if (isOwn(property.getAnnotation(JsonDeserialize.class))) return json -> wrapped(json, false);
        return isOwn(property.getAnnotation(JsonSerialize.class)) ? json -> wrapped(json, true) : null;
    }

    private static boolean isOwn(@Nullable JsonDeserialize reader) {
        return reader != null
                && (reader.using() != ValueDeserializer.None.class
                        || reader.contentUsing() != ValueDeserializer.None.class);
    }

    private static boolean isOwn(@Nullable JsonSerialize writer) {
        return writer != null
                && (writer.using() != ValueSerializer.None.class
                        || writer.contentUsing() != ValueSerializer.None.class);
    }

    private static JsonGenerator wrapped(JsonGenerator json, boolean escapes) {
        return decides(json) ? json : new Generator(json, escapes);
    }

    private static final class Generator extends JsonGeneratorDelegate {

        private final boolean escapes;

        Generator(JsonGenerator json, boolean escapes) {
            super(json);
            this.escapes = escapes;
        }

        @Override
        public JsonGenerator writeString(@Nullable String text) {
            delegate.writeString(escapes && text != null ? MarkedTexts.written(text) : text);
            return this;
        }

        @Override
        public JsonGenerator writeString(char[] text, int offset, int length) {
            return writeString(new String(text, offset, length));
        }

        @Override
        public JsonGenerator writeString(SerializableString text) {
            return writeString(text.getValue());
        }
    }

    private static final class Serializer extends ScalarWrapper {

        Serializer(ValueSerializer<?> own) {
            super(own);
        }

        @Override
        protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> own) {
            return new Serializer(own);
        }

        @Override
        public void serialize(Object text, JsonGenerator json, SerializationContext context) {
            super.serialize(text, wrapped(json, true), context);
        }

        @Override
        public void serializeWithType(
                Object text, JsonGenerator json, SerializationContext context, TypeSerializer type) {
            super.serializeWithType(text, wrapped(json, true), context, type);
        }
    }
}
