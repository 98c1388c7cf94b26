package dev.tidings.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Reads the named values of a query, a form or a JSON object. */
final class Parameters {

    private Parameters() {}

    static Map<String, List<String>> ofQuery(String encoded) {
        var values = new LinkedHashMap<String, List<String>>();
        for (var pair : encoded.split("&", -1)) {
            if (pair.isEmpty()) continue;
            var both = pair.split("=", 2);
            values.computeIfAbsent(decode(both[0]), name -> new ArrayList<>())
                    .add(both.length == 2 ? decode(both[1]) : "");
        }
        return values;
    }

    static Map<String, List<String>> ofJson(JsonNode object) {
        var values = new LinkedHashMap<String, List<String>>();
        for (var field : object.properties()) {
            var value = field.getValue();
            var texts = new ArrayList<String>();
            for (var each : value.isArray() ? value.values() : List.of(value))
                if (!each.isNull()) texts.add(each.isValueNode() ? each.asString() : each.toString());
            values.put(field.getKey(), texts);
        }
        return values;
    }

    static List<String> ofPath(String encoded) {
        var segments = new ArrayList<String>();
        for (var segment : encoded.split("/", -1)) segments.add(decode(segment.replace("+", "%2B")));
        return segments;
    }

    private static String decode(String encoded) {
        try {
            return URLDecoder.decode(encoded, UTF_8);
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest("A % is not followed by two hexadecimal digits.", "Write a % itself as %25.");
        }
    }
}
