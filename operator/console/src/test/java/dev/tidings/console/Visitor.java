package dev.tidings.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A client that behaves as a browser does. Addresses are relative to the console's root. */
public final class Visitor {

    public static final String FORM = "application/x-www-form-urlencoded";

    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    private final URI root;
    private String cookie = "";

    public Visitor(URI root) {
        this.root = root;
    }

    public Visitor logIn(URI link) {
        cookie = send(request(link.toString())).header("Set-Cookie").split(";", 2)[0];
        return this;
    }

    /** Returns the same browser, whose requests reach another replica. */
    public Visitor at(URI replica) {
        var moved = new Visitor(replica);
        moved.cookie = cookie;
        return moved;
    }

    /** Loads an address, and follows redirects. */
    public Reply get(String address) {
        return follow(send(request(address)));
    }

    /** Loads a page that must exist. */
    public Document page(String address) {
        return get(address).ok().html();
    }

    /** Asks the API a question that must have an answer. The address begins with {@code api/v1/}. */
    public JsonNode json(String address) {
        return get(address).ok().json();
    }

    /** Follows a link of a page. */
    public Document click(Element link) {
        return page(link.absUrl("href"));
    }

    /** Sends fields (names and values in turn) with a valid token, and follows the redirect. */
    public Reply post(String address, Object... fields) {
        var pairs = new ArrayList<Object>(List.of("token", token()));
        pairs.addAll(List.of(fields));
        return follow(send(posting(address, FORM, encode(pairs))));
    }

    /** Sends a form of a page as it is, but for the changes (names and values in turn). */
    public Reply submit(Element form, Object... changes) {
        var changed = new ArrayList<>();
        for (int i = 0; i < changes.length; i += 2) changed.add(changes[i]);
        var pairs = new ArrayList<Object>(List.of(changes));
        for (var field : ((FormElement) form).formData())
            if (!changed.contains(field.key())) pairs.addAll(List.of(field.key(), field.value()));
        var action = form.absUrl("action");
        if (!form.attr("method").equals("post")) return get(action + "?" + encode(pairs));
        return follow(send(posting(action, FORM, encode(pairs))));
    }

    /** Sends a JSON object to the API, with a valid token. */
    public Reply postJson(String address, String json) {
        var body = ((ObjectNode) JsonMapper.shared().readTree(json)).put("token", token());
        return send(posting(address, "application/json", body.toString()));
    }

    /** Returns the token of this session's forms; empty if nobody is logged in. */
    public String token() {
        return get("no-such-page").html().select("input[name=token]").val();
    }

    public HttpRequest.Builder posting(String address, String type, String body) {
        return request(address)
                .header("Origin", root.getScheme() + "://" + root.getRawAuthority())
                .header("Content-Type", type)
                .POST(BodyPublishers.ofString(body));
    }

    public HttpRequest.Builder request(String address) {
        var request = HttpRequest.newBuilder(root.resolve(address));
        return cookie.isEmpty() ? request : request.header("Cookie", cookie);
    }

    /** Sends a request, and follows no redirect. */
    public Reply send(HttpRequest.Builder request) {
        try {
            return new Reply(HTTP.send(request.build(), BodyHandlers.ofByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private Reply follow(Reply reply) {
        if (reply.status() != 303) return reply;
        return get(reply.address().resolve(reply.header("Location")).toString());
    }

    private static String encode(List<Object> pairs) {
        var encoded = new StringJoiner("&");
        for (int i = 0; i < pairs.size(); i += 2)
            encoded.add(pairs.get(i) + "="
                    + URLEncoder.encode(requireNonNull(pairs.get(i + 1)).toString(), UTF_8));
        return encoded.toString();
    }
}
