package dev.tidings.benchmarks.report;

import dev.tidings.benchmarks.report.ScenarioResult.Compared;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi.Style;

/** Prints a result as a table. */
public final class ResultTable {

    private static final String UNKNOWN = "–";
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double NANOS_PER_MICRO = 1e3;

    private final ScenarioResult outcome;
    private final boolean colours;

    /** @param colours whether the output is a terminal with colours */
    public ResultTable(ScenarioResult outcome, boolean colours) {
        this.outcome = outcome;
        this.colours = colours;
    }

    public String text() {
        var lines = new ArrayList<String>();
        lines.add(bold(outcome.scenario()) + ": " + outcome.explanation());
        lines.add("Medians of " + rounds() + ", their range in brackets.");
        lines.add("");
        lines.add(new Table(titles(), outcome.series().stream().map(this::row).toList()).text(colours));
        lines.add("");
        for (var series : outcome.series())
            if (!series.settings().isEmpty()) lines.add(series.contender() + ": " + series.settings());
        return String.join(System.lineSeparator(), lines).stripTrailing();
    }

    private List<String> titles() {
        var titles = new ArrayList<>(List.of(
                "contender",
                "messages/s",
                ratioTitle(),
                "s in all",
                "p50 ms",
                "p99 ms",
                "p99.9 ms",
                "max ms",
                "bytes/message",
                "CPU µs/message",
                "in kernel",
                "switches"));
        if (isKnown(Figures::databaseCpuNanos)) titles.add("database CPU µs/message");
        if (isKnown(Figures::busyPercent)) titles.add("cores busy %");
        if (outcome.compared() == Compared.P50) titles.add("p99 ratio");
        if (outcome.compared() == Compared.P99) titles.add("p50 ratio");
        if (isKnown(Figures::databaseCpuRatio)) titles.add("database CPU ratio");
        if (isKnown(Figures::roundTrips)) titles.add("round trips");
        if (isKnown(Figures::compiling)) titles.add("compiling");
        if (isKnown(Figures::toRelease)) titles.add("rate to the release");
        return titles;
    }

    private boolean isKnown(Function<Figures, @Nullable Spread> figure) {
        return outcome.series().stream().anyMatch(series -> figure.apply(Figures.of(series, outcome)) != null);
    }

    private String ratioTitle() {
        if (outcome.baseline().isEmpty()) return "ratio";
        var compared = switch (outcome.compared()) {
            case RATE -> "ratio";
            case TIME -> "time";
            case P50 -> "p50";
            case P99 -> "p99";
        };
        return compared + " to " + outcome.baseline();
    }

    private List<String> row(Series series) {
        var figures = Figures.of(series, outcome);
        var row = new ArrayList<>(List.of(
                series.contender(),
                ranged(figures.messagesPerSecond()),
                series.contender().equals(outcome.baseline()) ? "1" : ranged(figures.ratio()),
                ranged(figures.seconds()),
                median(figures.p50Nanos(), NANOS_PER_MILLI),
                median(figures.p99Nanos(), NANOS_PER_MILLI),
                median(figures.p999Nanos(), NANOS_PER_MILLI),
                most(figures.maxNanos(), NANOS_PER_MILLI),
                median(figures.allocatedBytes(), 1),
                median(figures.cpuNanos(), NANOS_PER_MICRO),
                median(figures.systemNanos(), NANOS_PER_MICRO),
                median(figures.contextSwitches(), 1)));
        if (isKnown(Figures::databaseCpuNanos)) row.add(median(figures.databaseCpuNanos(), NANOS_PER_MICRO));
        if (isKnown(Figures::busyPercent)) row.add(median(figures.busyPercent(), 1));
        if (outcome.compared() == Compared.P50) row.add(ranged(figures.p99Ratio()));
        if (outcome.compared() == Compared.P99) row.add(ranged(figures.p50Ratio()));
        if (isKnown(Figures::databaseCpuRatio)) row.add(ranged(figures.databaseCpuRatio()));
        if (isKnown(Figures::roundTrips)) row.add(median(figures.roundTrips(), 1));
        if (isKnown(Figures::compiling)) row.add(median(figures.compiling(), 1));
        if (isKnown(Figures::toRelease)) row.add(ranged(figures.toRelease()));
        return row;
    }

    private String rounds() {
        int most = outcome.series().stream()
                .mapToInt(series -> series.rounds().size())
                .max()
                .orElse(0);
        return most == 1 ? "1 round" : most + " rounds";
    }

    static String median(@Nullable Spread spread, double unit) {
        return spread == null ? UNKNOWN : number(spread.median() / unit);
    }

    private static String most(@Nullable Spread spread, double unit) {
        return spread == null ? UNKNOWN : number(spread.max() / unit);
    }

    static String ranged(@Nullable Spread spread) {
        if (spread == null) return UNKNOWN;
        return number(spread.median()) + " (" + number(spread.min()) + "–" + number(spread.max()) + ")";
    }

    /** Rounds to three significant digits, but keeps all digits before the point. */
    private static String number(double value) {
        int decimals = value >= 100 ? 0 : value >= 10 ? 1 : value >= 0.1 || value == 0 ? 2 : 4;
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }

    private String bold(String text) {
        return colours ? Style.bold.on() + text + Style.bold.off() : text;
    }
}
