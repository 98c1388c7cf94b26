package dev.tidings.console.web;

import dev.tidings.console.web.Route.Handler;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The list of all addresses. Each needs its role. If several match a path, the one with fewer variables wins. */
public final class Routes {

    static final String API = "api/v1/";

    private final List<Route> all = new ArrayList<>();

    /** Adds a page, a part of one, or a download. It must change nothing. */
    public void page(String pattern, Role role, Handler handler) {
        add("GET", pattern, role, handler, null);
    }

    /** Adds the target of a form. The frame checks origin and token. */
    public void action(String pattern, Role role, Handler handler) {
        add("POST", pattern, role, handler, null);
    }

    /**
     * Adds a question to the API.
     *
     * @param pattern below {@code api/v1/}
     */
    public ApiEntry apiGet(String pattern, Role role, String summary, Handler handler) {
        var entry = new ApiEntry(summary);
        add("GET", API + pattern, role, handler, entry);
        return entry;
    }

    /**
     * Adds an action to the API. Its body is a JSON object.
     *
     * @param pattern below {@code api/v1/}
     */
    public ApiEntry apiPost(String pattern, Role role, String summary, Handler handler) {
        var entry = new ApiEntry(summary);
        add("POST", API + pattern, role, handler, entry);
        return entry;
    }

    public List<Route> all() {
        return List.copyOf(all);
    }

    private void add(String method, String pattern, Role role, Handler handler, @Nullable ApiEntry entry) {
        var route = new Route(method, pattern, role, handler, entry);
        for (var other : all)
            if (shape(other).equals(shape(route)))
                throw new IllegalArgumentException("two routes have the address " + route);
        all.add(route);
    }

    private static String shape(Route route) {
        return route.toString().replaceAll("\\{[^}]*}", "{}");
    }
}
