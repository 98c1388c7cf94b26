package dev.tidings.e2e.boot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.awaitility.Awaitility.await;

import dev.tidings.testkit.internal.process.Watchdog;
import dev.tidings.testkit.rabbit.FreePort;
import java.io.File;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The application of {@link UserProjects} in its own JVM. */
final class RunningApplication implements AutoCloseable {

    /** The trace of each POST. */
    static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

    private static final Duration START = Duration.ofMinutes(10);

    private final int port = FreePort.take();
    private final HttpClient http =
            HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    private final Path log;
    private final Process process;

    RunningApplication(Path directory, List<String> classPath, Map<String, Object> properties) throws IOException {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", // runs too briefly for the second compiler
                "-Dserver.port=" + port));
        properties.forEach((key, value) -> command.add("-D" + key + "=" + value));
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), "org.example.Starts"));
        log = directory.resolve("application.log");
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("TIDINGS_") || name.startsWith("SPRING_"));
        process = builder.start();
        Watchdog.over(process);
    }

    void awaitStart() {
        await().atMost(START).until(() -> {
            if (!process.isAlive()) throw new AssertionError("The application has ended:\n" + log());
            return log().contains("Orders are open");
        });
    }

    void awaitEnd() {
        await().atMost(START).until(() -> !process.isAlive());
    }

    String log() throws IOException {
        return Files.readString(log, ISO_8859_1);
    }

    HttpResponse<String> post(String path, String correlationId) throws IOException, InterruptedException {
        return send(request(path)
                .header("X-Correlation-Id", correlationId)
                .header("traceparent", "00-" + TRACE + "-00f067aa0ba902b7-01")
                .POST(HttpRequest.BodyPublishers.noBody()));
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        return JsonMapper.shared().readTree(send(request(path)).body());
    }

    /** @param form null for a GET */
    HttpResponse<String> console(String address, @Nullable String form) throws IOException, InterruptedException {
        var login = Base64.getEncoder().encodeToString("ada:lovelace".getBytes(ISO_8859_1));
        var request = request("/tidings/" + address).header("Authorization", "Basic " + login);
        if (form == null) return send(request);
        return send(request.header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        http.close();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
