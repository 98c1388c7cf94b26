package dev.tidings.console.web;

import static java.util.Objects.requireNonNull;

import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.services.Outage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The facts of one request that every template may need. */
public final class View {

    static final String NOTICE = "notice";
    static final String TOKEN = "token";

    private static final Pattern PART_OF_SERVICE = Pattern.compile("(service |[a-z]+ of )(\\S+)");

    private final Site site;
    private final Request request;
    private final Map<String, List<String>> query;
    private final Instant now;
    private @Nullable String token;
    private @Nullable Map<String, String> shownNames;

    View(Site site, Request request, Map<String, List<String>> query) {
        this.site = site;
        this.request = request;
        this.query = query;
        this.now = site.context().clock().instant();
    }

    public Instant now() {
        return now;
    }

    /** Returns whether an open page asks by itself. */
    public boolean isPoll() {
        return request.header("HX-Request") != null;
    }

    /** Returns whether the user has any role. Only error pages are shown to others. */
    public boolean mayView() {
        var user = request.user();
        return user != null && user.has(Role.VIEWER);
    }

    public User user() {
        return requireNonNull(request.user(), "nobody is logged in");
    }

    public boolean mayRead() {
        return user().has(Role.READER);
    }

    public boolean mayOperate() {
        return user().has(Role.OPERATOR);
    }

    public boolean mayLogOut() {
        return site.has("logout");
    }

    /** Returns the application's page for a logout; null if it has none, or nobody is logged in. */
    public @Nullable String logoutPage() {
        var user = request.user();
        return user == null ? null : user.logoutPage();
    }

    /** Returns the names of all services, for a filter. */
    public List<String> services() {
        return site.context().services().names();
    }

    /** Returns the name that a person reads for a service. Addresses, forms, ids and the API use the argument. */
    public String nameOf(String service) {
        if (request.isApi()) return service;
        if (shownNames == null) shownNames = site.context().services().shownNames();
        return shownNames.getOrDefault(service, service);
    }

    public List<String> namesOf(List<String> services) {
        return services.stream().map(this::nameOf).toList();
    }

    /** Returns the subject of an outage, such as {@code service orders}, with the name that a person reads. */
    public String about(Outage outage) {
        return about(outage.about(), outage.about().replaceFirst("^service ", ""));
    }

    /** Returns the subject of a finding, such as {@code outbox of orders}, with the name that a person reads. */
    public String about(Finding finding) {
        return about(finding.about(), finding.service());
    }

    private String about(String text, String service) {
        var parts = PART_OF_SERVICE.matcher(text);
        // A finding names only the schema, also if the service's name begins with its database.
        boolean isOfService = parts.matches() && ("." + service).endsWith("." + parts.group(2));
        return isOfService ? parts.group(1) + nameOf(service) : text;
    }

    /** Returns a parameter of the query; empty if it is absent. */
    public String query(String name) {
        var values = query.get(name);
        return values == null ? "" : values.getFirst();
    }

    /** Does the same as {@link Links#to}. */
    public String link(String path, @Nullable Object... query) {
        return Links.to(path, query);
    }

    /**
     * Returns the address of this page with other parameters.
     *
     * @param changes names and values in turn; a null value removes the parameter
     */
    public String here(@Nullable Object... changes) {
        var kept = new LinkedHashMap<>(query);
        kept.remove(NOTICE);
        for (int i = 0; i < changes.length; i += 2) kept.remove(String.valueOf(changes[i]));
        var pairs = new ArrayList<@Nullable Object>();
        kept.forEach((name, values) -> values.forEach(value -> pairs.addAll(List.of(name, value))));
        for (var each : changes) pairs.add(each);
        // An unknown path is a stranger's text. With the dot, it cannot name another host or scheme.
        var path = request.path().matches("([a-z]+(/.*)?)?") ? request.path() : "./" + request.path();
        return Links.to(path, pairs.toArray());
    }

    /** Returns the first segment of the path, which names the entry of the navigation. */
    public String section() {
        return request.path().split("/", 2)[0];
    }

    public String root() {
        return request.root();
    }

    /** Returns an address that changes with the file's content. */
    public String asset(String name) {
        return site.assets().address(name);
    }

    /** Returns the hidden fields that each form with the method POST needs. */
    public Map<String, String> formFields() {
        if (token == null) token = Seals.token(user());
        var fields = new LinkedHashMap<>(request.formFields());
        fields.put(TOKEN, token);
        return fields;
    }

    /** Returns the result of the action that led here, or null. */
    public @Nullable String notice() {
        return Seals.readNotice(user(), query(NOTICE));
    }

    Response render(String template, Object model) {
        return Response.html(site.templates().render(template, Map.of("view", this, "model", model)));
    }
}
