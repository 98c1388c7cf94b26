package dev.tidings.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.TidingsException;
import dev.tidings.operations.access.DatabaseReason;
import dev.tidings.operations.queue.QueueRefusal;
import dev.tidings.operations.services.Outage;
import dev.tidings.operations.services.OutageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The way of each request: principal, route, role, origin, token, and then the route's handler. Thread-safe. */
public final class Site {

    private static final Logger log = LoggerFactory.getLogger(Site.class);

    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'self'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'; object-src 'none'",
            "X-Content-Type-Options",
            "nosniff",
            // With no-referrer, browsers would hide the origin of the console's own forms.
            "Referrer-Policy",
            "same-origin",
            "Cross-Origin-Opener-Policy",
            "same-origin",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Cache-Control",
            "no-store",
            "Vary",
            "Accept-Encoding");

    private final Context context;
    private final List<Route> routes;
    private final Assets assets;
    private final Templates templates = new Templates();

    /** @param subjects the names of the stylesheets of the pages */
    public Site(Context context, Routes routes, List<String> subjects) {
        routes.apiGet(
                        "openapi.json",
                        Role.VIEWER,
                        "Returns this document.",
                        call -> Response.json(OpenApi.of(routes.all())))
                .returns("{\"openapi\": \"3.1.0\"}");
        this.context = context;
        this.routes = routes.all().stream()
                .sorted(Comparator.comparingInt(route -> route.variables().size()))
                .toList();
        this.assets = new Assets(subjects);
    }

    public List<Route> routes() {
        return routes;
    }

    /** Answers a request. A failure becomes an error page. */
    public Response answer(Request request) {
        try {
            return finish(request, dispatch(request));
        } catch (Refusal e) {
            return refuse(request, e);
        } catch (QueueRefusal e) {
            return refuse(
                    request,
                    Refusal.conflict(
                            e.text(), e.needsConsent() ? "To give them up, choose discard, and say why." : ""));
        } catch (OutageException e) {
            return refuse(request, unavailable(new View(this, request, Map.of()).about(e.outage()), e.outage()));
        } catch (SQLException e) {
            return refuse(request, failed(e));
        } catch (RuntimeException e) {
            var refused = e instanceof TidingsException known ? DatabaseReason.behind(known) : null;
            return refuse(request, refused == null ? fault(request, e) : failed(refused));
        }
    }

    /** Returns the error page, or its JSON for the API. */
    public Response refuse(Request request, Refusal refusal) {
        if (!request.isApi()) return page(request, "error.jte", refusal).status(refusal.status());
        var json = Json.object()
                .put("status", refusal.status())
                .put("reason", refusal.reason())
                .put("remedy", refusal.remedy());
        return finish(request, Response.json(json).status(refusal.status()));
    }

    /** Renders a page outside the routes, such as that of the login. */
    public Response page(Request request, String template, Object model) {
        return finish(request, new View(this, request, Map.of()).render(template, model));
    }

    /** Adds the security headers, and compresses the body. */
    public static Response finish(Request request, Response response) {
        var finished = Compression.isAccepted(request) ? Compression.of(response) : response;
        var own = finished.headers();
        for (var header : HEADERS.entrySet())
            if (!own.containsKey(header.getKey())) finished = finished.header(header.getKey(), header.getValue());
        return finished;
    }

    private Response dispatch(Request request) throws SQLException {
        var method = request.method().equals("HEAD") ? "GET" : request.method();
        var asset = method.equals("GET") ? assets.answer(request) : null; // the error pages need them too
        if (asset != null) return asset;
        var user = request.user();
        if (user == null) throw new Refusal(401, "Nobody is logged in.", "Log in, and open this address again.");
        if (!user.has(Role.VIEWER)) throw Refusal.needs(Role.VIEWER);
        var path = Parameters.ofPath(request.path());
        String other = null;
        for (var route : routes) {
            var variables = route.match(path);
            if (variables == null) continue;
            if (route.method().equals(method)) return call(route, variables, request, user);
            other = route.method();
        }
        if (other == null) throw Refusal.notFound("The console has no such address.", "Check the link.");
        return refuse(request, new Refusal(405, "This address needs the method " + other + ".", ""))
                .header("Allow", other);
    }

    private Response call(Route route, Map<String, String> variables, Request request, User user) throws SQLException {
        if (!user.has(route.role())) throw Refusal.needs(route.role());
        var query = Parameters.ofQuery(request.query());
        var values = new HashMap<>(query);
        JsonNode json = Json.object();
        if (route.method().equals("POST")) {
            if (Origins.isForeign(request))
                throw new Refusal(403, "The request comes from another site.", "Use the console's own pages.");
            if (request.isApi()) json = object(body(request, "application/json"));
            var sent = request.isApi()
                    ? Parameters.ofJson(json)
                    : Parameters.ofQuery(body(request, "application/x-www-form-urlencoded"));
            if (!Origins.isScript(request)) requireToken(user, sent.getOrDefault(View.TOKEN, List.of()));
            values.putAll(sent);
            var entry = route.api();
            if (entry != null) {
                entry.requireKnown(values.keySet());
                entry.requireUsable(values, json);
            }
        }
        variables.forEach((name, value) -> values.put(name, List.of(value)));
        try {
            return route.handler().answer(new Call(context, new View(this, request, query), values, json));
        } finally {
            if (route.method().equals("POST")) context.actionEnded();
        }
    }

    private static void requireToken(User user, List<String> tokens) {
        if (tokens.isEmpty() || !Seals.isToken(user, tokens.getFirst()))
            throw new Refusal(
                    403,
                    "The token of the form is missing, or belongs to another session.",
                    "Load the page again, and repeat the action. A script sends the header Authorization instead.");
    }

    private static String body(Request request, String type) {
        if (!String.valueOf(request.header("Content-Type"))
                .toLowerCase(Locale.ROOT)
                .startsWith(type)) throw new Refusal(415, "The body has another type.", "Send Content-Type: " + type);
        try {
            var bytes = request.body().readNBytes(Request.LARGEST_BODY + 1);
            if (bytes.length <= Request.LARGEST_BODY) return new String(bytes, UTF_8);
            throw new Refusal(
                    413,
                    "The request is larger than " + Formats.bytes(Request.LARGEST_BODY) + ".",
                    "Use the command line for larger messages.");
        } catch (IOException e) {
            throw Refusal.badRequest("The request is incomplete.", "Send it again.");
        }
    }

    private static JsonNode object(String body) {
        try {
            var json = body.isBlank() ? Json.object() : Json.MAPPER.readTree(body);
            if (json.isObject()) return json;
            throw Refusal.badRequest("The body is not a JSON object.", "Correct it.");
        } catch (JacksonException e) {
            throw Refusal.badRequest("The body is not valid JSON: " + e.getOriginalMessage(), "Correct it.");
        }
    }

    private Refusal failed(SQLException failure) {
        var outage = context.services().outage("database", failure);
        boolean isBadValue = String.valueOf(failure.getSQLState()).startsWith("22");
        return isBadValue
                ? Refusal.badRequest("The database refused a value: " + outage.reason(), "Correct it.")
                : unavailable(outage.about(), outage);
    }

    private static Refusal unavailable(String about, Outage outage) {
        return new Refusal(503, about + ": " + outage.reason(), outage.remedy());
    }

    private Refusal fault(Request request, RuntimeException failure) {
        var trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        log.error(
                "the console failed: request={}\n{}",
                request.toString().replaceAll("[^ -~]", "?"),
                context.services().withoutSecrets(trace.toString()));
        return new Refusal(500, "This is an error in the console.", "Its log has the details. Please report it.");
    }

    boolean has(String pattern) {
        return routes.stream().anyMatch(route -> route.pattern().equals(pattern));
    }

    Context context() {
        return context;
    }

    Assets assets() {
        return assets;
    }

    Templates templates() {
        return templates;
    }
}
