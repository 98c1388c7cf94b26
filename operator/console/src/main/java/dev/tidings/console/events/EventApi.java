package dev.tidings.console.events;

import dev.tidings.console.failed.ApiLists;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.event.EventJson;
import dev.tidings.operations.event.ProjectionReport;
import dev.tidings.operations.event.Streams;
import java.sql.SQLException;

/** Projections, streams and events in the JSON API. */
final class EventApi {

    private static final String PARKED = """
        {"stream": {"type": "order", "id": "4711"}, "version": 2, "why": "no such customer", "isRetryRequested": false}""";

    private EventApi() {}

    static void addTo(Routes routes) {
        addProjections(routes);
        addStreams(routes);
    }

    private static void addProjections(Routes routes) {
        routes.apiGet(
                        "events/projections",
                        Role.VIEWER,
                        "Lists projections with their progress, and the first ten streams that each has parked.",
                        call -> ApiLists.joined(call, "projections", call.ask(ProjectionReport::of), EventJson::report))
                .query("service", "Only this service.")
                .returns("""
                    {"projections": [{"service": "orders", "name": "order-list.v2", "isLive": true, "newest": 812,
                                      "shards": [{"number": 0, "position": 809, "age": "PT0.04S", "owner": "a1"}],
                                      "parked": [%s], "family": "order-list", "lag": "PT0S", "parkedCount": 1, "runners": ["a1"],
                                      "openAppend": {"process": 4242, "application": "psql", "age": "PT12S"}}],
                     "outages": []}""".formatted(PARKED));
        routes.apiGet("events/parked", Role.VIEWER, "Lists the streams that a projection has parked.", EventApi::parked)
                .requiredQuery("service", "The service.")
                .requiredQuery("name", "The projection, with its version.")
                .query("after", "The next of the previous page.")
                .returns("{\"parked\": [" + PARKED + "], \"next\": \"0/order/4711\"}");
        routes.apiPost(
                        "events/retry",
                        Role.OPERATOR,
                        "Makes a projection handle one parked stream again, or up to 10,000.",
                        call -> Response.json(Json.object().put("requested", EventRoutes.retry(call))))
                .requiredField("service", "string", "The service.")
                .requiredField("name", "string", "The projection, with its version.")
                .field("stream", "string", "One stream, such as order/4711.")
                .field("all", "boolean", "true for all streams whose retry is not requested yet, instead of one.")
                .why()
                .refuses(409, "The projection has not parked such a stream.")
                .returns("{\"requested\": 1}");
    }

    private static void addStreams(Routes routes) {
        routes.apiGet("events/streams", Role.VIEWER, "Lists up to 50 streams of each service.", EventApi::streams)
                .query("service", "Only this service.")
                .query("type", "Only streams of this type.")
                .query("prefix", "Only streams whose id begins with this text.")
                .query("after", "The value of next, or of nextByService, in the previous page. Needs service.")
                .returns("""
                    {"streams": [{"service": "orders", "stream": "order/4711", "version": 3}],
                     "next": "order/4711", "outages": []}""");
        routes.apiGet(
                        "events/stream",
                        Role.VIEWER,
                        "Reads up to 50 events of a stream; fewer if they are large. Only readers get data.",
                        EventApi::events)
                .requiredQuery("service", "The service.")
                .requiredQuery("type", "The type of the stream.")
                .requiredQuery("id", "The id of the stream.")
                .query("after", "The version of the last event that you have. An empty page is the end.")
                .returns("""
                    {"events": [{"stream": "order/4711", "version": 1, "position": 809, "id": "m-2", "time": "2026-01-31T12:00:00Z",
                                 "type": "order.placed", "dataschema": "urn:shop:schema:order.placed:1.0.0",
                                 "correlation": "m-1", "cause": "m-1", "data": "{}"}]}""");
    }

    private static Response parked(Call call) throws SQLException {
        EventRoutes.projection(call, ProjectionReport.of(call.service()));
        return Response.json(EventJson.parked(EventRoutes.parked(call)));
    }

    private static Response streams(Call call) {
        var query = EventRoutes.streamsQuery(call, EventRoutes.PAGE);
        return ApiLists.joined(call, "streams", call.ask(service -> Streams.of(service, query)), EventJson::page);
    }

    private static Response events(Call call) {
        long after = EventRoutes.after(call);
        var page = call.service().store().events().page(EventRoutes.stream(call), after, EventRoutes.PAGE);
        if (page.isEmpty() && after == 0) throw EventRoutes.noStream(call);
        return Response.json(EventJson.events(page, call.mayRead()));
    }
}
