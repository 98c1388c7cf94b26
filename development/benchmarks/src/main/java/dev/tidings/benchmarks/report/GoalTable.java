package dev.tidings.benchmarks.report;

import dev.tidings.benchmarks.report.Standing.Entry;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the main ratios as one table. */
public record GoalTable(List<Standing> standings) {
    private static final String NONE = "–";
    private static final double NANOS_PER_MICRO = 1e3;

    private static final List<String> TITLES = List.of(
            "scenario",
            "baseline, messages/s",
            "best other",
            "release",
            "now",
            "now to release",
            "CPU µs/message",
            "round trips");

    /** @param colours whether the output is a terminal with colours */
    public String text(boolean colours) {
        return String.join(
                System.lineSeparator(),
                "Rates as ratios to the baseline, so more is better. Medians, their range in brackets.",
                "CPU time and round trips: baseline / best other / release / now.",
                "",
                new Table(TITLES, standings.stream().map(GoalTable::row).toList()).text(colours));
    }

    private static List<String> row(Standing standing) {
        var baseline = standing.baseline();
        var other = standing.other();
        var release = standing.release();
        return List.of(
                standing.row(),
                baseline.contender() + ": " + ResultTable.median(baseline.messagesPerSecond(), 1),
                other == null ? NONE : other.contender() + ": " + ResultTable.median(other.ratio(), 1),
                release == null ? NONE : ResultTable.ranged(release.ratio()),
                ResultTable.ranged(standing.now().ratio()),
                ResultTable.ranged(standing.toRelease()),
                ofEach(standing, entry -> ResultTable.median(entry.cpuNanos(), NANOS_PER_MICRO)),
                ofEach(standing, entry -> ResultTable.median(entry.roundTrips(), 1)));
    }

    private static String ofEach(Standing standing, Function<Entry, String> figure) {
        var cells = Stream.of(
                        cell(standing.baseline(), figure),
                        cell(standing.other(), figure),
                        cell(standing.release(), figure),
                        cell(standing.now(), figure))
                .toList();
        return cells.stream().allMatch(NONE::equals) ? NONE : String.join(" / ", cells);
    }

    private static String cell(@Nullable Entry entry, Function<Entry, String> figure) {
        return entry == null ? NONE : figure.apply(entry);
    }
}
