package dev.tidings.console.web;

import java.io.InputStream;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request, as a server hands it to the console.
 *
 * @param path below the console's root, still percent-encoded, without a leading slash; empty for the overview
 * @param query still percent-encoded; empty if there is none
 * @param headers the first value of each; the case of a name does not matter
 * @param body read only after the user's role is checked, and only up to {@link #LARGEST_BODY}
 * @param user null if nobody is logged in
 * @param formFields hidden fields that the server needs in each form, such as the token of its own CSRF filter
 */
public record Request(
        String method,
        String path,
        String query,
        Map<String, String> headers,
        InputStream body,
        @Nullable User user,
        Map<String, String> formFields) {

    public static final int LARGEST_BODY = 1 << 20;

    public Request {
        var anyCase = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        anyCase.putAll(headers);
        headers = anyCase;
        formFields = Map.copyOf(formFields);
    }

    public @Nullable String header(String name) {
        return headers.get(name);
    }

    public boolean isApi() {
        return path.startsWith("api/");
    }

    /** Returns the console's root, relative to this request. So no setting needs to know a proxy's prefix. */
    public String root() {
        int depth = (int) path.chars().filter(c -> c == '/').count();
        return depth == 0 ? "./" : "../".repeat(depth);
    }

    /** Hides the query and the headers, which may hold secrets. */
    @Override
    public String toString() {
        return method + " " + path;
    }
}
