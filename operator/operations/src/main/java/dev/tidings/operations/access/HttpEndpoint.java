package dev.tidings.operations.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An HTTP address without credentials. The host may contain an underscore, as in the names of compose services:
 * {@link HttpURLConnection} accepts it, {@code java.net.http} does not.
 */
public final class HttpEndpoint {

    private static final Duration CONNECT = Duration.ofSeconds(3);
    private static final Duration ANSWER = Duration.ofSeconds(10);
    private static final int LARGEST = 1 << 26;
    private static final int HIGHEST_PORT = 65_535;

    private final URI uri;

    private HttpEndpoint(URI uri) {
        this.uri = uri;
    }

    /** Returns null if the text is not an HTTP or HTTPS address, or contains credentials. */
    public static @Nullable HttpEndpoint parse(String text) {
        try {
            var uri = URI.create(text);
            var url = uri.toURL();
            boolean isHttp =
                    url.getProtocol().equals("http") || url.getProtocol().equals("https");
            return isHttp && !url.getHost().isEmpty() && url.getUserInfo() == null && url.getPort() <= HIGHEST_PORT
                    ? new HttpEndpoint(uri)
                    : null;
        } catch (IllegalArgumentException | MalformedURLException e) {
            return null;
        }
    }

    /** Returns an address below this one. */
    public HttpEndpoint at(String path) {
        return new HttpEndpoint(URI.create(uri.toString().replaceAll("/+$", "") + path));
    }

    /** Requests JSON. Does not follow redirects. */
    public Answer get(Map<String, String> headers) throws IOException {
        var connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout((int) CONNECT.toMillis());
        connection.setReadTimeout((int) ANSWER.toMillis());
        connection.setRequestProperty("Accept", "application/json");
        headers.forEach(connection::setRequestProperty);
        try {
            int status = connection.getResponseCode();
            try (var body = body(connection, status)) {
                return new Answer(status, new String(body.readNBytes(LARGEST), UTF_8));
            }
        } finally {
            connection.disconnect();
        }
    }

    private static InputStream body(HttpURLConnection connection, int status) throws IOException {
        var body =
                status < HttpURLConnection.HTTP_BAD_REQUEST ? connection.getInputStream() : connection.getErrorStream();
        return body == null ? InputStream.nullInputStream() : body;
    }

    @Override
    public String toString() {
        return uri.toString();
    }

    public record Answer(int status, String body) {

        /** @throws tools.jackson.core.JacksonException if the body is not JSON */
        public JsonNode json() {
            return JsonMapper.shared().readTree(body);
        }
    }
}
