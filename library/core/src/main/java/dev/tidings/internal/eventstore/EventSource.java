package dev.tidings.internal.eventstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.internal.context.ContextText;
import java.net.URI;
import java.util.Map;
import java.util.TreeSet;

/**
 * The stored source of an event, with the event's context in the fragment:
 * {@code urn:shop:orders#tidings-context:tenant=acme}.
 */
record EventSource(URI application, Map<String, String> context) {

    private static final String MARK = "tidings-context:";

    /** In bytes: the longest source that each release reads. */
    private static final int LONGEST = 1024;

    /** @throws IllegalArgumentException if the context is too long */
    String write(String type) {
        var plain = application.toString();
        if (context.isEmpty()) return plain;
        var start = plain + (application.getRawFragment() == null ? "#" : "&") + MARK;
        int room = LONGEST - start.getBytes(UTF_8).length;
        var text = ContextText.write(context, room);
        if (text == null)
            throw new IllegalArgumentException(type + ": the extensions " + new TreeSet<>(context.keySet())
                    + " are too long; an event holds " + room + " characters of them, in URL encoding");
        return text.isEmpty() ? plain : start + text;
    }

    /** @param usual spares the parsing of the application's URI */
    static EventSource read(String stored, URI usual) {
        int mark = stored.lastIndexOf(MARK);
        int fragment = stored.indexOf('#');
        if (fragment < 0 || mark <= fragment) return new EventSource(URI.create(stored), Map.of());
        var plain = stored.substring(0, mark - 1);
        return new EventSource(
                plain.equals(usual.toString()) ? usual : URI.create(plain),
                ContextText.read(stored.substring(mark + MARK.length())));
    }
}
