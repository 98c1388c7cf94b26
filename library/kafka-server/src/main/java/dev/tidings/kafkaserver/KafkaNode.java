package dev.tidings.kafkaserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One server of a {@link KafkaCluster}: a broker and a controller. Its data survives each kind of stop. Thread-safe. */
public final class KafkaNode {
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final int LONGEST_STOP_SECONDS = 30;
    private static final String READY = "Kafka Server started";
    private static final String CLUSTER = "dGlkaW5ncy1sb29wYmFjaw";
    private static final List<String> JVM_OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "-Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info",
            "-Dorg.slf4j.simpleLogger.showDateTime=true",
            "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");

    private final int id;
    private final int port;
    private final Path directory;
    private final Properties settings;
    private final Program program;
    private @Nullable Process process; // guarded by this
    private volatile long earlierLogBytes;

    record Program(String version, List<String> jvmOptions) {}

    KafkaNode(int id, int port, Path directory, Properties settings, Program program) {
        this.id = id;
        this.port = port;
        this.directory = directory;
        this.settings = settings;
        this.program = program;
    }

    public int id() {
        return id;
    }

    /** Returns the port for clients, on 127.0.0.1. */
    public int port() {
        return port;
    }

    public Path log() {
        return directory.resolve("server.log");
    }

    public synchronized ProcessHandle process() {
        return requireNonNull(process).toHandle();
    }

    public synchronized boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** Starts the process unless it runs, and returns at once. A node becomes ready only beside a majority. */
    public synchronized void launch() {
        if (isRunning()) return;
        try {
            var file = Files.createDirectories(directory).resolve("server.properties");
            try (var out = Files.newOutputStream(file)) {
                settings.store(out, null);
            }
            earlierLogBytes = log().toFile().length();
            var command = new ArrayList<String>();
            // Ctrl-C must not stop the server before its clients.
            if (Files.isExecutable(Path.of("/usr/bin/setsid"))) command.add("/usr/bin/setsid");
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(JVM_OPTIONS);
            command.addAll(program.jvmOptions());
            command.addAll(List.of(
                    "-cp",
                    KafkaJars.classPath(program.version()) + File.pathSeparator + directory.resolveSibling("plugins"),
                    NodeMain.class.getName(),
                    file.toString(),
                    settings.getProperty("cluster.id", CLUSTER)));
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                    .start();
        } catch (IOException | InterruptedException e) {
            throw failure(e);
        }
    }

    /** Starts the process unless it runs, and waits until it serves clients. */
    public void start() {
        launch();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try {
            while (!newLog().contains(READY)) {
                if (!isRunning() || System.nanoTime() - deadline > 0)
                    throw new IOException("it did not start. See " + log());
                Thread.sleep(100);
            }
        } catch (IOException | InterruptedException e) {
            throw failure(e);
        }
    }

    private String newLog() throws IOException {
        try (var in = Files.newInputStream(log())) {
            in.skipNBytes(earlierLogBytes);
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    /** Lets the node hand its partitions over and stop. Kills it if that takes half a minute. */
    public synchronized void stop() {
        if (process == null) return;
        process.toHandle().destroy(); // Process.destroy would also close the pipe, which halts the node
        try {
            process.waitFor(LONGEST_STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        kill();
    }

    /** Ends the process as {@code kill -9} does. */
    public synchronized void kill() {
        if (process != null) process.destroyForcibly().onExit().join();
    }

    /** Suspends the process with SIGSTOP until {@link #goOn}. Meanwhile it cannot notice the end of this JVM. */
    public void pause() {
        signal("-STOP");
    }

    public void goOn() {
        signal("-CONT");
    }

    private synchronized void signal(String signal) {
        try {
            if (!isRunning()) throw new IOException("it does not run. See " + log());
            int code = new ProcessBuilder(
                            "kill", signal, Long.toString(process().pid()))
                    .start()
                    .waitFor();
            if (code != 0) throw new IOException("kill " + signal + " ended with " + code);
        } catch (IOException | InterruptedException e) {
            throw failure(e);
        }
    }

    private IllegalStateException failure(Exception cause) {
        if (cause instanceof InterruptedException) Thread.currentThread().interrupt();
        return new IllegalStateException("Kafka node " + id + " on port " + port + ": " + cause.getMessage(), cause);
    }
}
