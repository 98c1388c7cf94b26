package org.example.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** One address for several replicas. It gives each request to the next one, as a load balancer without affinity does. */
final class Balancer implements AutoCloseable {

    private static final Set<String> OF_ONE_HOP =
            Set.of("connection", "content-length", "host", "transfer-encoding", "upgrade");

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> replicas = new CopyOnWriteArrayList<>();
    private final AtomicInteger turn = new AtomicInteger();

    Balancer() throws IOException {
        server.createContext("/", this::forward);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    void add(String origin) {
        replicas.add(origin);
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            var replica = replicas.get(turn.getAndIncrement() % replicas.size());
            var request = HttpRequest.newBuilder(URI.create(replica + exchange.getRequestURI()))
                    .method(
                            exchange.getRequestMethod(),
                            BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()))
                    .header("X-Forwarded-Host", "127.0.0.1")
                    .header(
                            "X-Forwarded-Port",
                            String.valueOf(server.getAddress().getPort()))
                    .header("X-Forwarded-Proto", "http");
            exchange.getRequestHeaders().forEach((name, values) -> {
                if (isForwarded(name)) values.forEach(value -> request.header(name, value));
            });
            var response = client.sendAsync(request.build(), BodyHandlers.ofByteArray())
                    .join();
            response.headers().map().forEach((name, values) -> {
                if (isForwarded(name)) exchange.getResponseHeaders().put(name, values);
            });
            exchange.sendResponseHeaders(
                    response.statusCode(), response.body().length == 0 ? -1 : response.body().length);
            exchange.getResponseBody().write(response.body());
        }
    }

    private static boolean isForwarded(String header) {
        return !OF_ONE_HOP.contains(header.toLowerCase(Locale.ROOT));
    }

    @Override
    public void close() {
        server.stop(0);
        client.shutdownNow();
    }
}
