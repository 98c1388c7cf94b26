package dev.tidings.operations.contract;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * One record of a contract, in words. It reads the JSON Schema leniently, because another release may have written it.
 */
public record Structure(String name, List<Field> fields) {

    private static final String PERSONAL = "x-personal";
    private static final String KNOWN = "x-known";

    /** @param value its kind of value, such as {@code list of text} */
    public record Field(String name, String value, boolean isOptional, boolean isPersonal) {}

    static List<Structure> allOf(JsonNode schema) {
        var root = referenced(schema);
        var all = new ArrayList<Structure>();
        for (var definition : schema.path("definitions").properties()) {
            var name = definition.getKey();
            all.add(name.equals(root) ? 0 : all.size(), new Structure(name, fields(definition.getValue())));
        }
        return List.copyOf(all);
    }

    private static List<Field> fields(JsonNode definition) {
        var fields = new ArrayList<Field>();
        for (var property : definition.path("properties").properties()) {
            var wire = property.getValue();
            var plain = wire.has(PERSONAL) ? wire.path(PERSONAL) : wire;
            fields.add(new Field(property.getKey(), words(plain), plain.has("anyOf"), wire.has(PERSONAL)));
        }
        return List.copyOf(fields);
    }

    private static String words(JsonNode schema) {
        if (schema.has("anyOf")) return words(schema.path("anyOf").path(0));
        if (schema.has("$ref")) return referenced(schema);
        if (schema.has("x-discriminator")) return variants(schema);
        if (schema.has("enum")) return "one of " + constants(schema.path("enum"));
        if (schema.has(KNOWN)) return "one of " + constants(schema.path(KNOWN)) + ", or another text";
        var format = schema.has("format") ? " (" + schema.path("format").asString("") + ")" : "";
        return switch (schema.path("type").asString("")) {
            case "string" -> "text" + format;
            case "integer" -> "whole number" + format;
            case "number" -> "number" + format;
            case "boolean" -> "true or false";
            case "array" -> "list of " + words(schema.path("items"));
            case "object" -> "map of " + words(schema.path("additionalProperties"));
            default -> schema.has("x-read-by") ? schema.path("x-read-by").asString("") + ", by custom code" : "unknown";
        };
    }

    private static String variants(JsonNode schema) {
        var names = schema.path(schema.has(KNOWN) ? KNOWN : "oneOf")
                .valueStream()
                .map(variant -> referenced(variant.path("allOf").path(1)))
                .collect(joining(", "));
        return "one of " + names + ", by the field "
                + schema.path("x-discriminator").asString("");
    }

    private static String constants(JsonNode values) {
        return values.valueStream().map(value -> value.asString("")).collect(joining(", "));
    }

    private static String referenced(JsonNode schema) {
        var reference = schema.path("$ref").asString("");
        return reference.substring(reference.lastIndexOf('/') + 1);
    }
}
