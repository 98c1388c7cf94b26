package dev.tidings.console.failed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.TestConsole;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(TestConsole.Extension.class)
@Tag("release-large")
class NarrowedListsTest {

    @Test
    void two_texts_of_one_exception_are_two_groups_and_a_discard_covers_one(TestConsole console) {
        var rows = new FailedRows(console)
                .dead(10, "mails", "MailException")
                .set("detail = case when id <= 6 then 'invalid address ' else 'mailbox full ' end || message_id");
        var operator = console.operator();

        var page = operator.page("failed");
        assertThat(page.select("#causes .failed-count").eachText()).containsExactly("4", "6");
        assertThat(operator.click(page.expectFirst("#causes th a")).select("main [name=id]"))
                .hasSize(4);
        var question = operator.submit(operator.click(page.expectFirst("#causes a:contains(Discard all)"))
                        .expectFirst("#count-form"))
                .ok()
                .html();
        assertThat(question.select("#covered li").eachText())
                .singleElement()
                .asString()
                .startsWith("4 mailbox full");
        operator.submit(question.expectFirst("#start-form"), "why", "full").ok();

        await().untilAsserted(() -> assertThat(rows.states().subList(6, 10)).containsOnly("DISCARDED"));
        assertThat(rows.states().subList(0, 6)).containsOnly("DEAD");
    }

    @Test
    void very_many_texts_are_one_group_that_says_so_and_leads_to_each(TestConsole console) {
        new FailedRows(console).dead(12, "mails", "MailException").set("detail = 'no user ' || chr(103 + id::int)");
        var operator = console.operator();

        var causes = operator.page("failed").expectFirst("#causes");

        assertThat(causes.text()).contains("Many different texts").doesNotContain("Discard all");
        assertThat(operator.click(causes.expectFirst("a.button")).select("#causes tbody tr"))
                .hasSize(12);
    }

    @ParameterizedTest
    @CsvSource({
        "failed, #letters-orders",
        "failed/retries, main",
        "failed/discarded, main",
        "failed/outbox, main",
        "activity, #trail"
    })
    void a_list_has_a_time_filter_and_shows_its_age(String address, String list, TestConsole console) {
        new FailedRows(console)
                .dead(6, "mails", "MailException")
                .retries(3, "mails")
                .held(1, true)
                .held(2, true)
                .held(3, false)
                .set("state = 'DISCARDED', discarded_at = now(), discard_reason = 'old' where id <= 3")
                .set("last_failure = now() - interval '2 hours' where id % 3 = 0");
        console.database().execute("update orders.outbox set created_at = now() - interval '2 hours' where id = 1");
        console.database().execute("""
            insert into orders.operator_audit (at, who, what, about, why, count)
            select now() - hours * interval '1 hour', 'ada', 'dlq replay', '', '', 1 from unnest('{0,0,2}'::int[]) hours""");
        var viewer = console.viewer();

        var recent = viewer.page(address + "?youngerThan=1h");

        assertThat(recent.select("[data-loaded]")).hasSize(1);
        assertThat(recent.select(list + " tbody tr")).hasSize(2);
        assertThat(viewer.page(address + "?olderThan=1h").select(list + " tbody tr"))
                .hasSize(1);
        assertThat(viewer.get(address + "?olderThan=soon").status()).isEqualTo(400);
    }

    @Test
    void an_action_on_all_keeps_the_time_filter_of_its_list(TestConsole console) {
        new FailedRows(console)
                .dead(3, "mails", "MailException")
                .retries(3, "mails")
                .set("last_failure = now() - interval '2 hours' where id % 3 = 0");
        var operator = console.operator();

        var count = operator.click(operator.page("failed?youngerThan=1h").expectFirst("#causes a.button"));
        var retries = operator.page("failed/retries?youngerThan=1h");

        assertThat(operator.submit(count.expectFirst("#count-form"))
                        .html()
                        .select("#start-form button")
                        .text())
                .startsWith("Replay 2 ");
        assertThat(operator.submit(retries.expectFirst("#now-orders-form")).notice())
                .contains("2 messages");
    }

    @ParameterizedTest
    @CsvSource({
        "dead-letters, #letters-orders",
        "subjects-blocked, #letters-orders",
        "subjects-late, main",
        "rows-given-up, main",
        "rows-held, main"
    })
    void the_link_of_a_finding_lists_only_the_message_that_it_counts(String code, String list, TestConsole console) {
        new FailedRows(console)
                .dead(2, "mails", "MailException")
                .retries(4, "mails")
                .held(1, true)
                .held(2, false)
                .set("detail = 'mailbox full' where id = 2")
                .set("blocks = true, subject = 'user-' || id, came_at = now() - interval '1 hour'")
                .set(
                        "state = 'BEHIND', due_at = null, subject = case id when 5 then 'user-1' else 'user-3' end where id >= 5");
        var viewer = console.viewer();

        var links = await().until(
                        () -> viewer.page("").select("[data-code=" + code + "] a[href^=failed]"),
                        all -> !all.isEmpty());

        assertThat(viewer.click(links.getFirst()).select(list + " tbody tr")).hasSize(1);
    }
}
