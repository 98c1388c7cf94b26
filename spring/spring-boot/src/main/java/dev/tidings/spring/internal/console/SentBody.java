package dev.tidings.spring.internal.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** The body of a request. A filter that reads one field of a form makes the container consume the whole body. */
final class SentBody {

    private SentBody() {}

    static InputStream of(HttpServletRequest request) throws IOException {
        var type = String.valueOf(request.getContentType()).toLowerCase(Locale.ROOT);
        if (!type.startsWith("application/x-www-form-urlencoded")) return request.getInputStream();
        var body = new PushbackInputStream(request.getInputStream());
        int first = body.read();
        if (first < 0) return new ByteArrayInputStream(encodedAgain(request).getBytes(US_ASCII));
        body.unread(first);
        return body;
    }

    /** Uses the charset with which the container has decoded the fields, so that the browser's bytes return. */
    private static String encodedAgain(HttpServletRequest request) {
        var charset =
                request.getCharacterEncoding() == null ? ISO_8859_1 : Charset.forName(request.getCharacterEncoding());
        var inQuery = countByName(requireNonNullElse(request.getQueryString(), ""));
        var form = new StringJoiner("&");
        request.getParameterMap().forEach((name, values) -> {
            // The values of the query come first.
            for (int i = inQuery.getOrDefault(name, 0); i < values.length; i++)
                form.add(URLEncoder.encode(name, charset) + "=" + URLEncoder.encode(values[i], charset));
        });
        return form.toString();
    }

    private static Map<String, Integer> countByName(String query) {
        var counts = new HashMap<String, Integer>();
        try {
            for (var pair : query.split("&", -1))
                counts.merge(URLDecoder.decode(pair.split("=", 2)[0], UTF_8), 1, Integer::sum);
        } catch (IllegalArgumentException e) {
            // The console refuses this query before it reads the body.
        }
        return counts;
    }
}
