package dev.tidings.torture.process;

import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A child JVM that ends with this one. Its output goes to a log file. Not thread-safe. */
public final class KillableProcess implements AutoCloseable {

    private final String name;
    private final List<String> java;
    private final List<String> words;
    private final Map<String, String> environment;
    private final Path log;
    private final Thread hook = new Thread(this::end, "kill-child");
    private final Offspring offspring;
    private @Nullable Process process; // writes are guarded by this
    private boolean ended; // guarded by this

    /** The processes that the child has started. */
    interface Offspring {
        void kill() throws IOException;
    }

    /** @param words main class and arguments */
    public KillableProcess(String name, Path directory, Map<String, String> environment, String... words) {
        this(name, directory, environment, () -> {}, words);
    }

    /** @param offspring processes that must end with the child */
    KillableProcess(
            String name, Path directory, Map<String, String> environment, Offspring offspring, String... words) {
        this.name = name;
        this.offspring = offspring;
        this.environment = environment;
        this.log = directory.resolve(name.replace(' ', '-') + ".log");
        java = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", // it starts often and runs briefly
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"));
        this.words = List.of(words);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    public void start() throws IOException {
        start(List.of());
    }

    /** @param options options of the JVM for this start; they override the usual ones */
    public void start(List<String> options) throws IOException {
        var builder = new ProcessBuilder(
                Stream.of(java, options, words).flatMap(List::stream).toList());
        builder.environment().keySet().removeIf(key -> key.startsWith("TIDINGS_") || key.startsWith("EMAIL_"));
        builder.environment().putAll(environment);
        builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        synchronized (this) {
            if (ended) throw new IOException(name + " does not start any more");
            process = builder.start();
        }
    }

    /** Also prevents later starts: a child that starts during the shutdown of this JVM would survive it. */
    private synchronized void end() {
        ended = true;
        kill();
    }

    /** Sends SIGKILL and returns when the process has ended. */
    public void kill() {
        var running = process;
        if (running == null) return;
        running.destroyForcibly();
        awaitEnd(running);
    }

    private void awaitEnd(Process ending) {
        ending.onExit().join();
        try {
            offspring.kill(); // not earlier, because the child would start them again
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends SIGTERM and returns when the process has ended. */
    public void terminate() {
        var running = process;
        if (running == null) return;
        running.destroy();
        awaitEnd(running);
    }

    /** Suspends the process with SIGSTOP until {@link #goOn}. */
    public void pause() throws IOException, InterruptedException {
        signal("-STOP");
    }

    public void goOn() throws IOException, InterruptedException {
        signal("-CONT");
    }

    private void signal(String signal) throws IOException, InterruptedException {
        var running = requireNonNull(process, "not started");
        int code = new ProcessBuilder("kill", signal, String.valueOf(running.pid()))
                .inheritIO()
                .start()
                .waitFor();
        if (code != 0) throw new IOException("kill " + signal + " ended with " + code);
    }

    public boolean isAlive() {
        var running = process;
        return running != null && running.isAlive();
    }

    public void requireAlive() {
        var running = process;
        if (running == null || !running.isAlive())
            throw new IllegalStateException(name + " ended by itself; see " + log);
    }

    public String name() {
        return name;
    }

    public File log() {
        return log.toFile();
    }

    @Override
    public void close() {
        end();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // This JVM is shutting down, so the hook runs anyway.
        }
    }
}
