package dev.tidings.json;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Finds the texts and whole numbers at some paths of a document, in one pass and without a tree. */
final class Fields {

    private final JsonParser parser;
    private final Set<String> paths;
    private final Map<String, String> found = new HashMap<>();

    private Fields(JsonParser parser, Set<String> paths) {
        this.parser = parser;
        this.paths = paths;
    }

    static Map<String, String> in(JsonParser parser, Set<String> paths) {
        var fields = new Fields(parser, paths);
        if (EnvelopeReader.begin(parser) == JsonToken.START_OBJECT) fields.readObject("");
        return fields.found;
    }

    private void readObject(String prefix) {
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            var path = prefix.concat(parser.currentName());
            var value = parser.nextToken();
            if (value == JsonToken.VALUE_STRING || value == JsonToken.VALUE_NUMBER_INT) {
                if (paths.contains(path)) found.put(path, parser.getString());
            } else if (value == JsonToken.START_OBJECT && leadsToField(path + ".")) {
                readObject(path + ".");
            } else {
                parser.skipChildren();
            }
        }
    }

    private boolean leadsToField(String prefix) {
        for (var path : paths) if (path.startsWith(prefix)) return true;
        return false;
    }
}
