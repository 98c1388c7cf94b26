package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.standalone.StandaloneConsole;
import dev.tidings.operations.services.Services;
import dev.tidings.testkit.internal.process.Watchdog;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A standalone console in a process of its own, with a heap of 128 MB. */
final class ConsoleProcess implements AutoCloseable {

    private static final String TOKEN = "a-token-for-the-script-of-this-test-0123456789";
    private static final Pattern READY = Pattern.compile("ready at (\\S+)\\R");

    private final Process process;
    private final URI api;
    private final HttpClient client = HttpClient.newHttpClient();

    ConsoleProcess(String jdbcUrl, Path log) throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1", // runs too briefly for the second compiler
                        "-cp",
                        System.getProperty("java.class.path"),
                        ConsoleProcess.class.getName(),
                        jdbcUrl)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Watchdog.over(process);
        await().until(() ->
                !process.isAlive() || READY.matcher(Files.readString(log)).find());
        var ready = READY.matcher(Files.readString(log));
        assertThat(ready.find()).as(Files.readString(log)).isTrue();
        api = URI.create(ready.group(1)).resolve("api/v1/");
    }

    public static void main(String[] arguments) throws Exception {
        var services =
                Services.builder().database(arguments[0], (String) null, null).build();
        try (var console = StandaloneConsole.on(services).port(0).token(TOKEN).start()) {
            System.out.println("ready at " + console.address());
            while (System.in.read() >= 0) {} // until the test's process ends
        }
    }

    JsonNode get(String address) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(api.resolve(address)));
    }

    JsonNode post(String address, String json) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(api.resolve(address))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json)));
    }

    private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
        var response =
                client.send(request.header("Authorization", "Bearer " + TOKEN).build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }

    /** Kills the process with SIGKILL. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        client.shutdownNow();
    }
}
