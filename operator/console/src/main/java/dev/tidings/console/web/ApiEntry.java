package dev.tidings.console.web;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The description of one route in the OpenAPI document. */
public final class ApiEntry {

    final String summary;
    final List<Input> query = new ArrayList<>();
    final List<Input> fields = new ArrayList<>();
    final Map<Integer, String> refusals = new LinkedHashMap<>();
    int status = 200;

    @Nullable
    JsonNode example;

    record Input(String name, String type, boolean isRequired, String description) {}

    ApiEntry(String summary) {
        this.summary = summary;
    }

    /** Adds an optional text parameter of the query. */
    public ApiEntry query(String name, String description) {
        query.add(new Input(name, "string", false, description));
        return this;
    }

    public ApiEntry requiredQuery(String name, String description) {
        query.add(new Input(name, "string", true, description));
        return this;
    }

    /**
     * Adds an optional field of the body.
     *
     * @param type of JSON Schema: string, integer, number, boolean, array or object
     */
    public ApiEntry field(String name, String type, String description) {
        fields.add(new Input(name, type, false, description));
        return this;
    }

    public ApiEntry requiredField(String name, String type, String description) {
        fields.add(new Input(name, type, true, description));
        return this;
    }

    /** Adds the field that {@link Call#action} reads. */
    public ApiEntry why() {
        return field("why", "string", "The reason, for the audit trail.");
    }

    /** Gives an example of the answer. The schema follows from it. A route without one returns bytes. */
    public ApiEntry returns(String exampleJson) {
        return returns(200, exampleJson);
    }

    public ApiEntry returns(int status, String exampleJson) {
        this.status = status;
        this.example = Json.MAPPER.readTree(exampleJson);
        return this;
    }

    /** Refuses other names: without a misspelt filter or guard, an action would change more than its caller meant. */
    void requireKnown(Set<String> names) {
        var known =
                Stream.concat(fields.stream(), query.stream()).map(Input::name).toList();
        for (var name : names)
            if (!known.contains(name) && !name.equals(View.TOKEN))
                throw Refusal.badRequest(
                        "This action has no field " + name + ". Nothing was changed.",
                        "Its fields are: " + String.join(", ", known) + ".");
    }

    /** Refuses a value that the action would ignore, such as a script's empty variable. JSON's null means absent. */
    void requireUsable(Map<String, List<String>> values, JsonNode body) {
        for (var field : fields) {
            var name = field.name();
            var texts = values.get(name);
            if (texts == null || name.equals("why") || body.path(name).isNull()) continue;
            if (texts.isEmpty() || texts.contains(""))
                throw Refusal.badRequest("The value of " + name + " is empty.", "Give one, or leave the field out.");
            if (texts.size() > 1 && !field.type().equals("array"))
                throw Refusal.badRequest("The field " + name + " takes one value.", "Send a request for each.");
        }
    }

    /** Names a refusal that is special to this route, such as 409. */
    public ApiEntry refuses(int status, String when) {
        refusals.put(status, when);
        return this;
    }
}
