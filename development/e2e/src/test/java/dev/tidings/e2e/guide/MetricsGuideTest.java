package dev.tidings.e2e.guide;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.Applications;
import dev.tidings.e2e.UserCreated;
import dev.tidings.micrometer.TidingsMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the code of docs/operations/monitoring.md. */
class MetricsGuideTest {

    @RegisterExtension
    final Applications applications = new Applications();

    private static HttpServer measure(Tidings.Builder builder, int port) throws IOException {
        // snippet: metrics
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        builder.listener(TidingsMetrics.of(registry));

        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/metrics", exchange -> {
            try (exchange) {
                var metrics = registry.scrape().getBytes(UTF_8);
                exchange.sendResponseHeaders(200, metrics.length);
                exchange.getResponseBody().write(metrics);
            }
        });
        server.start();
        // end
        return server;
    }

    @Test
    void prometheus_can_scrape_a_plain_application() throws Exception {
        var builder = applications
                .builder()
                .subscribe(Subscription.of(Applications.QUEUE).on(UserCreated.class, (message, tx) -> {}));
        var server = measure(builder, 0);
        try (var tidings = builder.build();
                var http = HttpClient.newHttpClient()) {
            tidings.start();
            var metrics = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/metrics"))
                    .build();

            await().until(
                            () -> http.send(metrics, BodyHandlers.ofString()).body(),
                            body -> body.contains("tidings_subscription_expected{messaging_destination_name=\""
                                    + Applications.QUEUE + "\"} 1"));
        } finally {
            server.stop(0);
        }
    }
}
