package dev.tidings.console.message;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Context;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.audit.Delivery;
import dev.tidings.operations.story.Story;
import dev.tidings.operations.story.Trace.Reach;
import dev.tidings.operations.story.TraceJson;
import dev.tidings.operations.story.TraceSearch;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/** The addresses of the page Message. */
public final class MessageRoutes {

    /** A quick search reads so many of an archive's newest messages for a subject. */
    private static final int ARCHIVE_WINDOW = 50_000;

    private MessageRoutes() {}

    public static void addTo(Routes routes, Context context) {
        routes.page("message", Role.VIEWER, MessageRoutes::page);
        FindRoutes.addTo(routes);
        routes.apiGet("message", Role.VIEWER, "Tells what happened to a message, over all services.", call -> {
                    var found = search(call);
                    var json = TraceJson.of(found.trace());
                    json.putArray("archived")
                            .addAll(found.archived().all().stream()
                                    .map(Delivery::json)
                                    .toList());
                    return Response.json(json.set("outages", Json.outages(found.outages())));
                })
                .requiredQuery(
                        "id",
                        "The id of a message, a correlation, a saga or a stream, a subject, a saga's business key, or"
                                + " the number of a dead letter.")
                .query("full", "true also reads the tables in partlySearched whole, within the statement timeout.")
                .returns("""
                    {"messages": [{"id": "m-2", "type": "order.placed", "subject": "4711", "causationId": "m-1",
                        "events": [{"service": "mails", "at": "2026-01-31T12:00:00Z", "event": "DEAD_LETTER",
                                    "place": "mails.queue", "attempt": 3, "replayed": false, "detail": "handler-failed: no room"}],
                        "waiting": [{"service": "mails", "in": "DEAD_LETTERS", "place": "mails.queue", "since": "2026-01-31T12:00:00Z",
                                     "attempts": 3, "due": "2026-01-31T12:05:00Z", "detail": "handler-failed: no room",
                                     "failedMessageId": 17}]}],
                     "sagas": [{"service": "orders", "id": "0194f1c2-7c1e-7a55-b1d0-3f6e5a0c9d11", "name": "order", "version": 1,
                                "key": "4711", "status": "RUNNING", "correlationId": "m-1", "begun": "2026-01-31T12:00:00Z",
                                "changed": "2026-01-31T12:00:00Z", "steps": [{"name": "payment", "phase": "RUNNING", "commands": 1}]}],
                     "failedMessages": [{"service": "mails", "id": 4711, "state": "DEAD", "queue": "mails.queue",
                                         "type": "user.created", "messageId": "m-9"}],
                     "streams": [{"service": "orders", "stream": "order/4711", "version": 3}],
                     "partlySearched": [{"service": "orders", "table": "sagas", "timedOut": false}],
                     "archived": [{"publisher": "orders", "id": "m-2", "type": "order.placed", "subject": "4711",
                                   "sentAt": "2026-01-31T12:00:00Z", "service": "mails", "queue": "mails.queue", "state": "missing"}],
                     "servicesWithoutHistory": ["billing"], "truncated": false, "outages": []}""");
    }

    private static Response page(Call call) {
        var id = call.optional("id");
        if (id == null || id.isBlank()) return call.page("message/start.jte", call.ask(TraceSearch::hasHistory));
        return call.page("message/story.jte", search(call));
    }

    /** A pasted id often has spaces at its ends. But a subject or a key may have them too, so the exact text wins. */
    private static StoryPage search(Call call) {
        var text = call.text("id");
        var id = Story.usualSpelling(text);
        for (var typed : Stream.of(text, text.strip()).distinct().toList()) {
            if (id.isEmpty() || id.equals(typed) || typed.length() > TraceSearch.LONGEST_TEXT) continue;
            var exact = search(call, typed);
            if (!exact.isEmpty()) return exact;
        }
        return search(call, id);
    }

    private static StoryPage search(Call call, String id) {
        if (id.isEmpty() || id.length() > TraceSearch.LONGEST_TEXT)
            throw Refusal.badRequest(
                    "An id has 1 to " + TraceSearch.LONGEST_TEXT + " characters.",
                    "Search for one id, subject or key.");
        var services = call.services().all();
        var outages = new ArrayList<>(services.outages());
        var search = new TraceSearch(
                services.values(),
                call.flag("full") ? Reach.FULL : Reach.QUICK,
                (service, failure) -> outages.add(call.services().outage("service " + service, failure)));
        var trace = search.find(id);
        var ids = new LinkedHashSet<>(List.of(id));
        for (var each : trace.timeline().messages()) ids.add(each.id());
        var archived = Delivery.Found.NONE;
        try {
            archived = Delivery.of(services.values(), ids, call.flag("full") ? Long.MAX_VALUE : ARCHIVE_WINDOW);
        } catch (SQLException e) {
            if (outages.isEmpty()) outages.add(call.services().outage("the archives", e));
        }
        return new StoryPage(id, trace, archived, List.copyOf(outages));
    }
}
