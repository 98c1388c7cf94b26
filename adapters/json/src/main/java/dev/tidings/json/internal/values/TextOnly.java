package dev.tidings.json.internal.values;

import dev.tidings.Personal;
import dev.tidings.internal.personal.UnreadValues;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.std.StdScalarDeserializer;

/**
 * Deserializer that reads a text only from a JSON string. In a list of texts, Jackson's own deserializer takes the end
 * of a nested array for the end of the list. An encrypted text is read as erased, because a reader with the key has
 * already decrypted it.
 */
final class TextOnly extends StdScalarDeserializer<String> {

    TextOnly() {
        super(String.class);
    }

    @Override
    public String deserialize(JsonParser parser, DeserializationContext context) {
        if (parser.currentToken() != JsonToken.VALUE_STRING)
            context.reportWrongTokenException(this, JsonToken.VALUE_STRING, "a text is a JSON string");
        var text = parser.getString();
        if (!MarkedTexts.isEncrypted(text)) return MarkedTexts.read(text);
        UnreadValues.readAsErased();
        return Personal.ERASED;
    }
}
