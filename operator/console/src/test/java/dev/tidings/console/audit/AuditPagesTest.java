package dev.tidings.console.audit;

import static dev.tidings.console.audit.RestoredShop.EMAILS;
import static dev.tidings.console.audit.RestoredShop.RECEIPTS;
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
        var sent = RestoredShop.open(console);
        var operator = console.operator();
        await().until(() -> operator.page("audit").text().contains("3 messages are missing."));
        await().until(() ->
                !operator.page("./").select("[data-code=messages-missing]").isEmpty());

        var plan = operator.page(
                operator.page("audit").expectFirst("tbody .primary").attr("href"));
        assertThat(plan.select("#plan").text()).contains(RECEIPTS + " handles 3 messages again.");
        assertThat(sent).isEmpty();
        operator.submit(plan.expectFirst("#start-form"), "why", "restored").ok();

        await().untilAsserted(() -> assertThat(sent).containsExactlyInAnyOrder("4738", "4739", "4740"));
        await().until(() -> operator.json("api/v1/archive/audit").path("proven").asBoolean());
        assertThat(console.database().strings("select concat_ws(', ', who, what, why) from emails.operator_audit"))
                .containsExactly("operator, repair, restored");
        assertThat(console.database().count("select sum(missing) from emails.queue_cursor"))
                .isZero();
    }

    @Test
    void a_viewer_sees_how_many_messages_are_missing_but_no_body_and_can_neither_repair_nor_seek(TestConsole console) {
        RestoredShop.open(console);
        var viewer = console.viewer();

        var page = await().until(() -> viewer.page("audit"), each -> each.text().contains("3 messages are missing."));

        assertThat(page.select("main form")).isEmpty();
        assertThat(page.html()).doesNotContain(RestoredShop.IN_BODY);
        assertThat(viewer.get("api/v1/archive/audit").text()).contains(RECEIPTS).doesNotContain(RestoredShop.IN_BODY);
        assertThat(viewer.postJson("api/v1/archive/repair", REPAIR).status()).isEqualTo(403);
        assertThat(console.reader().postJson("api/v1/archive/repair", REPAIR).status())
                .isEqualTo(403);
        assertThat(viewer.postJson("api/v1/archive/seek", REPAIR).status()).isEqualTo(403);
        assertThat(viewer.page("audit/seek?to=1d&service=" + EMAILS + "&queue=" + RECEIPTS)
                        .select("#start-form"))
                .isEmpty();
    }

    @Test
    void the_story_of_a_lost_message_says_missing_and_only_a_reader_finds_it_by_its_body(TestConsole console) {
        RestoredShop.open(console);
        var viewer = console.viewer();

        var story = viewer.page("message?id=4740");
        assertThat(story.select("#missing").text()).contains("1 message of this story is missing");
        assertThat(story.select("#deliveries tr").eachText())
                .anyMatch(row -> row.contains("missing") && row.contains(RECEIPTS));
        assertThat(viewer.page("message?id=4701").select("#missing")).isEmpty();
        assertThat(viewer.get("api/v1/message?id=4740").text())
                .contains("\"missing\"")
                .doesNotContain(RestoredShop.IN_BODY);

        var search = "message/find?list=true&text=" + RestoredShop.IN_BODY;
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
        RestoredShop.open(console);
        var operator = console.operator();
        var page =
                await().until(() -> operator.page("audit"), each -> each.text().contains("3 messages are missing."));
        assertThat(page.select("tbody th").getFirst().text()).startsWith(RECEIPTS);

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
}
