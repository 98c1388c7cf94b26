package dev.tidings.console.web;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An address with its rule.
 *
 * @param pattern a path below the root, in which {@code {name}} stands for one segment
 * @param role the least role that may call it
 * @param api its entry in the OpenAPI document; null for pages and forms
 */
public record Route(
        String method,
        String pattern,
        Role role,
        Handler handler,
        @Nullable ApiEntry api) {

    public Route {
        requireNonNull(role, () -> "route " + method + " " + pattern + " has no rule");
        if (pattern.startsWith("api/") != (api != null))
            throw new IllegalArgumentException("exactly the routes below api/ belong to the API: " + pattern);
    }

    public interface Handler {
        Response answer(Call call) throws SQLException;
    }

    List<String> segments() {
        return List.of(pattern.split("/", -1));
    }

    /** Returns the names of the pattern's variables. */
    public List<String> variables() {
        return segments().stream().filter(Route::isVariable).map(Route::name).toList();
    }

    /** Returns the values of the variables, or null if the path is another one. */
    @Nullable
    Map<String, String> match(List<String> path) {
        var segments = segments();
        if (segments.size() != path.size()) return null;
        var values = new HashMap<String, String>();
        for (int i = 0; i < path.size(); i++) {
            var segment = segments.get(i);
            if (isVariable(segment) && !path.get(i).isEmpty()) values.put(name(segment), path.get(i));
            else if (!segment.equals(path.get(i))) return null;
        }
        return values;
    }

    private static boolean isVariable(String segment) {
        return segment.startsWith("{");
    }

    private static String name(String variable) {
        return variable.substring(1, variable.length() - 1);
    }

    @Override
    public String toString() {
        return method + " " + pattern;
    }
}
