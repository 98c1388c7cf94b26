package dev.tidings.spring.internal.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.web.util.HtmlUtils;

/** A browser with its cookies. It follows no redirect. */
final class WebUser {

    private static final Pattern HIDDEN = Pattern.compile("<input[^>]*type=\"hidden\"[^>]*>");

    private final HttpClient http =
            HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    private final Map<String, String> headers = new HashMap<>(Map.of("Accept", "text/html"));

    /** Sends this name with each request. Its password is the name too. */
    static WebUser basic(String name) {
        return new WebUser()
                .with(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((name + ":" + name).getBytes(UTF_8)));
    }

    WebUser with(String header, String value) {
        headers.put(header, value);
        return this;
    }

    HttpResponse<String> get(URI uri) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(uri));
    }

    /** Returns the hidden fields of the form whose action ends so. */
    Map<String, String> form(URI page, String action) throws IOException, InterruptedException {
        var html = get(page).body();
        var form = Pattern.compile("(?s)<form[^>]*action=\"[^\"]*" + action + "\".*?</form>")
                .matcher(html);
        assertThat(form.find()).as(html).isTrue();
        var fields = new LinkedHashMap<String, String>();
        HIDDEN.matcher(form.group())
                .results()
                .forEach(input -> fields.put(attribute(input.group(), "name"), attribute(input.group(), "value")));
        return fields;
    }

    HttpResponse<String> post(URI uri, Map<String, String> fields) throws IOException, InterruptedException {
        var body = fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
        return post(uri, "application/x-www-form-urlencoded", body);
    }

    HttpResponse<String> post(URI uri, String type, String body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(uri).header("Content-Type", type).POST(BodyPublishers.ofString(body)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        headers.forEach(request::header);
        return http.send(request.build(), BodyHandlers.ofString());
    }

    private static String attribute(String tag, String name) {
        return HtmlUtils.htmlUnescape(tag.replaceFirst(".* " + name + "=\"([^\"]*)\".*", "$1"));
    }
}
