package org.example.codecs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CopyOnWriteArrayList;

/** The calls of Apicurio Registry's REST API that its serializers make. It checks no schema. */
final class StubRegistry implements AutoCloseable {

    private final CopyOnWriteArrayList<String> schemas = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    StubRegistry() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                var answer = answerTo(exchange).getBytes(UTF_8);
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/apis/registry/v2";
    }

    private String answerTo(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath();
        if (path.contains("/references")) return "[]";
        if (path.contains("/ids/")) return schemas.get(Integer.parseInt(path.replaceAll(".*/", "")) - 1);
        var schema = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        schemas.addIfAbsent(schema);
        int id = schemas.indexOf(schema) + 1;
        return "{\"id\":\"s%d\",\"version\":\"1\",\"globalId\":%d,\"contentId\":%d}".formatted(id, id, id);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
