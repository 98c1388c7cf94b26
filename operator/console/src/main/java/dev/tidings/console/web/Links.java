package dev.tidings.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Addresses relative to the console's root. Each page has a {@code base} element that points there. */
public final class Links {

    private Links() {}

    /**
     * Returns a path with a query.
     *
     * @param path never contains users' text; empty for the overview
     * @param query names and values in turn; a null or empty value is left out
     */
    public static String to(String path, @Nullable Object... query) {
        if (query.length % 2 != 0) throw new IllegalArgumentException("a name lacks its value: " + path);
        var pairs = new StringJoiner("&", "?", "").setEmptyValue("");
        for (int i = 0; i < query.length; i += 2) {
            var value = query[i + 1];
            if (value != null && !value.toString().isEmpty()) pairs.add(encode(query[i]) + "=" + encode(value));
        }
        return (path.isEmpty() ? "./" : path) + pairs;
    }

    private static String encode(@Nullable Object text) {
        return URLEncoder.encode(String.valueOf(text), UTF_8);
    }
}
