package dev.tidings.embedded;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A separate process that starts one embedded server, prints its address, and waits to be killed. */
final class ChildJvm implements AutoCloseable {

    private final Process process;
    private final BufferedReader words;

    private ChildJvm(Process process) {
        this.process = process;
        this.words = process.inputReader(StandardCharsets.UTF_8);
    }

    static ChildJvm running(Class<?> main, Path... arguments) throws IOException {
        var java = ProcessHandle.current().info().command().orElseThrow();
        var command = new ProcessBuilder(
                java,
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName());
        for (var argument : arguments) command.command().add(argument.toString());
        return new ChildJvm(command.redirectError(Redirect.INHERIT).start());
    }

    /** Returns the next line of its output. The first one means that the server has started. */
    String announcement() throws IOException {
        var line = words.readLine();
        if (line == null) throw new IOException("The child ended before it had started");
        return line;
    }

    /** Sends SIGTERM, as init systems do. */
    void askToEnd() {
        process.toHandle().destroy(); // Process.destroy would also close the streams
    }

    /** Sends SIGKILL, so no shutdown hook runs and no buffer is flushed. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
