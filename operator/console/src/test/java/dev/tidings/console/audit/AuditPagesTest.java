package dev.tidings.console.audit;

import static dev.tidings.console.audit.PurgedShop.EMAILS;
import static dev.tidings.console.audit.PurgedShop.RECEIPTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.console.TestConsole;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
class AuditPagesTest {

    private static final String REPAIR =
            "{\"service\": \"" + EMAILS + "\", \"queue\": \"" + RECEIPTS + "\", \"confirmed\": true}";

    @Test
    void an_operator_sees_the_plan_first_and_the_repair_ends_the_trouble(TestConsole console) {
        var sent = PurgedShop.open(console);
        var operator = console.operator();
        await().until(() -> operator.page("audit").text().contains("3 messages are missing."));
        await().until(() ->
                !operator.page("./").select("[data-code=messages-missing]").isEmpty());

        operator.post("audit/repair/plan", "service", EMAILS, "queue", RECEIPTS).ok();
        var start = await().until(() -> operator.page("audit/repair").select("#start-form"), form -> !form.isEmpty());
        assertThat(operator.page("audit/repair").select("#plan").text()).contains(RECEIPTS + " gets 3 messages.");
        assertThat(sent).isEmpty();
        operator.submit(start.getFirst(), "why", "purged by mistake").ok();

        await().untilAsserted(() -> assertThat(sent).containsExactlyInAnyOrder("4738", "4739", "4740"));
        await().until(() -> operator.json("api/v1/archive/audit").path("proven").asBoolean());
        assertThat(console.database().strings("select concat_ws(', ', who, why, count) from emails.operator_audit"))
                .containsExactly("operator, purged by mistake, 3");
        assertThat(console.database()
                        .strings(
                                "select missing ->> 'urn:shop:orders' from emails.archive_queue where missing <> '{}'"))
                .containsExactly("0");
    }

    @Test
    void a_viewer_sees_which_messages_are_missing_but_no_body_and_cannot_repair(TestConsole console) {
        PurgedShop.open(console);
        var viewer = console.viewer();

        var page = await().until(() -> viewer.page("audit"), each -> each.text().contains("4740"));

        assertThat(page.select("main form")).isEmpty();
        assertThat(page.html()).doesNotContain(PurgedShop.IN_BODY);
        assertThat(viewer.get("api/v1/archive/audit").text()).contains("4740").doesNotContain(PurgedShop.IN_BODY);
        assertThat(viewer.postJson("api/v1/archive/repair", REPAIR).status()).isEqualTo(403);
        assertThat(console.reader().postJson("api/v1/archive/repair", REPAIR).status())
                .isEqualTo(403);
        assertThat(viewer.json("api/v1/archive/repair").path("state").asString())
                .isEqualTo("none");
    }

    @Test
    void the_story_of_a_lost_message_says_missing_and_only_a_reader_finds_it_by_its_body(TestConsole console) {
        PurgedShop.open(console);
        var viewer = console.viewer();

        var story = viewer.page("message?id=4740");
        assertThat(story.select("#missing").text()).contains("1 message of this story is missing");
        assertThat(story.select("#deliveries tr").eachText())
                .anyMatch(row -> row.contains("missing") && row.contains(RECEIPTS));
        assertThat(viewer.page("message?id=4701").select("#missing")).isEmpty();
        assertThat(viewer.get("api/v1/message?id=4740").text())
                .contains("\"missing\"")
                .doesNotContain(PurgedShop.IN_BODY);

        var search = "message/find?list=true&text=" + PurgedShop.IN_BODY;
        assertThat(viewer.page(search).select("#hits")).isEmpty();
        assertThat(viewer.page(search).text()).doesNotContain("keeps no body");
        var found = console.reader().page(search);
        assertThat(found.select("#hits").text()).contains("in the archive", "4740");
        assertThat(console.reader()
                        .page(found.select("a[rel=next]").attr("href"))
                        .select("#hits")
                        .text())
                .contains("4701")
                .doesNotContain("4740");
    }

    @Test
    @Tag("release-large")
    void damaged_queues_come_first_and_an_operator_settles_what_a_publisher_has_lost(TestConsole console) {
        PurgedShop.open(console);
        console.database().execute("""
            delete from emails.inbox where consumer = 'email.review.queue' and id = (select message_id from orders.archive where subject = '4702');
            insert into emails.inbox select 'email.receipt.queue', source, message_id, time from orders.archive where subject > '4737'""");
        var operator = console.operator();
        var page =
                await().until(() -> operator.page("audit"), each -> each.text().contains("1 message is missing."));
        assertThat(page.select("tbody th").getFirst().text()).startsWith("email.review.queue");

        console.database().execute("delete from orders.archive where subject = '4701'");
        await().until(() ->
                operator.postJson("api/v1/archive/audit", "{}").text().contains("that the publisher has lost"));
        assertThat(console.viewer()
                        .postJson("api/v1/archive/settle", "{\"why\": \"entered\"}")
                        .status())
                .isEqualTo(403);
        operator.post("audit/settle", "why", "entered again").ok();

        await().until(() -> operator.page("audit").text().contains("settled by a person"));
    }

    @Test
    void without_an_archive_the_page_names_the_setting_and_proves_nothing(TestConsole console) {
        var viewer = console.viewer();

        await().until(() -> viewer.page("audit").text().contains("Set tidings.store.archive"));

        assertThat(viewer.json("api/v1/archive/audit").path("proven").asBoolean())
                .isFalse();
    }
}
