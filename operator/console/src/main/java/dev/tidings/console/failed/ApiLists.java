package dev.tidings.console.failed;

import dev.tidings.console.web.ApiEntry;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.operations.services.Answers;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/** The lists of several services as one answer of the API. */
public final class ApiLists {

    private static final int USUAL = 50;
    private static final int LONGEST = 1_000;

    private ApiLists() {}

    static int limit(Call call) {
        long limit = call.number("limit", USUAL);
        if (limit < 1 || limit > LONGEST)
            throw Refusal.badRequest("The value of limit must be 1 to " + LONGEST + ".", "Correct it.");
        return (int) limit;
    }

    /**
     * Joins the lists, and names the service in each row. Counts are summed, and {@code complete} holds only if it does
     * for all. Without a chosen service, {@code next} moves to {@code nextByService}.
     */
    public static <T> Response joined(Call call, String list, Answers<T> answers, Function<T, ObjectNode> json) {
        var all = Json.object();
        var rows = all.putArray(list);
        for (var answer : answers.answers()) {
            var service = answer.service().name();
            json.apply(answer.value()).forEachEntry((name, value) -> {
                if (name.equals(list))
                    for (var row : value)
                        rows.addObject().put("service", service).setAll((ObjectNode) row);
                else if (name.equals("complete"))
                    all.put(name, all.path(name).asBoolean(answers.outages().isEmpty()) && value.asBoolean());
                else if (!name.equals("next")) all.put(name, all.path(name).asLong(0) + value.asLong());
                else if (call.optional("service") != null) all.set(name, value);
                else all.withObjectProperty("nextByService").set(service, value);
            });
        }
        return Response.json(all.set("outages", Json.outages(answers.outages())));
    }

    static ApiEntry paged(ApiEntry entry) {
        return entry.query("service", "Only this service.")
                .query("limit", "The most rows of each service, 1 to 1000. Default: 50.")
                .query(
                        "after",
                        "The value of next, or of nextByService, in the previous page. Needs service. A page may be short although more follow.");
    }
}
