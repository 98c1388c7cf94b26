package dev.tidings.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.http.HttpResponse;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An answer of the console. */
public record Reply(HttpResponse<byte[]> response) {

    public int status() {
        return response.statusCode();
    }

    public URI address() {
        return response.uri();
    }

    /** Returns a header; empty if it is absent. */
    public String header(String name) {
        return response.headers().firstValue(name).orElse("");
    }

    public byte[] bytes() {
        return response.body();
    }

    public String text() {
        return new String(bytes(), UTF_8);
    }

    public boolean isPage() {
        return header("Content-Type").startsWith("text/html");
    }

    public Document html() {
        return Jsoup.parse(text(), address().toString());
    }

    public JsonNode json() {
        return JsonMapper.shared().readTree(bytes());
    }

    /** Returns the notice of the action that led to this page; empty if there is none. */
    public String notice() {
        return html().select("#notice").text();
    }

    /** Fails unless the status is 2xx. */
    public Reply ok() {
        if (status() / 100 == 2) return this;
        var said = isPage() ? html().select("main").text() : text();
        throw new AssertionError(address() + " answered " + status() + ": " + said);
    }
}
