package dev.tidings.console.sagas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.TestConsole;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
class ResumeTogetherTest {

    /** Adds sagas that began, and last changed, as many hours ago as their keys say. */
    private static void add(TestConsole console, int count, String status) {
        console.database().execute("""
            insert into orders.saga (id, name, version, key, status, state, progress, correlation_id, changed_at)
            select uuidv7(-i * interval '1 hour'), 'order', 1, i, ?, '{}', '{"stuck_reason": "no bank"}', 'c', now() - i * interval '1 hour'
              from generate_series(1, ?) i""", status, count);
    }

    private static List<String> requests(TestConsole console) {
        return console.database()
                .strings("select key || ' ' || request from orders.saga where request is not null order by key");
    }

    @Test
    void chosen_sagas_are_resumed_with_an_audit_row_each(TestConsole console) {
        add(console, 3, "STUCK");
        var operator = console.operator();
        var list = operator.page("sagas?status=stuck");
        var ids = list.select("[name=id][form=chosen-orders]").eachAttr("value");

        var question = operator.submit(
                        list.expectFirst("form:has([data-select-all=id])"), "id", ids.get(0), "id", ids.get(1))
                .ok()
                .html();

        assertThat(question.select("#causes tbody").text()).contains("no bank", "2");
        assertThat(operator.submit(question.expectFirst("#resume"), "why", " ").status())
                .isEqualTo(400);
        assertThat(operator.submit(question.expectFirst("#resume"), "why", "fixed")
                        .notice())
                .isEqualTo("Asked 2 sagas to resume.");
        assertThat(operator.submit(question.expectFirst("#resume"), "why", "twice")
                        .status())
                .isEqualTo(409);
        assertThat(requests(console)).containsExactly("2 RESUME", "3 RESUME");
        assertThat(console.database()
                        .strings(
                                "select about from orders.operator_audit where what = 'saga resume' and why = 'fixed'"))
                .containsExactlyInAnyOrder("saga " + ids.get(0), "saga " + ids.get(1));
        assertThat(console.reader().page("sagas?status=stuck").select("[type=checkbox], .saga-all"))
                .isEmpty();
    }

    @Test
    void resume_all_keeps_the_filter_and_leaves_out_sagas_that_changed_after_the_question(TestConsole console) {
        add(console, 5, "STUCK");
        var operator = console.operator();
        var question = operator.click(
                operator.page("sagas?status=stuck&youngerThan=210m").expectFirst(".saga-all"));
        console.database().execute("""
            update orders.saga set request = 'SKIP', request_reason = 'by hand' where key = '1';
            update orders.saga set changed_at = now() where key = '2'""");

        assertThat(operator.submit(question.expectFirst("#resume"), "why", "fixed")
                        .notice())
                .contains("Asked 1 saga", "Left out 2 sagas");
        assertThat(requests(console)).containsExactly("1 SKIP", "3 RESUME");
    }

    @Test
    void the_api_needs_a_selection_and_resumes_a_bounded_number(TestConsole console) {
        add(console, 1_002, "STUCK");
        var operator = console.operator();
        var address = "api/v1/sagas/resume";
        var start = "{\"service\": \"orders\", \"why\": \"fixed\"";

        for (var rest : List.of("}", ", \"ids\": []}", ", \"ids\": [\"x\"]}"))
            assertThat(operator.postJson(address, start + rest).status()).isEqualTo(400);
        operator.postJson(address, start + ", \"all\": true, \"dryRun\": true}").ok();
        assertThat(requests(console)).isEmpty();
        assertThat(operator.postJson(address, start + ", \"all\": true}").json())
                .hasToString("{\"selected\":1000,\"requested\":1000,\"hasMore\":true}");
        assertThat(operator.postJson(address, start + ", \"all\": true}").json())
                .hasToString("{\"selected\":2,\"requested\":2,\"hasMore\":false}");
    }

    @Test
    void a_list_reaches_old_sagas_without_walking_over_the_younger_ones(TestConsole console) {
        add(console, 5_500, "COMPLETED");

        assertThat(console.viewer().json("api/v1/sagas?olderThan=5499h").findValuesAsString("key"))
                .containsExactly("5499", "5500");
        assertThat(console.viewer()
                        .page("sagas?status=completed&youngerThan=150m")
                        .select("tbody th a")
                        .eachText())
                .containsExactly("1", "2");
    }
}
