package dev.tidings.console.trends;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.trend.TrendJson;
import dev.tidings.operations.trend.TrendTables;

/** The addresses of the page Trends. */
public final class TrendRoutes {

    private static final String INSTANCES = """
        "instances": [{"service": "mails", "name": "urn:mails/7/0194f1c2-7c1e-7a55-b1d0-3f6e5a0c9d11", "host": "mails-1",
                       "tidingsVersion": "0.1.0", "applicationVersion": "2.4.0", "startedAt": "2026-01-31T11:00:00Z",
                       "seenAt": "2026-01-31T12:00:00Z", "queues": ["mails.queue"]}],
        "outages": []""";

    private static final String FIGURES = """
        "handled": 120, "failed": 3, "parked": 1, "oldestMillis": 1200, "partial": false""";

    private static final String CHANGE = """
        "direction": "steady", "now": {"reportedBuckets": 60, FIGURES}, "before": {"reportedBuckets": 60, FIGURES}""";

    private static final String TRENDS = """
        {"period": "hour", "bucketMinutes": 1, "direction": "steady", "answer": "Things did not get worse in the last hour.",
         "explanation": "Instances reported 120 handled messages, 3 failed attempts and 1 parked message.",
         "services": [{"service": "mails", CHANGE, "queues": [{"queue": "mails.queue", CHANGE}],
                       "buckets": [{"since": "2026-01-31T12:00:00Z", FIGURES}]}],
         INSTANCES}""";

    private TrendRoutes() {}

    public static void addTo(Routes routes) {
        routes.page("trends", Role.VIEWER, call -> call.page("trends/page.jte", TrendsPage.of(call)));
        routes.apiGet(
                        "trends",
                        Role.VIEWER,
                        "Returns the counts over time, as trends --json does. An unknown figure is null.",
                        TrendRoutes::trends)
                .query("period", "hour, day or week. Default: hour.")
                .query("service", "Only this service.")
                .query("queue", "Only this queue. It needs a service.")
                .returns(TRENDS.replace("CHANGE", CHANGE)
                        .replace("FIGURES", FIGURES)
                        .replace("INSTANCES", INSTANCES));
        routes.apiGet(
                        "instances",
                        Role.VIEWER,
                        "Lists the running instances. An unknown value is null.",
                        TrendRoutes::instances)
                .query("service", "Only this service.")
                .returns("{" + INSTANCES + "}");
    }

    private static Response trends(Call call) {
        var page = TrendsPage.of(call);
        return Response.json(TrendJson.of(page.comparison()).set("outages", Json.outages(page.outages())));
    }

    private static Response instances(Call call) {
        var found = call.ask(TrendTables::instances);
        var root = Json.object();
        var list = root.putArray("instances");
        for (var each : found.answers()) TrendJson.add(list, each.service().name(), each.value());
        return Response.json(root.set("outages", Json.outages(found.outages())));
    }
}
