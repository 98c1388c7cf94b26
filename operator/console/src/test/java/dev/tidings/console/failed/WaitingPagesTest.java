package dev.tidings.console.failed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.TestConsole;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.failed.RetryActions;
import dev.tidings.operations.failed.UnhandledJson;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@ExtendWith(TestConsole.Extension.class)
class WaitingPagesTest {

    @Test
    void retries_are_made_due_and_cancelled_alone_or_by_the_filter(TestConsole console) {
        var rows = new FailedRows(console).retries(3, "mails").retries(1, "bills");
        var operator = console.operator();
        var page = operator.page("failed/retries?queue=mails");

        assertThat(operator.submit(page.expectFirst("#now-orders-1")).notice()).isEqualTo("Due now: 1 message.");
        assertThat(operator.submit(page.expectFirst("#now-orders-1")).status()).isEqualTo(409);
        operator.submit(page.expectFirst("#cancel-orders-2-form"), "why", "sent by hand")
                .ok();
        operator.submit(page.expectFirst("#cancel-orders-form"), "why", "closed")
                .ok();

        assertThat(rows.states()).containsExactly("DEAD", "DEAD", "DEAD", "RETRY");
        assertThat(operator.page("failed/orders/2").text()).contains("sent by hand (after handler-failed: no room 2)");
        assertThat(rows.audit()).hasSize(3).endsWith("operator | retries cancel | queue mails | closed | 2");
        assertThat(operator.postJson("api/v1/retries/orders/now", "{\"numbers\": []}")
                        .status())
                .isEqualTo(400);
        assertThat(operator.postJson("api/v1/retries/orders/cancel", "{\"all\": true}")
                        .status())
                .isEqualTo(400);
    }

    @Test
    void a_condition_that_the_api_would_ignore_is_refused(TestConsole console) {
        var rows = new FailedRows(console).retries(1, "mails").retries(1, "bills");
        var operator = console.operator();
        var start = "{\"all\": true, \"why\": \"test\", ";

        for (var condition : List.of(
                "\"queueName\": \"mails\"", "\"queue\": \"\"", "\"numbers\": []", "\"queue\": [\"mails\", \"bills\"]"))
            assertThat(operator.postJson("api/v1/retries/orders/cancel", start + condition + "}")
                            .status())
                    .as(condition)
                    .isEqualTo(400);
        operator.postJson("api/v1/retries/orders/cancel", start + "\"queue\": \"mails\", \"type\": null}")
                .ok();

        assertThat(rows.states()).containsExactly("DEAD", "RETRY");
    }

    @Test
    void the_api_counts_retries_as_the_command_line_does(TestConsole console) {
        new FailedRows(console)
                .retries(6, "mails")
                .set("due_at = now() - interval '1 hour' where id < 4")
                .set("attempts = 6 where id = 2")
                .set("blocks = true, subject = 'ada' where id in (3, 4)")
                .set("blocks = true, state = 'BEHIND', due_at = null where id in (4, 5)");
        var retries = console.service("orders").store().retries();

        var answer = ((ObjectNode) console.viewer().json("api/v1/retries")).remove(List.of("outages", "complete"));
        answer.path("retries").forEach(row -> ((ObjectNode) row).remove("service"));

        var printed = UnhandledJson.waiting(
                retries.status(UnhandledFilter.ALL), retries.list(UnhandledFilter.ALL, 0, 50), null);
        assertThat(answer.path("stuck").asInt()).isEqualTo(4);
        assertThat(answer).isEqualTo(JsonMapper.shared().readTree(printed.toString()));
    }

    @Test
    @Tag("faults")
    void very_many_retries_are_listed_in_part_and_changed_in_steps(TestConsole console) throws SQLException {
        var rows = new FailedRows(console).retries(10_001, "mails").retries(1, "quiet");
        var operator = console.operator();

        assertThat(operator.page("failed/retries").select(".notice").text()).contains("cover only some");
        assertThat(operator.page("failed/retries?queue=quiet").select("tbody tr"))
                .hasSize(1);
        assertThat(operator.postJson("api/v1/retries/orders/now", "{\"all\": true}")
                        .status())
                .isEqualTo(409);

        assertThat(new RetryActions(console.service("orders"), "ada").cancel(UnhandledFilter.ALL, "closed"))
                .isEqualTo(10_002);
        assertThat(rows.audit())
                .containsExactly(
                        "ada | retries cancel | all | closed | 10000", "ada | retries cancel | all | closed | 2");
    }

    @Test
    void scheduled_messages_with_the_same_time_come_in_pages(TestConsole console) {
        new FailedRows(console).scheduled(52);
        var viewer = console.viewer();

        var second = viewer.click(viewer.page("failed/scheduled").expectFirst("a[rel=next]"));

        assertThat(second.select("tbody th .sub").eachText()).containsExactly("order-51", "order-52");
    }

    @Test
    void only_given_up_rows_of_the_outbox_are_sent_again_or_deleted(TestConsole console) {
        var rows = new FailedRows(console).held(1, false).held(2, true).held(3, true);
        var operator = console.operator();
        var page = operator.page("failed/outbox");
        assertThat(page.select("tbody .badge").eachText()).containsExactly("given up", "given up", "held");
        assertThat(operator.json("api/v1/outbox?service=orders&after=1-3").findValuesAsString("key"))
                .containsExactly("1-1");

        operator.submit(page.expectFirst("#send-orders-1-2")).ok();
        operator.submit(page.expectFirst("#delete-orders-1-3-form"), "why", "nobody waits")
                .ok();
        var held = operator.postJson("api/v1/outbox/orders/delete", "{\"keys\": [\"1-1\", \"1-2\"], \"why\": \"no\"}");

        assertThat(held.json().path("deleted").asInt()).isZero();
        assertThat(
                        console.database()
                                .strings(
                                        "select message_id from orders.outbox where given_up_at is null and held_until < 'infinity' order by id"))
                .containsExactly("m1", "m2");
        assertThat(rows.audit())
                .containsExactly(
                        "operator | outbox send | payment.charge m2 |  | 1",
                        "operator | outbox delete | payment.charge m3 | nobody waits | 1");
    }
}
