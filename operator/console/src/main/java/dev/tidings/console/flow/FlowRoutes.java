package dev.tidings.console.flow;

import dev.tidings.console.sample.Sampled;
import dev.tidings.console.trends.TrendsPage;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Context;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Links;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.flow.FlowJson;
import dev.tidings.operations.sample.Sample;
import dev.tidings.operations.subscription.Subscriptions;
import java.sql.SQLException;

/** The addresses of the page Flow. */
public final class FlowRoutes {

    private static final String FLOW =
            """
        {"at": "2026-01-31T12:00:00Z",
         "services": [{"service": "orders", "relays": 1, "publishes": ["order.placed"], "outbox": WAITING,
                       "retries": WAITING, "deadLetters": WAITING, "activeSagas": WAITING, "stuckSagas": WAITING}],
         "queues": [{"service": "mails", "queue": "mails.queue", "state": "consumed", "consumers": 1,
                     "acceptsFrom": "urn:billing", "forwardsTo": "kafka", "waiting": WAITING,
                     "retries": WAITING, "deadLetters": WAITING, "from": [{"service": "orders", "type": "order.placed"}]}],
         "outages": []}""".replace("WAITING", "{\"count\": 3, \"exact\": true, \"oldestMillis\": 1200}");

    private static final String SUBSCRIPTIONS = """
        {"subscriptions": [{"queue": "mails.queue", "paused": true, "since": "2026-01-31T12:00:00Z", "why": "a move"}]}""";

    private FlowRoutes() {}

    public static void addTo(Routes routes, Context context) {
        var sampled = Sampled.of(context);
        routes.page(
                "flow",
                Role.VIEWER,
                call -> call.page("flow/page.jte", FlowPage.of(sampled.forPage(), call.optional("service"))));
        routes.page("flow/queue", Role.VIEWER, call -> queuePage(call, sampled.forPage()));
        routes.action("flow/queue/pause", Role.OPERATOR, call -> {
            pause(call);
            return call.done(pageOf(call), "Paused the queue. All instances stop within five seconds.");
        });
        routes.action("flow/queue/resume", Role.OPERATOR, call -> {
            resume(call);
            return call.done(
                    pageOf(call),
                    "Resumed the queue. All instances continue within five seconds. Until then, it has no consumer.");
        });
        addApi(routes, sampled);
    }

    private static void addApi(Routes routes, Sampled sampled) {
        routes.apiGet(
                        "flow",
                        Role.VIEWER,
                        "Returns services and queues with their backlogs. An unknown figure is null.",
                        call -> {
                            var sample = sampled.forApi();
                            return Response.json(
                                    FlowJson.of(sample.flow(), sample.at()).set("outages", Sampled.outages(sample)));
                        })
                .returns(FLOW);
        routes.apiGet(
                        "subscriptions",
                        Role.VIEWER,
                        "Lists the queues of a service, as subscriptions list --json does.",
                        call -> Response.json(Subscriptions.json(new Subscriptions(call.service()).list())))
                .requiredQuery("service", "The name of the service.")
                .returns(SUBSCRIPTIONS);
        routes.apiPost("subscriptions/pause", Role.OPERATOR, "Pauses a queue in all instances.", call -> {
                    pause(call);
                    return state(call, true);
                })
                .requiredField("service", "string", "The name of the service.")
                .requiredField(
                        "queue", "string", "The name of the queue. The answer says whether the service knows it.")
                .requiredField("why", "string", "The reason, for the list and the audit trail.")
                .refuses(409, "The queue is already paused.")
                .returns("{\"queue\": \"mails.queue\", \"paused\": true, \"known\": true}");
        routes.apiPost("subscriptions/resume", Role.OPERATOR, "Ends the pause of a queue.", call -> {
                    resume(call);
                    return state(call, false);
                })
                .requiredField("service", "string", "The name of the service.")
                .requiredField("queue", "string", "The name of the queue.")
                .why()
                .refuses(409, "The queue is not paused.")
                .returns("{\"queue\": \"mails.queue\", \"paused\": false, \"known\": true}");
    }

    private static Response queuePage(Call call, Sample sample) {
        var service = call.text("service");
        var name = call.text("queue");
        var queue = sample.flow().queue(service, name).orElse(null);
        boolean isAbsent =
                queue == null && sample.isCurrent() && sample.outages().isEmpty();
        if (isAbsent)
            throw Refusal.notFound(
                    "Service " + call.shownService() + " knows no queue " + name + ".",
                    "The page Flow lists all queues.");
        return call.page(
                "flow/queue.jte",
                new QueuePage(sample, service, name, queue, queue == null ? null : TrendsPage.of(call)));
    }

    private static void pause(Call call) throws SQLException {
        var queue = LeftoverRoutes.queue(call);
        if (call.why().isEmpty())
            throw Refusal.badRequest("A pause needs a reason.", "Say why, for the next person on call.");
        if (!new Subscriptions(call.service()).pause(queue, call.user().name(), call.why()))
            throw Refusal.conflict(queue + " is already paused.", "Load its page again to see why.");
    }

    private static void resume(Call call) throws SQLException {
        var queue = call.text("queue");
        if (!new Subscriptions(call.service()).resume(queue, call.user().name(), call.why()))
            throw Refusal.conflict(
                    queue + " is not paused.", "Somebody may have resumed it. The page Activity says who.");
    }

    private static Response state(Call call, boolean isPaused) {
        var queue = call.text("queue");
        return Response.json(Json.object()
                .put("queue", queue)
                .put("paused", isPaused)
                .put("known", new Subscriptions(call.service()).isKnown(queue)));
    }

    /** After its pause has ended, a queue that no service knows has no page. */
    private static String pageOf(Call call) {
        var queue = call.text("queue");
        boolean isListed = new Subscriptions(call.service())
                .list().stream().anyMatch(each -> each.queue().equals(queue));
        return Links.to(
                isListed ? "flow/queue" : "flow", "service", call.text("service"), "queue", isListed ? queue : null);
    }
}
