package dev.tidings.benchmarks.report;

import dev.tidings.benchmarks.report.ScenarioResult.Compared;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Draws the contenders' rates as SVG: a group of bars for each scenario, with a line at the baseline. */
public final class RatioPlot {
    private static final String TITLE = "Messages a second, as a ratio to the baseline: more is better";

    private static final int WIDTH = 980;
    private static final int LEFT = 230;
    private static final int AXIS = 430;
    private static final int FIGURES = LEFT + AXIS + 50;
    private static final int TOP = 80;
    private static final int BAR = 17;
    private static final int PADDING = 9;
    private static final int MARGIN = 16;

    private static final String BLUE = "#0072b2";
    private static final String INK = "#333333";
    private static final String FAINT = "#666666";
    private static final String GRID = "#e4e4e4";

    private final List<ScenarioResult> outcomes;
    private final String conditions;
    private final double step;
    private final double end;

    /** @param conditions one line below the title */
    public RatioPlot(List<ScenarioResult> outcomes, String conditions) {
        this.outcomes =
                outcomes.stream().filter(outcome -> !bars(outcome).isEmpty()).toList();
        this.conditions = conditions;
        double most = 1;
        for (var outcome : outcomes)
            for (var bar : bars(outcome)) most = Math.max(most, bar.ratio().median());
        this.step = most <= 4 ? 0.5 : Math.ceil(most / 8);
        this.end = (Math.floor(most / step) + 1) * step;
    }

    private record Bar(String label, Spread ratio) {}

    /** Returns no bars for latencies, or without a baseline. */
    private static List<Bar> bars(ScenarioResult outcome) {
        var baseline = outcome.named(outcome.baseline()).orElse(null);
        if (baseline == null || outcome.compared() == Compared.P50 || outcome.compared() == Compared.P99)
            return List.of();
        var bars = new ArrayList<Bar>();
        for (var series : outcome.series()) {
            var ratio = Figures.rates(series, baseline);
            if (ratio != null) bars.add(new Bar(series.contender(), ratio));
        }
        return bars;
    }

    /** Returns whether there is nothing to plot. */
    public boolean isEmpty() {
        return outcomes.isEmpty();
    }

    public String svg() {
        int bottom = TOP + outcomes.stream().mapToInt(RatioPlot::height).sum();
        var svg = new StringBuilder();
        svg.append(String.format(
                Locale.ROOT,
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %1$d %2$d\" width=\"%1$d\" height=\"%2$d\""
                        + " font-family=\"sans-serif\" font-size=\"12\">%n<title>%3$s</title>%n",
                WIDTH,
                bottom + 2 * MARGIN,
                TITLE));
        svg.append(rectangle(0, 0, WIDTH, bottom + 2 * MARGIN, "#ffffff"));
        svg.append(text(MARGIN, 28, INK, "font-size=\"16\" font-weight=\"bold\"", TITLE));
        svg.append(text(MARGIN, 48, FAINT, "", conditions));
        for (int tick = 0; tick * step <= end; tick++) {
            double x = x(tick * step);
            svg.append(line(x, TOP, x, bottom, GRID, 1));
            svg.append(text(
                    x,
                    bottom + MARGIN,
                    FAINT,
                    "text-anchor=\"middle\"",
                    String.format(Locale.ROOT, "%.1f", tick * step)));
        }
        int top = TOP;
        for (var outcome : outcomes) {
            svg.append(row(outcome, top));
            top += height(outcome);
        }
        svg.append(line(x(1), TOP - 4, x(1), bottom, INK, 1));
        svg.append(text(x(1), TOP - 8, INK, "text-anchor=\"middle\"", "baseline"));
        return svg.append("</svg>\n").toString();
    }

    /** Leaves room for the two lines of the label. */
    private static int height(ScenarioResult outcome) {
        return Math.max(2, bars(outcome).size()) * BAR + 2 * PADDING;
    }

    private String row(ScenarioResult outcome, int top) {
        int middle = top + height(outcome) / 2;
        var svg = new StringBuilder(line(MARGIN, top, WIDTH - MARGIN, top, GRID, 1));
        svg.append(text(MARGIN, middle - 2, INK, "font-size=\"14\" font-weight=\"bold\"", outcome.scenario()));
        svg.append(text(MARGIN, middle + 14, FAINT, "", "1 = " + outcome.baseline()));
        var bars = bars(outcome);
        int y = middle - bars.size() * BAR / 2;
        for (var bar : bars) {
            svg.append(bar(bar, y));
            y += BAR;
        }
        return svg.toString();
    }

    private String bar(Bar bar, int top) {
        var ratio = bar.ratio();
        double middle = top + BAR / 2.0;
        return rectangle(LEFT, top + 1, x(ratio.median()) - LEFT, BAR - 2, BLUE)
                + line(x(ratio.min()), middle, x(ratio.max()), middle, INK, 1)
                + text(FIGURES - 8, middle + 4, INK, "text-anchor=\"end\"", number(ratio.median()))
                + text(FIGURES, middle + 4, INK, "", bar.label());
    }

    /** The range of a noisy row ends at the edge, so that it does not shrink all bars. */
    private double x(double ratio) {
        return LEFT + AXIS * Math.min(ratio, end) / end;
    }

    private static String rectangle(double x, double y, double width, double height, String colour) {
        return String.format(
                Locale.ROOT,
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"%s\"/>%n",
                x,
                y,
                width,
                height,
                colour);
    }

    private static String line(double x1, double y1, double x2, double y2, String colour, int width) {
        return String.format(
                Locale.ROOT,
                "<path d=\"M%.1f %.1fL%.1f %.1f\" stroke=\"%s\" stroke-width=\"%d\"/>%n",
                x1,
                y1,
                x2,
                y2,
                colour,
                width);
    }

    private static String text(double x, double y, String colour, String attributes, String text) {
        var escaped = text.replace("&", "&amp;").replace("<", "&lt;");
        return String.format(
                Locale.ROOT,
                "<text x=\"%.1f\" y=\"%.1f\" fill=\"%s\" %s>%s</text>%n",
                x,
                y,
                colour,
                attributes,
                escaped);
    }

    private static String number(double ratio) {
        return String.format(Locale.ROOT, "%.2f", ratio);
    }
}
