package dev.tidings.console.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.TestConsole;
import dev.tidings.console.Visitor;
import dev.tidings.operations.Action;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
@Tag("release-large")
class ActivityPagesTest {

    private static final String MARKUP = "<b id=x>bold</b>";

    @Test
    void a_discard_shows_its_count_asks_and_runs_once_over_the_counted_letters(TestConsole console) {
        dead(console, 30);
        var operator = console.operator();
        var choice = operator.page("activity/new?service=orders&verb=discard&queue=mails.queue&type=");
        assertThat(console.database().count("select count(*) from orders.operator_job"))
                .isZero();

        operator.submit(choice.expectFirst("#count-form"));
        var question = operator.submit(choice.expectFirst("#count-form")).html();
        dead(console, 2);

        assertThat(question.expectFirst("h1").text()).isEqualTo("Discard 30 dead letters?");
        var form = question.expectFirst("#start-form");
        assertThat(operator.submit(form, "why", " ").status()).isEqualTo(400);
        operator.submit(form, "why", MARKUP).ok();
        operator.submit(form, "why", MARKUP).ok();

        var done = awaitState(operator, form.attr("action").replace("/start", ""), "done");
        assertThat(done.select("#facts").text()).contains(MARKUP);
        assertThat(console.database().count("select count(*) from orders.unhandled where state = 'DEAD'"))
                .isEqualTo(2);
        var activity = console.viewer().page("activity");
        assertThat(activity.select("#jobs tbody tr")).hasSize(1);
        assertThat(activity.select("#trail tbody tr").eachText())
                .singleElement()
                .asString()
                .contains("dlq discard", "queue mails.queue", " 30 ", MARKUP);
    }

    @Test
    void a_replay_that_fails_again_stops_continues_in_the_next_console_and_is_cancelled(TestConsole console) {
        dead(console, 50);
        var id = UUID.randomUUID();
        var address = "activity/orders/" + id;
        var counted = console.operator()
                .postJson(
                        "api/v1/jobs",
                        "{\"service\": \"orders\", \"verb\": \"replay\", \"all\": true, \"job\": \"" + id + "\"}")
                .json();
        assertThat(counted.path("state").asString() + " " + counted.path("total"))
                .isEqualTo("counted 50");
        console.operator()
                .postJson("api/v1/jobs/orders/" + id + "/start", "{\"stopAbove\": 2.5}")
                .ok();
        await().until(() -> retries(console) == 10);
        await().untilAsserted(
                        () -> { // the job may still note its progress
                            console.database()
                                    .execute("update orders.operator_job set moved_at = now() - interval '1 min'");
                            assertThat(console.viewer()
                                            .page(address)
                                            .select("#hold")
                                            .text())
                                    .contains("Nobody consumes queue mails.queue");
                        });

        console.stop();
        console.database().execute("update orders.unhandled set state = 'DEAD', due_at = null, ended = 1");
        var operator = console.operator();
        var stopped = awaitState(operator, address, "stopped");
        assertThat(stopped.select("#hold").text()).contains("More than 2.5% of the replayed messages failed again");
        assertThat(console.viewer().page(address).select("main form")).isEmpty();

        var running = operator.submit(stopped.expectFirst("#continue-form")).html();
        await().until(() -> retries(console) == 10);
        var cancelled = operator.submit(running.expectFirst("#cancel-form"), "why", "enough")
                .html();

        assertThat(cancelled.select("#progress").text()).contains("40%", "left 30 dead letters untouched");
        assertThat(operator.json("api/v1/audit?job=" + id).findValuesAsString("what"))
                .containsExactly("job cancel", "job continue", "dlq replay");
        assertThat(operator.json("api/v1/jobs")
                        .path("jobs")
                        .path(0)
                        .path("failedAgain")
                        .asInt())
                .isEqualTo(10);
        assertThat(operator.postJson("api/v1/jobs/orders/" + id + "/continue", "{}")
                        .status())
                .isEqualTo(409);
    }

