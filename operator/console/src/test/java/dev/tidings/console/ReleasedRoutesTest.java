package dev.tidings.console;

import dev.tidings.fixtures.Surface;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Scripts that call the API as the manual of a release shows it keep working. */
@ExtendWith(TestConsole.Extension.class)
class ReleasedRoutesTest {

    private static final String SCHEMA = "/content/application~1json/schema";

    private final Surface surface = new Surface("console-api");

    @Test
    void the_routes_and_described_fields_of_each_release_are_kept(TestConsole console) throws IOException {
        for (var route : console.standalone().routes()) surface.add("/" + route.pattern(), route.method());
        for (var path :
                console.viewer().json("api/v1/openapi.json").path("paths").properties())
            path.getValue().forEachEntry((method, operation) -> addOperation(method + " " + path.getKey(), operation));

        surface.assertKeepsReleases();
    }

    private void addOperation(String name, JsonNode operation) {
        addFields(name + " request", operation.at("/requestBody" + SCHEMA));
        operation.path("responses").forEachEntry((status, answer) -> addFields(name + " " + status, answer.at(SCHEMA)));
    }

    private void addFields(String path, JsonNode schema) {
        if (schema.has("items")) addFields(path + "[]", schema.path("items"));
        schema.path("properties").forEachEntry((name, field) -> {
            var type = field.path("type").isArray() ? field.at("/type/0") : field.path("type");
            surface.add(path, type.isString() ? name + ":" + type.asString() : name);
            addFields(path + "." + name, field);
        });
    }
}
