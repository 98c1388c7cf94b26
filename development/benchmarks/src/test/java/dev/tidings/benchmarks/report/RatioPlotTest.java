package dev.tidings.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

@Tag("release-tools")
class RatioPlotTest {

    @Test
    void a_plot_describes_each_ratio_as_text() throws Exception {
        assertThat(description(Outcomes.PUBLISH, Outcomes.CONSUME))
                .containsSubsequence(
                        "one round", "publish", "1 = amqp-client", "0.90", "Tidings", "consume", "0.50", "Spring AMQP");
    }

    @Test
    void a_scenario_without_a_baseline_is_not_drawn() throws Exception {
        assertThat(description(Outcomes.PUBLISH, Outcomes.STARTUP))
                .contains("publish")
                .doesNotContain("startup");
        assertThat(new RatioPlot(List.of(Outcomes.STARTUP), "").isEmpty()).isTrue();
    }

    @Test
    void a_name_may_have_any_letters() throws Exception {
        var outcome = ScenarioResult.ofRates("a < b", "", "R & D", List.of(Outcomes.series("R & D", 1)));

        assertThat(description(outcome)).contains("a < b", "1 = R & D");
    }

    @Test
    void a_time_is_drawn_as_a_rate_and_a_latency_is_not_drawn() throws Exception {
        var series = List.of(Outcomes.series("bare", 4), Outcomes.series("ours", 1));

        assertThat(description(
                        ScenarioResult.ofTimes("saga", "", "bare", series),
                        ScenarioResult.ofTails("latency", "", "bare", series)))
                .contains("saga", "0.25")
                .doesNotContain("latency");
    }

    private static Document picture(ScenarioResult... outcomes) throws Exception {
        var svg = new RatioPlot(List.of(outcomes), "one round").svg();
        var factory = DocumentBuilderFactory.newInstance();
        return factory.newDocumentBuilder().parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)));
    }

    private static String description(ScenarioResult... outcomes) throws Exception {
        return picture(outcomes).getDocumentElement().getTextContent();
    }
}
