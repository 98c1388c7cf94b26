package dev.tidings.console.flow;

import dev.tidings.console.web.ApiEntry;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Route;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.doctor.WatchedQueue;
import dev.tidings.operations.queue.Leftover;
import dev.tidings.operations.queue.Leftovers;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.text.Sentences;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;

/** The addresses of the page Leftovers. It does not poll, because each list connects to the broker. */
public final class LeftoverRoutes {

    private static final String PAGE = "flow/leftovers";

    private static final String LEFTOVER = """
        {"service": "mails", "queue": "mails.queue", "kind": "bindings", "stored": 3, "unsent": 0,
         "bindings": [{"type": "order.placed", "exchange": "order.events", "routingKey": "order.placed"}],
         "broker": {"waiting": 0, "deadLetters": 0, "consumers": 1}}""";

    private static final String DISCARD = "Give up the waiting messages. This needs a reason.";

    private LeftoverRoutes() {}

    public static void addTo(Routes routes) {
        routes.page(PAGE, Role.VIEWER, call -> call.page("flow/leftovers.jte", list(call)));
        routes.action(
                PAGE + "/unbind",
                Role.OPERATOR,
                call -> call.done(PAGE, unbind(call).afterRemoval()));
        routes.action(
                PAGE + "/remove",
                Role.OPERATOR,
                call -> call.done(PAGE, remove(call).afterRemoval()));
        routes.action(
                PAGE + "/forget",
                Role.OPERATOR,
                call -> call.done(
                        PAGE,
                        "Forgot the queue. The store keeps " + Sentences.count(forget(call), "message") + " of it."));
        addApi(routes);
    }

    private static void addApi(Routes routes) {
        routes.apiGet(
                        "queues/leftovers",
                        Role.VIEWER,
                        "Lists leftover bindings and queues, with their waiting messages.",
                        LeftoverRoutes::listJson)
                .query("service", "Only this service.")
                .returns("{\"leftovers\": [" + LEFTOVER + "], \"outages\": []}");
        change(routes, "unbind", "Ends the leftover bindings of a queue.", call -> answer(call, unbind(call)))
                .field("type", "string", "Only this type or pattern.")
                .field("discard", "boolean", DISCARD)
                .returns(LEFTOVER);
        change(routes, "remove", "Deletes a leftover queue with its dead letters.", call -> answer(call, remove(call)))
                .field("discard", "boolean", DISCARD)
                .returns(LEFTOVER);
        change(
                        routes,
                        "forget",
                        "Deletes the records of a queue that another service keeps.",
                        call -> Response.json(
                                Json.object().put("queue", queue(call)).put("stored", forget(call))))
                .returns("{\"queue\": \"mails.queue\", \"stored\": 0}");
    }

    private static ApiEntry change(Routes routes, String verb, String summary, Route.Handler handler) {
        return routes.apiPost("queues/" + verb, Role.OPERATOR, summary, handler)
                .requiredField("service", "string", "The name of the service.")
                .requiredField("queue", "string", "The name of the queue.")
                .why()
                .refuses(409, "The queue is unknown or still needed, or messages would be lost without consent.");
    }

    private static Answers<List<Leftover>> list(Call call) {
        return call.ask(service -> leftovers(call, service).list());
    }

    private static Response listJson(Call call) {
        var answers = list(call);
        var json = Json.object();
        var array = json.putArray("leftovers");
        for (var answer : answers.answers())
            for (var each : answer.value())
                array.add(each.json().put("service", answer.service().name()));
        return Response.json(json.set("outages", Json.outages(answers.outages())));
    }

    private static Response answer(Call call, Leftover removed) {
        return Response.json(removed.json().put("service", call.text("service")));
    }

    private static Leftover unbind(Call call) throws SQLException {
        try {
            return leftovers(call, call.service()).unbind(queue(call), call.optional("type"), consent(call));
        } catch (UnreachableException e) {
            throw unavailable(call, e);
        }
    }

    private static Leftover remove(Call call) throws SQLException {
        try {
            return leftovers(call, call.service()).remove(queue(call), consent(call));
        } catch (UnreachableException e) {
            throw unavailable(call, e);
        }
    }

    private static long forget(Call call) throws SQLException {
        return leftovers(call, call.service()).forget(queue(call), call.user().name(), call.why());
    }

    private static Leftovers leftovers(Call call, Service service) {
        return new Leftovers(service, call.services()::openQueues, call.services()::ask);
    }

    /** Returns the value {@code queue}, if a broker can have this name. */
    static String queue(Call call) {
        var queue = call.text("queue");
        if (queue.getBytes(StandardCharsets.UTF_8).length > WatchedQueue.LONGEST)
            throw Refusal.badRequest(
                    "The name of a queue has at most " + WatchedQueue.LONGEST + " bytes.", "Correct it.");
        return queue;
    }

    private static Leftovers.Consent consent(Call call) {
        if (call.flag("discard") && call.why().isEmpty())
            throw Refusal.badRequest("Discarding needs a reason.", "Say why, for the audit trail.");
        return new Leftovers.Consent(call.user().name(), call.why(), call.flag("discard"));
    }

    private static Refusal unavailable(Call call, UnreachableException failure) {
        return new Refusal(
                503,
                call.services().withoutSecrets(failure.address() + ": " + failure.reason() + "."),
                failure.remedy());
    }
}
