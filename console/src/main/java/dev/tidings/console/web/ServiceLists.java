package dev.tidings.console.web;

import dev.tidings.operations.services.Answers;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/** The lists of several services as one answer of the API. */
public final class ServiceLists {

    private ServiceLists() {}

    /**
     * Joins the lists, and names the service in each row. Without a chosen service, {@code next} moves to
     * {@code nextByService}.
     */
    public static <T> Response joined(Call call, String list, Answers<T> answers, Function<T, ObjectNode> json) {
        var all = Json.object();
        var rows = all.putArray(list);
        for (var answer : answers.answers()) {
            var service = answer.service().name();
            var document = json.apply(answer.value());
            for (var row : document.path(list))
                rows.addObject().put("service", service).setAll((ObjectNode) row);
            if (!document.has("next")) continue;
            if (call.optional("service") != null) all.set("next", document.get("next"));
            else all.withObjectProperty("nextByService").set(service, document.get("next"));
        }
        return Response.json(all.set("outages", Json.outages(answers.outages())));
    }
}
