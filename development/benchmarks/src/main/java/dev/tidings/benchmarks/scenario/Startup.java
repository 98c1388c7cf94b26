package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Measures how long the first start of the built demo takes. */
public final class Startup implements Scenario {

    /** Each round starts a database and a broker without data. More rounds would add little. */
    private static final int MOST_ROUNDS = 3;

    @Override
    public String name() {
        return "startup";
    }

    @Override
    public String description() {
        return "the demo from built to its first mail; " + MOST_ROUNDS + " rounds at most";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws IOException, InterruptedException {
        var checkout = System.getProperty("tidings.checkout", "");
        if (checkout.isEmpty())
            throw new BenchException("The system property tidings.checkout is not set; ./tidings bench sets it.");
        var demos = new ArrayList<Demo>();
        var release = plan.release();
        if (release != null) demos.add(new Demo(BenchPlan.PREVIOUS, release.toAbsolutePath()));
        demos.add(new Demo("demo", Path.of(checkout)));
        for (var demo : demos) DemoProcess.build(demo.checkout());
        int rounds = Math.min(MOST_ROUNDS, plan.rounds());
        for (int round = 1; round <= rounds; round++) {
            ProgressLine.round(this, round, rounds);
            for (var demo : round % 2 == 0 ? demos.reversed() : demos)
                demo.starts().add(measure(demo.checkout()));
        }
        var series = demos.stream()
                .map(demo -> new Series(demo.name(), "embedded broker and database, five services", demo.starts()))
                .toList();
        var explanation = "from ./tidings demo, built but with no state and nothing unpacked, to its first mail";
        return List.of(
                release == null
                        ? ScenarioResult.alone(name(), explanation, series)
                        : ScenarioResult.ofTimes(name(), explanation, BenchPlan.PREVIOUS, series));
    }

    private record Demo(String name, Path checkout, List<Measurement> starts) {

        Demo(String name, Path checkout) {
            this(name, checkout, new ArrayList<>());
        }
    }

    private static Measurement measure(Path checkout) throws IOException, InterruptedException {
        long began = System.nanoTime();
        try (var demo = DemoProcess.start(checkout)) {
            demo.firstMail();
            return oneMessage(System.nanoTime() - began);
        }
    }

    private static Measurement oneMessage(long nanos) {
        return Measurement.ofRate(1, nanos);
    }
}
