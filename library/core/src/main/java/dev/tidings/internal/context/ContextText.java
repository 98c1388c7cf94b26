package dev.tidings.internal.context;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a context: {@code region=eu&tenant=acme}. It needs no escaping in a URI's fragment or in a JSON
 * string, and has no colon. Equal contexts have equal texts.
 */
public final class ContextText {

    private ContextText() {}

    public static String write(Map<String, String> context) {
        var text = new StringJoiner("&");
        new TreeMap<>(context).forEach((name, value) -> text.add(name + "=" + escaped(value)));
        return text.toString();
    }

    /** Returns the text without the last members of the baggage if they do not fit, or null if the rest does not. */
    public static @Nullable String write(Map<String, String> context, int longest) {
        var kept = new HashMap<>(context);
        for (var text = write(kept); ; text = write(kept)) {
            if (text.length() <= longest) return text;
            var baggage = kept.remove(Baggage.NAME);
            if (baggage == null) return null;
            var shorter = Baggage.shortened(baggage);
            if (!shorter.isEmpty()) kept.put(Baggage.NAME, shorter);
        }
    }

    /** Leaves the separators of baggage, which would triple in size. */
    private static String escaped(String value) {
        return URLEncoder.encode(value, UTF_8).replace("%3D", "=").replace("%2C", ",");
    }

    public static Map<String, String> read(String text) {
        var context = new HashMap<String, String>();
        for (var pair : text.split("&", -1)) {
            int end = pair.indexOf('=');
            if (end > 0) context.put(pair.substring(0, end), URLDecoder.decode(pair.substring(end + 1), UTF_8));
        }
        return context;
    }
}
