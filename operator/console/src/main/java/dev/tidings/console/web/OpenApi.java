package dev.tidings.console.web;

import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The OpenAPI 3.1 document. It follows from the routes, so it cannot miss one. */
final class OpenApi {

    private static final String FRAME = """
        {"openapi": "3.1.0",
         "info": {"title": "Tidings console", "version": "1",
                  "description": "A release may add fields, so ignore unknown ones. A field without a value may be null."},
         "servers": [{"url": "."}],
         "security": [{"token": []}],
         "components": {
           "securitySchemes": {"token": {"type": "http", "scheme": "bearer",
             "description": "TIDINGS_CONSOLE_TOKEN. Inside an application, its own authentication applies."}},
           "schemas": {"Refusal": {"type": "object", "required": ["status", "reason", "remedy"], "properties": {
             "status": {"type": "integer"}, "reason": {"type": "string"}, "remedy": {"type": "string"}}}}},
         "paths": {}}""";

    private OpenApi() {}

    static JsonNode of(List<Route> routes) {
        var document = (ObjectNode) Json.MAPPER.readTree(FRAME);
        for (var route : routes) {
            var entry = route.api();
            if (entry == null) continue;
            var operation = document.withObjectProperty("paths")
                    .withObjectProperty("/" + route.pattern().substring(Routes.API.length()))
                    .putObject(route.method().toLowerCase(Locale.ROOT))
                    .put("summary", entry.summary)
                    .put("description", "Needs the role " + route.role().word() + ".")
                    .put("x-role", route.role().word());
            parameters(route, entry, operation.putArray("parameters"));
            if (route.method().equals("POST")) body(entry, operation.putObject("requestBody"));
            responses(entry, operation.putObject("responses"));
        }
        return document;
    }

    private static void parameters(Route route, ApiEntry entry, ArrayNode parameters) {
        for (var name : route.variables()) parameter(parameters, name, "path", true);
        for (var input : entry.query)
            parameter(parameters, input.name(), "query", input.isRequired()).put("description", input.description());
    }

    private static ObjectNode parameter(ArrayNode parameters, String name, String place, boolean isRequired) {
        var parameter =
                parameters.addObject().put("name", name).put("in", place).put("required", isRequired);
        parameter.putObject("schema").put("type", "string");
        return parameter;
    }

    private static void body(ApiEntry entry, ObjectNode body) {
        var schema = json(body.put("required", true)).putObject("schema").put("type", "object");
        var properties = schema.putObject("properties");
        for (var field : entry.fields) {
            properties.putObject(field.name()).put("type", field.type()).put("description", field.description());
            if (field.isRequired()) schema.withArrayProperty("required").add(field.name());
        }
    }

    private static void responses(ApiEntry entry, ObjectNode responses) {
        var done = responses.putObject(String.valueOf(entry.status)).put("description", "The answer.");
        var example = entry.example;
        if (example == null) done.putObject("content").putObject("application/octet-stream");
        else json(done).set("schema", schemaOf(example)).set("example", example);
        entry.refusals.forEach((status, when) -> refusal(responses.putObject(String.valueOf(status)), when));
        refusal(responses.putObject("default"), "The request is not valid or not allowed, or a database is down.");
    }

    private static void refusal(ObjectNode response, String when) {
        json(response.put("description", when)).putObject("schema").put("$ref", "#/components/schemas/Refusal");
    }

    private static ObjectNode json(ObjectNode owner) {
        return owner.putObject("content").putObject("application/json");
    }

    /** An example cannot tell which values may be absent, so each simple one may be null. */
    private static ObjectNode schemaOf(JsonNode example) {
        var schema = Json.object();
        if (example.isObject()) {
            var properties = schema.put("type", "object").putObject("properties");
            for (var field : example.properties()) properties.set(field.getKey(), schemaOf(field.getValue()));
        } else if (example.isArray()) {
            schema.put("type", "array").set("items", example.isEmpty() ? Json.object() : schemaOf(example.get(0)));
        } else if (!example.isNull()) {
            schema.putArray("type").add(typeOf(example)).add("null");
        }
        return schema;
    }

    private static String typeOf(JsonNode value) {
        if (value.isBoolean()) return "boolean";
        if (value.isIntegralNumber()) return "integer";
        return value.isNumber() ? "number" : "string";
    }
}
