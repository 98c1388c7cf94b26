package dev.tidings.json;

import static dev.tidings.internal.publish.BinaryHeaders.BESIDE_SHORT_FORM;

import dev.tidings.MessageProperties;
import dev.tidings.json.Attributes.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** CloudEvents in binary mode: the attributes are AMQP headers with either of two common prefixes. */
final class BinaryMode {

    private BinaryMode() {}

    /** Returns null if no header has such a prefix, or if the content type says that the body holds the attributes. */
    static @Nullable Attributes attributesOf(MessageProperties properties) {
        var contentType = properties.contentType();
        if (contentType != null && contentType.strip().regionMatches(true, 0, "application/cloudevents", 0, 23))
            return null;
        Attributes found = null;
        for (var header : properties.headers().entrySet()) {
            var name = attributeName(header);
            if (name == null) continue;
            if (found == null) found = new Attributes();
            put(found, name, header.getValue());
        }
        return found;
    }

    /**
     * Returns the attributes that Tidings has sent beside a body in the short form, or null. A program may have copied the
     * headers of another message, so they count only with the id and the type of the body.
     */
    static @Nullable Attributes besideShortForm(MessageProperties properties, Attributes body) {
        for (var name : List.of("id", "type")) {
            var inBody = body.value(name);
            if (inBody == null || !inBody.text().equals(properties.text(BESIDE_SHORT_FORM + name))) return null;
        }
        var found = new Attributes();
        properties.headers().forEach((header, value) -> {
            if (header.startsWith(BESIDE_SHORT_FORM)) put(found, header.substring(BESIDE_SHORT_FORM.length()), value);
        });
        return found;
    }

    private static @Nullable String attributeName(Map.Entry<String, Object> header) {
        var key = header.getKey();
        return key.startsWith("cloudEvents_") || key.startsWith("cloudEvents:") ? key.substring(12) : null;
    }

    private static void put(Attributes attributes, String name, Object value) {
        switch (value) {
            case String text -> attributes.put(name, Kind.TEXT, text);
            case Instant time -> attributes.put(name, Kind.TEXT, time.toString());
            case Boolean bool -> attributes.put(name, Kind.BOOLEAN, bool.toString());
            case Number number -> attributes.put(name, kindOf(number), number.toString());
            default -> attributes.put(name, Kind.OTHER, "");
        }
    }

    private static Kind kindOf(Number number) {
        return number instanceof Long || number instanceof Integer || number instanceof Short || number instanceof Byte
                ? Kind.INTEGER
                : Kind.FRACTION;
    }
}
