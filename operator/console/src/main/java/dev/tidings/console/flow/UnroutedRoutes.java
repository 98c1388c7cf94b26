package dev.tidings.console.flow;

import dev.tidings.console.web.ApiEntry;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Route;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.flow.UnroutedEvents;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.util.List;

/** The addresses of the page Unrouted events. */
public final class UnroutedRoutes {

    private static final String PAGE = "flow/unrouted";
    private static final String TYPES = """
        {"types": [{"service": "orders", "type": "order.placed", "routes": ["order.events order.placed"], "reached": false,
                    "dismissed": false, "missed": 20, "missedAt": "2026-01-31T12:00:00Z",
                    "reachedAt": "2026-01-31T11:00:00Z", "kept": 20, "lost": 0, "expiresAt": "2026-02-07T11:30:00Z"}],
         "outages": []}""";

    private UnroutedRoutes() {}

    public static void addTo(Routes routes) {
        routes.page(PAGE, Role.VIEWER, call -> call.page("flow/unrouted.jte", list(call)));
        routes.action(
                PAGE + "/send",
                Role.OPERATOR,
                call -> call.done(PAGE, "Back in the outbox: " + Sentences.count(send(call), "event") + "."));
        routes.action(
                PAGE + "/dismiss",
                Role.OPERATOR,
                call -> call.done(
                        PAGE, "Dismissed the type. Deleted: " + Sentences.count(dismiss(call), "event") + "."));
        addApi(routes);
    }

    private static void addApi(Routes routes) {
        routes.apiGet(
                        "unrouted",
                        Role.VIEWER,
                        "Lists the types whose events have reached no queue.",
                        UnroutedRoutes::json)
                .query("service", "Only this service.")
                .returns(TYPES);
        change(routes, "send", "Sends the kept events of a type again.", call -> count("sent", send(call)))
                .field("outOfOrder", "boolean", "Send them although newer events have already reached a queue.")
                .why()
                .returns("{\"sent\": 20}");
        change(
                        routes,
                        "dismiss",
                        "Says that a type needs no subscriber, and deletes its kept events.",
                        call -> count("deleted", dismiss(call)))
                .requiredField("why", "string", "The reason, for the audit trail.")
                .returns("{\"deleted\": 20}");
    }

    private static ApiEntry change(Routes routes, String verb, String summary, Route.Handler handler) {
        return routes.apiPost("unrouted/" + verb, Role.OPERATOR, summary, handler)
                .requiredField("service", "string", "The name of the publishing service.")
                .requiredField("type", "string", "The name of the type.")
                .refuses(409, "No event of this type has missed its queue.");
    }

    private static Answers<List<UnroutedEvents.Type>> list(Call call) {
        return call.ask(service -> new UnroutedEvents(service).list());
    }

    private static Response json(Call call) {
        var answers = list(call);
        var json = Json.object();
        var array = json.putArray("types");
        for (var answer : answers.answers())
            for (var each : answer.value())
                array.add(each.json().put("service", answer.service().name()));
        return Response.json(json.set("outages", Json.outages(answers.outages())));
    }

    private static Response count(String name, long count) {
        return Response.json(Json.object().put(name, count));
    }

    private static long send(Call call) throws SQLException {
        var events = eventsOf(call);
        if (!call.flag("outOfOrder")
                && events.named(call.text("type")).orElseThrow().isOvertaken())
            throw Refusal.conflict(
                    "Newer events have already reached a queue. The kept ones are older. " + UnroutedEvents.ORDER,
                    "If the order does not matter, set outOfOrder.");
        return events.send(call.text("type"), call.user().name(), call.why());
    }

    private static long dismiss(Call call) throws SQLException {
        if (call.why().isEmpty())
            throw Refusal.badRequest("Dismissing a type needs a reason.", "Say why, for the audit trail.");
        return eventsOf(call).dismiss(call.text("type"), call.user().name(), call.why());
    }

    private static UnroutedEvents eventsOf(Call call) throws SQLException {
        var events = new UnroutedEvents(call.service());
        if (events.named(call.text("type")).isEmpty())
            throw Refusal.conflict("No event of this type has missed its queue.", "Load the list again.");
        return events;
    }
}
