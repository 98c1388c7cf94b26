package dev.tidings.operations.activity;

import java.util.Objects;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A page of the audit trail in the JSON API. The names of the fields are kept for ever. */
public final class AuditJson {

    private AuditJson() {}

    public static ObjectNode of(AuditTrail.Page page) {
        var json = JsonNodeFactory.instance.objectNode();
        var actions = json.putArray("actions");
        for (var entry : page.entries())
            actions.addObject()
                    .put("service", entry.place().service())
                    .put("at", entry.place().at().toString())
                    .put("who", entry.action().who())
                    .put("what", entry.action().what())
                    .put("about", entry.action().about())
                    .put("why", entry.action().why())
                    .put("count", entry.count())
                    .put("job", Objects.toString(entry.job(), null));
        json.put("next", page.next() == null ? null : page.next().cursor());
        return json;
    }
}
