package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.saga.SizedService;
import dev.tidings.benchmarks.contender.saga.SizedService.Figure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Instances of {@link SizedService}, each in a JVM of its own, which ends if its heap overflows. Not thread-safe. */
final class Fleet implements AutoCloseable {

    static final String HEAP = "-Xmx256m";

    /** Only the quick compiler. The optimizing one of eight JVMs would fill two CPUs for longer than the run lasts. */
    static final String COMPILER = "-XX:TieredStopAtLevel=1";

    private final String settings;
    private final List<Process> instances = new ArrayList<>();

    Fleet(Place place, String schema, int queues) {
        this(place, schema, queues, false);
    }

    /** Returns a fleet whose instances also have a saga that waits for an event. */
    static Fleet withReviews(Place place, String schema) {
        return new Fleet(place, schema, 0, true);
    }

    private Fleet(Place place, String schema, int queues, boolean hasReviews) {
        this.settings = String.join(
                "\n",
                place.broker().toString(),
                place.jdbcUrl(),
                place.user(),
                place.password(),
                schema,
                String.valueOf(queues),
                String.valueOf(hasReviews));
    }

    /** Starts one more instance, and returns the seconds from the launch of its JVM to the end of its start. */
    double grow() throws IOException {
        return grow(System.getProperty("java.class.path"));
    }

    double grow(String classPath) throws IOException {
        long began = System.nanoTime();
        var instance = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        HEAP,
                        COMPILER,
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+DisplayVMOutputToStderr",
                        "-cp",
                        classPath,
                        SizedService.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        instances.add(instance);
        tell(instance, settings);
        answerOf(instance);
        return (System.nanoTime() - began) / 1e9;
    }

    int size() {
        return instances.size();
    }

    long sum(Figure figure) {
        return each(figure).sum();
    }

    long most(Figure figure) {
        return each(figure).max().orElseThrow();
    }

    long least(Figure figure) {
        return each(figure).min().orElseThrow();
    }

    long cpuNanos() {
        return cpuOf(instances.stream().map(Process::toHandle));
    }

    static long cpuOf(Stream<ProcessHandle> processes) {
        return processes
                .mapToLong(each ->
                        each.info().totalCpuDuration().orElse(Duration.ZERO).toNanos())
                .sum();
    }

    private LongStream each(Figure figure) {
        for (var instance : instances) tell(instance, figure.name());
        return instances.stream().mapToLong(Fleet::answerOf);
    }

    private static void tell(Process instance, String lines) {
        try {
            var input = instance.outputWriter();
            input.write(lines + "\n");
            input.flush();
        } catch (IOException e) {
            throw ended();
        }
    }

    private static long answerOf(Process instance) {
        try {
            var answer = instance.inputReader().readLine();
            if (answer == null) throw ended();
            return Long.parseLong(answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static BenchException ended() {
        return new BenchException("An instance has ended; see its output above.");
    }

    @Override
    public void close() throws IOException {
        try {
            for (var instance : instances) instance.getOutputStream().close();
            for (var instance : instances) instance.waitFor(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            instances.forEach(Process::destroyForcibly);
        }
    }
}
