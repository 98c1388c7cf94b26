package dev.tidings.console.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Context;
import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Links;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.eventstore.StreamId;
import dev.tidings.operations.event.EventActions;
import dev.tidings.operations.event.ParkedStreams;
import dev.tidings.operations.event.ProjectionReport;
import dev.tidings.operations.event.StreamHistory;
import dev.tidings.operations.event.Streams;
import java.sql.SQLException;
import java.util.function.Supplier;

/** The addresses of the page Events. */
public final class EventRoutes {

    static final int PAGE = 50;

    /** Streams have short rows, and several services share the page. */
    private static final int STREAMS = 20;

    private EventRoutes() {}

    public static void addTo(Routes routes, Context context) {
        routes.page("events", Role.VIEWER, EventRoutes::index);
        routes.page("events/projection", Role.VIEWER, EventRoutes::projection);
        routes.page("events/stream", Role.VIEWER, EventRoutes::history);
        routes.page("events/data", Role.READER, EventRoutes::download);
        routes.action("events/retry", Role.OPERATOR, call -> {
            long count = retry(call);
            var more = count == EventActions.MOST_RETRIES ? " Repeat it for the others." : "";
            return call.done(
                    projectionAddress(call.service().name(), call.text("name")),
                    "Asked the projection to retry " + Formats.plural(count, "stream") + "." + more);
        });
        EventApi.addTo(routes);
    }

    public static String projectionAddress(String service, String name) {
        return Links.to("events/projection", "service", service, "name", name);
    }

    public static String streamAddress(String service, StreamId stream) {
        return Links.to("events/stream", "service", service, "type", stream.type(), "id", stream.id());
    }

    /** Returns the address of the page that has this event near its top. */
    public static String eventAddress(String service, StreamId stream, long version) {
        long after = version <= StreamHistory.PAGE ? 0 : version - 5;
        return streamAddress(service, stream) + (after == 0 ? "" : "&after=" + after) + "#event-" + version;
    }

    private static Response index(Call call) {
        var query = streamsQuery(call, STREAMS);
        var answers = call.askShared(service -> new EventsPage.OfService(
                ProjectionReport.of(service), Streams.types(service), Streams.of(service, query)));
        return call.page("events/index.jte", new EventsPage(query, answers));
    }

    static Streams.Query streamsQuery(Call call, int limit) {
        var after = call.optional("after");
        if (after != null && call.optional("service") == null)
            throw Refusal.badRequest("The value of after belongs to one service.", "Name the service, too.");
        return new Streams.Query(
                call.optional("type"),
                requireNonNullElse(call.optional("prefix"), "").strip(),
                after == null ? null : valid(() -> Streams.parse(after)),
                limit);
    }

    private static Response projection(Call call) throws SQLException {
        var service = call.service();
        var report = ProjectionReport.of(service);
        var projection = projection(call, report);
        return call.page("events/projection.jte", new ProjectionPage(service.name(), report, projection, parked(call)));
    }

    static ProjectionReport.Projection projection(Call call, ProjectionReport report) {
        return report.named(call.text("name"))
                .orElseThrow(() -> Refusal.notFound(
                        "The service " + call.shownService() + " has no projection " + call.text("name") + ".",
                        "It may be retired. The page Events lists the others."));
    }

    static ParkedStreams parked(Call call) throws SQLException {
        try {
            return ParkedStreams.of(call.service(), call.text("name"), call.optional("after"), PAGE);
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest(String.valueOf(e.getMessage()), "Begin with the first page.");
        }
    }

    private static Response history(Call call) throws SQLException {
        var service = call.service();
        long after = after(call);
        var history =
                StreamHistory.of(service, stream(call), after, call.mayRead()).orElseThrow(() -> noStream(call));
        return call.page("events/stream.jte", new StreamPage(service.name(), history, after));
    }

    static long after(Call call) {
        long after = call.number("after", 0);
        if (after < 0) throw Refusal.badRequest("The value of after must be 0 or more.", "Correct it.");
        return after;
    }

    private static Response download(Call call) throws SQLException {
        var stream = stream(call);
        long version = call.number("version");
        var data = StreamHistory.dataOf(call.service(), stream, version)
                .orElseThrow(() -> Refusal.notFound("The stream " + stream + " has no event " + version + ".", ""));
        return Response.download(stream.type() + "-event-" + version + ".json", data.getBytes(UTF_8));
    }

    /** Returns how many streams the projection will handle again. A call that names none never means all. */
    static long retry(Call call) throws SQLException {
        var person = call.action("events retry", "");
        var actions = new EventActions(call.service(), person.who(), person.why());
        var name = call.text("name");
        if (call.flag("all") == (call.optional("stream") != null))
            throw Refusal.badRequest("A retry needs either a stream or all=true.", "Give one of them.");
        if (call.flag("all")) {
            long count = actions.retryAll(name);
            if (count > 0) return count;
            throw Refusal.conflict(
                    name + " has no parked stream whose retry is not requested yet.", "Look at the projection again.");
        }
        var stream = valid(() -> Streams.parse(call.text("stream")));
        if (actions.retry(name, stream)) return 1;
        throw Refusal.conflict(name + " has not parked " + stream + ".", "Look at the projection again.");
    }

    static StreamId stream(Call call) {
        return valid(() -> new StreamId(call.text("type"), call.text("id")));
    }

    static Refusal noStream(Call call) {
        return Refusal.notFound(
                "The service " + call.shownService() + " has no stream " + stream(call) + ".",
                "Search for the beginning of its id on the page Events.");
    }

    private static StreamId valid(Supplier<StreamId> stream) {
        try {
            return stream.get();
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest("That is not the name of a stream.", String.valueOf(e.getMessage()));
        }
    }
}
