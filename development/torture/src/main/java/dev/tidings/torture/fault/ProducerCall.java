package dev.tidings.torture.fault;

import static org.awaitility.Awaitility.await;

import dev.tidings.torture.world.WorkerProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** A request of a fault to a producer. */
final class ProducerCall {

    private ProducerCall() {}

    /** Repeats the request until it succeeds, and returns the answer. */
    static String post(WorkerProcess producer, String path, String body) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + producer.port() + path))
                .timeout(Duration.ofMinutes(1))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try (var http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptions() // it may be starting
                    .until(() -> http.send(request, BodyHandlers.ofString()), each -> each.statusCode() == 200)
                    .body();
        }
    }
}
