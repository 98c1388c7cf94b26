package dev.tidings.e2e.examples;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.testkit.internal.process.Watchdog;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A service of {@link EventJarTest} in its own JVM. */
final class AcmeService implements AutoCloseable {

    private static final String RECEIVED = "Received ";

    private final Path log;
    private final Process process;

    AcmeService(Path module, String mainClass, List<String> arguments) throws IOException {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                module.resolve("target/classes")
                        + File.pathSeparator
                        + Files.readString(module.resolve("class-path.txt")),
                "com.acme." + mainClass));
        command.addAll(arguments);
        log = Files.createTempFile(module, mainClass, ".log");
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("TIDINGS_") || name.startsWith("SPRING_"));
        process = builder.start();
        Watchdog.over(process);
    }

    void awaitStart() throws IOException {
        await().atMost(Duration.ofMinutes(10)).until(() -> !process.isAlive() || log().contains(": Started On"));
        assertThat(process.isAlive()).as(log()).isTrue();
    }

    /** Makes the service publish one order and one invoice. */
    void publish() throws IOException {
        process.getOutputStream().close();
    }

    void awaitReceived(String... reports) {
        await().untilAsserted(() -> assertThat(received()).as(log()).containsExactlyInAnyOrder(reports));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    private List<String> received() throws IOException {
        return log().lines()
                .filter(line -> line.startsWith(RECEIVED))
                .map(line -> line.substring(RECEIVED.length()))
                .toList();
    }

    private String log() throws IOException {
        return Files.readString(log, ISO_8859_1);
    }
}
