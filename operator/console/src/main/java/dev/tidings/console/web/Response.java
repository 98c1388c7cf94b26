package dev.tidings.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.internal.text.Escapes;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** An HTTP response. A server sends status, headers and body as they are, and no body for a HEAD request. */
public final class Response {

    private final int status;
    private final Map<String, String> headers;
    private final byte[] body;

    private Response(int status, Map<String, String> headers, byte[] body) {
        this.status = status;
        this.headers = headers;
        this.body = body;
    }

    static Response of(String type, byte[] body) {
        return new Response(200, Map.of("Content-Type", type), body);
    }

    /** @param location relative to the request */
    public static Response redirect(String location) {
        return new Response(303, Map.of("Location", location), new byte[0]);
    }

    public static Response json(JsonNode value) {
        return of(
                "application/json",
                Escapes.shown(new String(Json.MAPPER.writeValueAsBytes(value), UTF_8))
                        .getBytes(UTF_8));
    }

    static Response html(String text) {
        return of("text/html; charset=utf-8", text.getBytes(UTF_8));
    }

    /** Returns bytes that a browser saves and never shows. Unusual characters of the name are replaced. */
    public static Response download(String fileName, byte[] content) {
        var safe = fileName.replaceAll("[^A-Za-z0-9._-]", "_");
        return of("application/octet-stream", content)
                .header("Content-Disposition", "attachment; filename=\"" + safe + "\"");
    }

    public Response status(int other) {
        return new Response(other, headers, body);
    }

    public Response header(String name, String value) {
        var more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new Response(status, more, body);
    }

    Response body(byte[] other) {
        return new Response(status, headers, other);
    }

    public int status() {
        return status;
    }

    public Map<String, String> headers() {
        return Map.copyOf(headers);
    }

    /** Returns the bytes themselves. Do not change them. */
    public byte[] body() {
        return body;
    }
}
