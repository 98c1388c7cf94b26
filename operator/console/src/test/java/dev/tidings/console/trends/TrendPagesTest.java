package dev.tidings.console.trends;

import static dev.tidings.console.TestConsole.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.TestConsole;
import dev.tidings.console.sample.Rows;
import dev.tidings.operations.trend.Period;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
class TrendPagesTest {

    @Test
    void the_overview_names_the_queue_that_got_worse_and_leads_to_its_charts(TestConsole console) {
        Rows.of(console, ORDERS).consumes("mails.queue");
        TrendRows.fill(console);
        var viewer = console.viewer();

        var news = Rows.settled(viewer, "").select("#news");

        assertThat(news.text())
                .contains(
                        "Things got worse in the last hour.",
                        "In mails.queue of orders, parked messages rose to 10, from 0 in the hour before.",
                        "1 running instance started")
                .doesNotContain("bills.queue");
        var page = viewer.page(news.select("tbody a").attr("href"));
        assertThat(page.select(".chart svg").eachAttr("aria-label").get(1))
                .contains("Failed attempts in the last hour: 30.", "The peak was 3 in 1 min", "unknown for");
        assertThat(page.select("#buckets tbody tr")).hasSize(60);
        assertThat(page.select("#instances").text()).contains("orders-1", "2.4.0", "0.1.0", "mails.queue");
        assertThat(Rows.settled(viewer, "flow/queue?service=orders&queue=mails.queue")
                        .select(".chart"))
                .hasSize(4);
        for (var period : Period.values()) {
            var json = viewer.json("api/v1/trends?period=" + period.word());
            assertThat(json.at("/services/0/queues").findValuesAsString("direction"))
                    .containsExactly("worse", "steady");
            assertThat(json.at("/services/0/buckets").size()).isEqualTo(period.buckets());
        }
        assertThat(viewer.get("trends?period=year").status()).isEqualTo(400);
    }

    @Test
    void a_service_that_does_not_report_has_unknown_figures_and_its_instances_are_listed(TestConsole console) {
        Rows.of(console, ORDERS);

        var page = console.viewer().page("trends");

        assertThat(page.select("#answer").text()).startsWith("It is unknown whether things got worse");
        assertThat(page.select(".chart strong").eachText()).containsOnly("unknown");
        assertThat(page.select("#instances").text()).contains("does not report");
        assertThat(console.viewer()
                        .json("api/v1/trends")
                        .at("/services/0/now/failed")
                        .isNull())
                .isTrue();
    }

    @Test
    void an_instance_is_listed_from_its_start_until_it_stops_or_falls_silent(TestConsole console) {
        console.database().execute("""
            insert into orders.service_instance (name, source, queues, report, is_stopped, seen_at)
            values ('killed', 'urn:orders', '{}', 1, false, now() - interval '2 minutes')""");
        var tidings = console.run(ORDERS, builder -> builder);
        var viewer = console.viewer();
        assertThat(viewer.json("api/v1/instances").findValuesAsString("name"))
                .hasSize(1)
                .doesNotContain("killed");
        assertThat(viewer.page("trends").select("#answer").text())
                .contains("No failure was reported", "too little time");

        tidings.close();

        await().until(() -> viewer.json("api/v1/instances").path("instances").isEmpty());
    }
}
