package dev.tidings.benchmarks.worker;

import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.Vitals;
import dev.tidings.benchmarks.report.Measurement;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;

/** Starts a {@link Worker} and sends it commands. */
public final class WorkerProcess implements AutoCloseable {

    /** These shorten the warm-up: more threads compile, and they finish their queue between two turns. */
    private static final List<String> COMPILER = List.of("-XX:CICompilerCount=6", "-XX:TieredCompileTaskTimeout=60000");

    private final Process process;
    private final Writer commands;
    private final BufferedReader answers;
    private final Worker.Settings settings;

    private WorkerProcess(Process process) {
        this.process = process;
        this.commands = process.outputWriter();
        this.answers = process.inputReader();
        this.settings = answer(Worker.Settings.class);
    }

    public static WorkerProcess start(Library library, Place place) {
        return start(library, place, System.getProperty("java.class.path"), library.schemaPrefix());
    }

    /** Starts a worker with the library of an earlier release, on that release's own tables. */
    public static WorkerProcess startPrevious(Library library, Place place, String classPath) {
        return start(library, place, classPath, Schemas.PREVIOUS);
    }

    /**
     * Passes on the system properties {@code bench.*}. {@code bench.options} holds options for the JVM, separated by semicolons.
     *
     * {@code bench.jfr.ONCE} names a file for the profile of that library's worker; {@code bench.jfr.previous_ONCE} does
     * so for the earlier release.
     */
    private static WorkerProcess start(Library library, Place place, String classPath, String prefix) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(library.heap());
        command.addAll(List.of("-cp", classPath, "-D" + Schemas.PREFIX_PROPERTY + "=" + prefix));
        command.addAll(COMPILER);

        for (var name : System.getProperties().stringPropertyNames())
            if (name.startsWith("bench.")) command.add("-D" + name + "=" + System.getProperty(name));
        for (var option : System.getProperty("bench.options", "").split(";", -1))
            if (!option.isEmpty()) command.add(option);
        var jfr = System.getProperty("bench.jfr." + prefix + library);
        if (jfr != null)
            command.addAll(
                    List.of("-Xlog:jfr+startup=off", "-XX:StartFlightRecording=settings=profile,filename=" + jfr));
        command.addAll(List.of(Worker.class.getName(), library.name()));
        command.addAll(place.arguments());
        try {
            return new WorkerProcess(new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String publishing() {
        return settings.publishing();
    }

    public String consuming() {
        return settings.consuming();
    }

    public Measurement publish(Pace pace) {
        tell("publish " + pace.seconds() + " " + pace.perSecond());
        return answer(Measurement.class);
    }

    public void consume() {
        tell("consume");
    }

    public Measurement soFar() {
        tell("so far");
        return answer(Measurement.class);
    }

    /** Returns heap size and age of the oldest message. Only while the worker consumes. */
    public Vitals vitals() {
        tell("vitals");
        return answer(Vitals.class);
    }

    /** Returns the bytes in the heap after a full collection. Only while the worker consumes. */
    public long liveHeap() {
        tell("heap");
        return answer(Long.class);
    }

    /** Returns the measurement when the worker has handled this many messages; it continues to consume. */
    public Measurement reach(long messages) {
        tell("reach " + messages);
        return answer(Measurement.class);
    }

    /** Stops consuming when the worker has handled this many messages, and returns the measurement. */
    public Measurement until(long messages) {
        tell("until " + messages);
        return answer(Measurement.class);
    }

    /** Consumes for this time, which starts with the first message. */
    public Measurement consumeFor(double seconds) throws InterruptedException {
        consume();
        reach(1);
        Thread.sleep((long) (seconds * 1_000));
        var measured = soFar();
        until(0);
        return measured;
    }

    /** Ends the worker as {@code kill -9} does. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    private void tell(String command) {
        try {
            commands.write(command + "\n");
            commands.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private <T> T answer(Class<T> type) {
        try {
            var line = answers.readLine();
            if (line == null) throw new IllegalStateException("the worker ended; see its output above");
            return JsonMapper.shared().readValue(line, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        if (!process.isAlive()) return;
        commands.close();
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) process.destroyForcibly();
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
