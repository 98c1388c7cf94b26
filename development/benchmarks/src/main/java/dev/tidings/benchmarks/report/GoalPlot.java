package dev.tidings.benchmarks.report;

import dev.tidings.benchmarks.report.Standing.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Draws the goals as SVG: for each one, bars for the best other library, the earlier release and the current code, with
 * a line at the baseline and a mark at the goal.
 */
public final class GoalPlot {
    private static final String TITLE = "Messages a second, as a ratio to the baseline: more is better";

    private static final int WIDTH = 900;
    private static final int LEFT = 230;
    private static final int AXIS = 430;
    private static final int FIGURES = LEFT + AXIS + 50;
    private static final int TOP = 96;
    private static final int BAR = 17;
    private static final int PADDING = 9;
    private static final int MARGIN = 16;

    /** Colours that colour-blind readers can distinguish (Okabe and Ito). */
    private static final String OTHER = "#b4b4b4";

    private static final String RELEASE = "#9fd0ee";
    private static final String NOW = "#0072b2";
    private static final String GOAL = "#d55e00";
    private static final String INK = "#333333";
    private static final String FAINT = "#666666";
    private static final String GRID = "#e4e4e4";

    private final List<Standing> standings;
    private final String conditions;
    private final double step;
    private final double end;

    /** @param conditions one line below the title */
    public GoalPlot(List<Standing> standings, String conditions) {
        this.standings = List.copyOf(standings);
        this.conditions = conditions;
        double most = 1;
        for (var standing : standings) {
            most = Math.max(most, standing.goal());
            for (var bar : bars(standing))
                most = Math.max(most, bar.entry().ratio().median());
        }
        this.step = most <= 4 ? 0.5 : Math.ceil(most / 8);
        this.end = (Math.floor(most / step) + 1) * step;
    }

    private record Bar(Entry entry, String colour, String label) {}

    private static List<Bar> bars(Standing standing) {
        var bars = new ArrayList<Bar>();
        var other = standing.other();
        var release = standing.release();
        if (other != null) bars.add(new Bar(other, OTHER, other.contender()));
        if (release != null) bars.add(new Bar(release, RELEASE, "previous release"));
        bars.add(new Bar(
                standing.now(), NOW, "now; goal " + number(standing.goal()) + (standing.met() ? " met" : " missed")));
        return bars;
    }

    public String svg() {
        int bottom = TOP + standings.stream().mapToInt(GoalPlot::height).sum();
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
        svg.append(text(MARGIN, 48, FAINT, "", conditions)).append(legend());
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
        for (var standing : standings) {
            svg.append(row(standing, top));
            top += height(standing);
        }
        svg.append(line(x(1), TOP - 4, x(1), bottom, INK, 1));
        svg.append(text(x(1), TOP - 8, INK, "text-anchor=\"middle\"", "baseline"));
        return svg.append("</svg>\n").toString();
    }

    private static String legend() {
        int y = 60;
        return rectangle(MARGIN, y, 12, 12, OTHER)
                + text(34, y + 10, INK, "", "best other library")
                + rectangle(160, y, 12, 12, RELEASE)
                + text(178, y + 10, INK, "", "Tidings, previous release")
                + rectangle(350, y, 12, 12, NOW)
                + text(368, y + 10, INK, "", "Tidings now")
                + line(466, y - 1, 466, y + 13, GOAL, 3)
                + text(476, y + 10, INK, "", "goal");
    }

    /** Leaves room for the two lines of the label. */
    private static int height(Standing standing) {
        return Math.max(2, bars(standing).size()) * BAR + 2 * PADDING;
    }

    private String row(Standing standing, int top) {
        int middle = top + height(standing) / 2;
        var svg = new StringBuilder(line(MARGIN, top, WIDTH - MARGIN, top, GRID, 1));
        svg.append(text(MARGIN, middle - 2, INK, "font-size=\"14\" font-weight=\"bold\"", standing.row()));
        svg.append(text(
                MARGIN, middle + 14, FAINT, "", "1 = " + standing.baseline().contender()));
        var bars = bars(standing);
        int y = middle - bars.size() * BAR / 2;
        for (var bar : bars) {
            svg.append(bar(bar, y));
            y += BAR;
        }
        return svg.append(line(x(standing.goal()), y - BAR - 3, x(standing.goal()), y + 3, GOAL, 3))
                .toString();
    }

    private String bar(Bar bar, int top) {
        var ratio = bar.entry().ratio();
        double middle = top + BAR / 2.0;
        var weight = bar.colour().equals(NOW) ? "font-weight=\"bold\"" : "";
        return rectangle(LEFT, top + 1, x(ratio.median()) - LEFT, BAR - 2, bar.colour())
                + line(x(ratio.min()), middle, x(ratio.max()), middle, INK, 1)
                + text(FIGURES - 8, middle + 4, INK, weight + " text-anchor=\"end\"", number(ratio.median()))
                + text(FIGURES, middle + 4, INK, weight, bar.label());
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
