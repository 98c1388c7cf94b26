package dev.tidings.benchmarks.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.benchmarks.report.Timeline.Point;
import java.awt.Color;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.Styler.LegendLayout;
import org.knowm.xchart.style.Styler.LegendPosition;
import org.knowm.xchart.style.Styler.YAxisPosition;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Plots heap size (left axis) and age of the oldest message (right axis) during a backlog, as SVG. */
public final class TimelinePlot {

    private static final int WIDTH = 900;
    private static final int HEIGHT = 420;

    private final List<Timeline> timelines;

    public TimelinePlot(List<Timeline> timelines) {
        this.timelines = List.copyOf(timelines);
    }

    public String svg() {
        var chart = new XYChartBuilder()
                .width(WIDTH)
                .height(HEIGHT)
                .title("A backlog is worked off")
                .xAxisTitle("seconds")
                .build();
        chart.setYAxisGroupTitle(0, "live heap, MiB");
        chart.setYAxisGroupTitle(1, "age of the oldest message, s");
        var styler = chart.getStyler();
        styler.setYAxisGroupPosition(1, YAxisPosition.Right);
        styler.setYAxisMin(0, 0.0).setYAxisMin(1, 0.0);
        styler.setLegendPosition(LegendPosition.OutsideS).setLegendLayout(LegendLayout.Horizontal);
        styler.setChartBackgroundColor(Color.WHITE).setPlotBackgroundColor(Color.WHITE);
        for (var timeline : timelines) {
            add(chart, timeline, "heap, " + timeline.name(), Point::heapMiB, 0);
            add(chart, timeline, "age, " + timeline.name(), Point::ageSeconds, 1);
        }
        var svg = new ByteArrayOutputStream();
        try {
            ChartEncoder.saveChart(chart, svg, "svg");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return svg.toString(UTF_8);
    }

    private static void add(XYChart chart, Timeline timeline, String name, ToDoubleFunction<Point> value, int axis) {
        var seconds = timeline.points().stream().mapToDouble(Point::seconds).toArray();
        var values = timeline.points().stream().mapToDouble(value).toArray();
        chart.addSeries(name, seconds, values).setMarker(SeriesMarkers.NONE).setYAxisGroup(axis);
    }
}
