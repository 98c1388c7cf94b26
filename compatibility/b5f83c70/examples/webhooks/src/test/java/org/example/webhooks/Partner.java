package org.example.webhooks;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;

/** A web server that gives the planned answers first, and then lets its endpoint answer. */
final class Partner implements AutoCloseable {

    static final int NO_ANSWER = 0;

    final Queue<Integer> planned = new ConcurrentLinkedQueue<>();
    private final HttpServer server;

    Partner() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    }

    void start(HttpHandler endpoint) {
        server.createContext("/", exchange -> {
            var status = planned.poll();
            if (status == null) endpoint.handle(exchange);
            else if (status != NO_ANSWER) answer(exchange, status);
        });
        server.start();
    }

    private static void answer(HttpExchange exchange, int status) throws IOException {
        try (exchange) {
            if (status == 429) exchange.getResponseHeaders().add("Retry-After", "3600");
            exchange.sendResponseHeaders(status, -1);
        }
    }

    URI uri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
