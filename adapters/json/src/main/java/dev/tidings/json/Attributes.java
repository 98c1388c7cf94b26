package dev.tidings.json;

import dev.tidings.AttributeRules;
import dev.tidings.Correlation;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of a message, unchecked: the known ones and at most 32 others. An attribute that is null is absent.
 */
final class Attributes {

    static final String TIMESTAMP = "timestamp";

    /** Name in the plain form. CloudEvents names are lower-case. */
    static final String PLAIN_CORRELATION_ID = "correlationId";

    private static final Set<String> ALWAYS_KEPT = Set.of(TIMESTAMP, Correlation.TRACEPARENT, Correlation.TRACESTATE);

    private final Map<String, Value> known = HashMap.newHashMap(AttributeRules.RESERVED.size());
    private final Map<String, Value> further = new LinkedHashMap<>();
    private int others;

    /** A value from JSON or a header. A number keeps its original text. */
    record Value(Kind kind, String text) {}

    enum Kind {
        TEXT,
        INTEGER,
        FRACTION,
        BOOLEAN,
        /** An object, an array or bytes; invalid for every attribute. */
        OTHER
    }

    void put(String name, Kind kind, String text) {
        if (AttributeRules.RESERVED.contains(name) || name.equals(PLAIN_CORRELATION_ID)) {
            known.put(name, new Value(kind, text));
        } else if (ALWAYS_KEPT.contains(name)) {
            further.put(name, new Value(kind, text));
        } else if (others < AttributeRules.MOST_EXTENSIONS && isExtension(name, kind, text)) {
            further.put(name, new Value(kind, text));
            others++;
        }
    }

    boolean has(String name) {
        return value(name) != null;
    }

    @Nullable
    Value value(String name) {
        var value = known.get(name);
        return value != null ? value : further.get(name);
    }

    /** @throws InvalidMessageException if the attribute is present but empty or not a text */
    @Nullable
    String text(String name) {
        var value = value(name);
        if (value == null) return null;
        if (value.kind() != Kind.TEXT || value.text().isEmpty())
            throw invalid("the attribute " + name + " is not a text with at least one character");
        return value.text();
    }

    String required(String name) {
        var text = text(name);
        if (text == null) throw invalid("the attribute " + name + " is missing");
        return text;
    }

    /** Returns the attributes that are valid extensions and not in {@code taken}. */
    Map<String, String> extensions(Set<String> taken) {
        var extensions = new LinkedHashMap<String, String>();
        int room = AttributeRules.MOST_EXTENSIONS;
        for (var attribute : further.entrySet()) {
            var name = attribute.getKey();
            var value = attribute.getValue();
            if (taken.contains(name) || !isExtension(name, value.kind(), value.text())) continue;
            if (AttributeRules.isTrace(name) || room-- > 0) extensions.put(name, value.text());
        }
        return extensions;
    }

    static boolean isExtension(String name, Kind kind, String text) {
        return kind != Kind.OTHER && AttributeRules.isExtensionName(name) && AttributeRules.isExtensionValue(text);
    }

    static InvalidMessageException invalid(String why) {
        return new InvalidMessageException(Reason.INVALID_ENVELOPE, why);
    }
}
