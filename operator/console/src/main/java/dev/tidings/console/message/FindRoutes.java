package dev.tidings.console.message;

import dev.tidings.console.web.AgeFilter;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.find.FoundJson;
import dev.tidings.operations.find.Search;
import dev.tidings.operations.find.SearchText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The addresses of the search box. No two requests share an answer, because it depends on the role. */
final class FindRoutes {

    private static final Duration LONG = Duration.ofSeconds(10);

    private FindRoutes() {}

    static void addTo(Routes routes) {
        routes.page("message/find", Role.VIEWER, FindRoutes::page);
        routes.apiGet(
                        "find",
                        Role.VIEWER,
                        "Finds messages, sagas, queues and types by any text. Only readers search bodies.",
                        call -> {
                            var page = search(call, false);
                            return Response.json(
                                    FoundJson.of(page.found()).set("outages", Json.outages(page.outages())));
                        })
                .requiredQuery(
                        "text",
                        "An id or its first characters, a subject, a key, a type, a queue, or a part of a body or an error.")
                .query("service", "Only this service.")
                .query("youngerThan", "Only with a last failure or change newer than this age, such as 15m.")
                .query("olderThan", "Only with a last failure or change older than this age.")
                .query("after", "The value of next in the previous answer. An answer without hits may still have one.")
                .query("long", "true searches for up to ten seconds instead of half a second.")
                .returns("""
                    {"hits": [{"service": "mails", "place": "failed", "number": 17, "id": "m-9", "subject": "4711",
                               "type": "user.created", "queue": "mails.queue", "state": "DEAD", "at": "2026-01-31T12:00:00Z",
                               "error": "handler-failed: no room", "foundIn": "body", "excerpt": "…ada@example.org…"}],
                     "stoppedEarly": [{"service": "mails", "place": "failed", "why": "TIME", "rows": 40000,
                                       "reached": "2026-01-30T12:00:00Z"}],
                     "story": "4711", "next": "mails:failed:12", "bodiesSearched": true,
                     "searched": ["Services: mails."], "notSearched": ["Messages and sagas outside the chosen ages."],
                     "outages": []}""");
    }

    private static Response page(Call call) {
        var text = call.optional("text");
        if (text == null || text.isBlank()) return call.redirect("message");
        boolean wantsStory = !call.flag("list");
        var page = search(call, wantsStory);
        var story = page.story();
        return wantsStory && story != null && page.found().isOneStory()
                ? call.redirect(story)
                : call.page("message/found.jte", page);
    }

    private static FoundPage search(Call call, boolean endsAtId) {
        var services = call.ask(service -> service);
        var outages = new ArrayList<>(services.outages());
        Search search;
        try {
            var query = new Search.Query(
                    new SearchText(call.text("text")),
                    call.mayRead(),
                    AgeFilter.of(call),
                    call.optional("after"),
                    call.flag("long") ? LONG : Search.QUICK);
            search = new Search(
                    services.values(),
                    query,
                    (service, failure) -> outages.add(call.services().outage("service " + service, failure)));
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest(String.valueOf(e.getMessage()), "Begin a new search.");
        }
        var found = search.run(endsAtId);
        return new FoundPage(found, List.copyOf(outages));
    }
}