    @Test
    void an_empty_choice_never_means_all_and_bad_values_are_refused(TestConsole console) {
        dead(console, 3);
        var operator = console.operator();
        var start = "activity/new?service=orders&verb=replay";

        for (var rest : new String[] {"", "&queue=", "&id=x", "&olderThan=soon", "&all=false"})
            assertThat(operator.get(start + rest).status()).as(rest).isEqualTo(400);
        var noIds = "{\"service\": \"orders\", \"verb\": \"replay\", \"queue\": \"mails.queue\", \"ids\": []}";
        assertThat(operator.postJson("api/v1/jobs", noIds).status()).isEqualTo(400);
        assertThat(operator.get("activity?after=x").status()).isEqualTo(400);
        assertThat(operator.get("activity/orders/" + UUID.randomUUID()).status())
                .isEqualTo(404);

        assertThat(counted(operator, start + "&id=9").expectFirst("h1").text()).isEqualTo("Nothing to replay");
        var question = counted(operator, start + "&id=1&id=3&id=9");
        assertThat(question.expectFirst("h1").text()).isEqualTo("Replay 2 dead letters?");
        for (var bad :
                new String[][] {{"rate", "0"}, {"rate", "9999999999"}, {"stopAbove", "NaN"}, {"stopAbove", "101"}})
            assertThat(operator.submit(question.expectFirst("#start-form"), bad[0], bad[1])
                            .status())
                    .isEqualTo(400);
        assertThat(retries(console)).isZero();
    }

    @Test
    void the_trail_has_pages_and_filters_over_all_services_and_names_a_database_that_is_down(TestConsole console)
            throws SQLException {
        var payments = console.addService("payments");
        var billing = console.addDatabase("billing");
        var viewer = console.viewer();
        assertThat(viewer.page("activity").text()).contains("Nobody has changed anything");
        payments.act(new Action(MARKUP, "saga skip", "saga " + MARKUP, ""), bound -> 1);
        console.database()
                .execute("insert into orders.operator_audit (who, what, about, why, count)"
                        + " select 'ada', 'retries now', '', '', i from generate_series(1, 50) i");

        var second = viewer.click(viewer.page("activity").expectFirst("a[rel=next]"));

        assertThat(second.select("#trail tbody tr").eachText())
                .singleElement()
                .asString()
                .contains(MARKUP, "payments");
        assertThat(viewer.click(second.expectFirst(".activity-who")).select("#trail tbody tr"))
                .hasSize(1);
        assertThat(viewer.page("activity?service=orders&about=saga").text()).contains("No action matches");
        billing.stop();
        var beside = viewer.page("activity");
        assertThat(beside.select(".outage")).hasSize(1);
        assertThat(beside.select("#trail tbody tr")).hasSize(50);
    }

    private static Document counted(Visitor operator, String choice) {
        return operator.submit(operator.page(choice).expectFirst("#count-form")).html();
    }

    private static Document awaitState(Visitor visitor, String address, String state) {
        return await().until(
                        () -> visitor.page(address),
                        page -> page.select(".page-name .badge").text().equals(state));
    }

    private static long retries(TestConsole console) {
        return console.database().count("select count(*) from orders.unhandled where state = 'RETRY'");
    }

    static void dead(TestConsole console, int many) {
        console.database().execute("""
            insert into orders.unhandled (queue, state, source, message_id, type, blocks, attempts, ended, first_failure,
                   last_failure, reason, detail, exchange, routing_key, properties, body)
            select 'mails.queue', 'DEAD', '/users', gen_random_uuid(), 'user.created', false, 5, 5, now(),
                   now() - interval '1 hour', 'handler-failed', 'no room', 'events', 'user.created', '{}', '{}'
              from generate_series(1, ?)""", many);
    }

    @Test
    void a_misspelt_filter_of_a_script_is_refused_and_does_not_widen_its_choice(TestConsole console) {
        dead(console, 3);
        var job = "{\"service\": \"orders\", \"verb\": \"discard\", \"queue\": \"mails.queue\"%s}";

        for (var reply : List.of(
                console.operator().postJson("api/v1/jobs", job.formatted(", \"subjet\": \"user-1\"")),
                console.operator().postJson("api/v1/jobs?subjet=user-1", job.formatted("")))) {
            assertThat(reply.status()).isEqualTo(400);
            assertThat(reply.text()).contains("subjet", "subject");
        }
        assertThat(console.database().count("select count(*) from orders.operator_job"))
                .isZero();
    }
}
