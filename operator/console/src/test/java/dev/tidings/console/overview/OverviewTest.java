package dev.tidings.console.overview;

import static dev.tidings.console.TestConsole.ORDERS;
import static dev.tidings.console.sample.Rows.settled;
import static dev.tidings.console.sample.Rows.settledJson;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.TestConsole;
import dev.tidings.console.sample.Rows;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
class OverviewTest {

    @Test
    void the_all_clear_says_what_was_not_checked(TestConsole console) {
        Rows.of(console, ORDERS);

        var page = settled(console.viewer(), "");

        assertThat(page.select("#verdict.tone-ok").text())
                .contains("Nothing is late or broken", "The broker was not checked");
        assertThat(page.select("#unchecked").text()).contains("TIDINGS_BROKER_URI", "stuck handlers of orders");
        var report = settledJson(console.viewer(), "api/v1/doctor");
        assertThat(report.path("outcome").asString()).isEqualTo("clean");
        assertThat(report.at("/broker/state").asString()).isEqualTo("not-looked-at");
    }

    @Test
    void errors_come_first_and_each_finding_links_to_its_remedy(TestConsole console) {
        Rows.of(console, ORDERS)
                .deadLetters("mails.queue", "<b>Boom</b>", 3)
                .stuckSaga("checkout")
                .parkedStream("summary");

        var page = settled(console.viewer(), "");

        assertThat(page.select("#verdict h2").text()).isEqualTo("2 problems need you now");
        assertThat(page.select(".finding a").eachAttr("href"))
                .map(address -> address.replaceFirst("&cause=.*", ""))
                .containsExactly(
                        "sagas?service=orders&name=checkout&status=STUCK",
                        "events/projection?service=orders&name=summary",
                        "failed?service=orders&queue=mails.queue&type=order.placed&reason=attempts-exhausted&exception=%3Cb%3EBoom%3C%2Fb%3E");
        assertThat(page.select("#findings").text())
                .contains("1 saga is stuck. The latest reason is “the refund was refused”.", "<b>Boom</b>")
                .doesNotContain("--schema");
        assertThat(page.select("#service-orders td").eachText())
                .containsExactly("2 problems 1 warning", "unknown", "0", "0", "3 oldest 17 min", "1 1 stuck");
        assertThat(settledJson(console.viewer(), "api/v1/doctor")
                        .path("findings")
                        .findValuesAsString("code"))
                .containsExactlyInAnyOrder("sagas-stuck", "projection-parked", "dead-letters");
    }

    @Test
    @Tag("faults")
    void many_findings_of_one_kind_are_folded(TestConsole console) {
        console.database()
                .execute(
                        "insert into orders.subscription_pause select 'q' || n, 'a move' from generate_series(1, 40) n");
        Rows.of(console, ORDERS).deadLetters("mails.queue", "Boom", 1);

        var page = settled(console.viewer(), "");

        assertThat(page.select("#findings > .finding").eachAttr("data-code"))
                .hasSize(6)
                .endsWith("dead-letters");
        assertThat(page.select(".findings-more").text()).contains("35 more of this kind", "10 are not listed");
    }

    @Test
    @Tag("faults")
    void a_database_that_is_down_is_the_first_problem_while_the_others_work(TestConsole console) {
        var billing = console.addDatabase("billing");
        Rows.of(console, ORDERS).stuckSaga("checkout");
        billing.stop();

        var page = settled(console.viewer(), "");

        assertThat(page.select(".finding").eachAttr("data-code")).containsExactly("outage", "sagas-stuck");
        assertThat(page.expectFirst(".finding").text()).contains("Cannot check database " + billing.name());
        assertThat(settledJson(console.viewer(), "api/v1/doctor")
                        .path("outcome")
                        .asString())
                .isEqualTo("incomplete");
        for (var address :
                new String[] {"flow", "contracts", "flow/queue?service=billing&queue=q", "contracts/type?type=t"})
            assertThat(settled(console.viewer(), address).select(".outage").text())
                    .as(address)
                    .contains(billing.name());

        billing.resume();
        await().until(() -> {
            console.pass(Duration.ofMinutes(1));
            return !settled(console.viewer(), "").select("#service-billing").isEmpty();
        });
    }

    @Test
    void long_reasons_are_shortened_and_each_finding_is_a_sentence(TestConsole console) {
        Rows.of(console, ORDERS).stuckSaga("checkout").parkedStream("summary");
        console.database().execute("""
            insert into orders.subscription_pause values ('mails.queue', repeat('x', 600));
            update orders.event_parked set why = repeat('x', 600);
            update orders.saga set progress = progress || jsonb_build_object('stuck_reason', repeat('x', 600))""");

        assertThat(settled(console.viewer(), "").select(".finding-what").eachText())
                .hasSize(3)
                .allSatisfy(text ->
                        assertThat(text).hasSizeLessThan(250).endsWith("…”.").doesNotContain(":", ";"));
    }

    @Test
    void a_database_without_tables_is_no_all_clear(TestConsole console) {
        console.database().execute("alter schema orders rename to \"Other\"");

        assertThat(settled(console.viewer(), "").select(".finding").eachAttr("data-code"))
                .containsExactly("tables-missing");
    }
}
