package dev.tidings.e2e.examples;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.awaitility.Awaitility.await;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.testkit.internal.process.Watchdog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** An application of a project outside this build, in its own JVM. */
final class UserApplication implements AutoCloseable {

    private final Path log;
    private final Process process;

    /** @param arguments those of {@code java} */
    UserApplication(Path project, List<String> arguments) throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = new ArrayList<>(List.of(java, "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(arguments);
        log = Files.createTempFile(project, "application", ".log");
        var builder = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.matches("(TIDINGS|SPRING|KUBERNETES)_.*"));
        process = builder.start();
        Watchdog.over(process);
    }

    /** Returns the options of {@code java} that name a database. */
    static List<String> on(EmbeddedDatabase database) {
        return List.of(
                "-Dspring.datasource.url=" + database.jdbcUrl(),
                "-Dspring.datasource.username=" + database.user(),
                "-Dspring.datasource.password=" + database.password());
    }

    /** Returns the output once it has this text. */
    String awaitOutput(String text) throws IOException {
        await().until(() -> !process.isAlive() || output().contains(text));
        if (!output().contains(text)) throw new AssertionError("The application has ended:\n" + output());
        return output();
    }

    private String output() throws IOException {
        return Files.readString(log, ISO_8859_1);
    }

    /** Lets the application stop the database that it has started. */
    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
