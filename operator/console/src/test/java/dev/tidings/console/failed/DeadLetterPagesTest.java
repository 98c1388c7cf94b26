package dev.tidings.console.failed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.TestConsole;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.failed.UnhandledJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@ExtendWith(TestConsole.Extension.class)
class DeadLetterPagesTest {

    @Test
    void causes_of_all_services_lead_to_their_letters_and_to_a_bulk_job(TestConsole console) {
        console.addService("billing");
        new FailedRows(console).dead(60, "mails", "java.io.IOException");
        new FailedRows(console.database(), "billing").dead(2, "bills", "java.sql.SQLException");
        var operator = console.operator();

        var causes = operator.page("failed").select("#causes tbody tr");

        assertThat(causes.select("th a").eachText()).containsExactly("SQLException", "IOException");
        assertThat(causes.get(1).text()).contains("no room 60", "orders · mails", " 60 ");
        assertThat(causes.get(1).expectFirst("a:contains(Replay all)").attr("href"))
                .startsWith("activity/new?service=orders&queue=mails&type=user.created&reason=handler-failed"
                        + "&exception=java.io.IOException&cause=")
                .endsWith("&verb=replay");
        var first = operator.click(causes.get(1).expectFirst("th a"));
        var chosen = operator.submit(first.expectFirst("#chosen-orders"), "verb", "discard", "id", 58, "id", 60);
        assertThat(chosen.ok().html().select("main").text()).contains("numbers 58, 60");
        var all = operator.click(causes.get(1).expectFirst("a:contains(Replay all)"));
        assertThat(operator.submit(all.expectFirst("#count-form"))
                        .ok()
                        .html()
                        .select("main")
                        .text())
                .contains("60 dead letters");
        var second = operator.click(first.expectFirst("a[rel=next]"));
        assertThat(first.select("main [name=id]")).hasSize(50);
        assertThat(second.select("main [name=id]").eachAttr("value"))
                .hasSize(10)
                .startsWith("10")
                .endsWith("1");
        assertThat(second.select("a[rel=next]")).isEmpty();
        assertThat(console.viewer().page("failed").select("main [name=id], a:contains(Replay)"))
                .isEmpty();
    }

    @Test
    void an_action_on_a_cause_without_a_type_or_an_exception_covers_no_other_cause(TestConsole console) {
        new FailedRows(console)
                .dead(4, "mails", "java.io.IOException")
                .set("type = '' where id = 1")
                .set("exception = null where id = 2");
        var operator = console.operator();

        assertThat(operator.page("failed").select("#causes a:contains(Discard all)"))
                .map(link -> operator.submit(operator.click(link).expectFirst("#count-form")))
                .map(question -> question.html().select("#covered strong").text())
                .containsExactly("2", "1", "1");
    }

    @Test
    @Tag("faults")
    void a_flood_hides_no_new_old_or_quiet_cause_and_the_page_says_what_it_read(TestConsole console) {
        new FailedRows(console)
                .dead(2, "mails", "Old")
                .dead(1_500, "mails", "Flood")
                .dead(3, "quiet", "Quiet")
                .dead(10_000, "mails", "Flood")
                .dead(1, "mails", "New");
        var viewer = console.viewer();

        var page = viewer.page("failed");

        assertThat(page.select(".notice").text()).contains("causes may be missing");
        assertThat(page.select("#causes th a").eachText()).containsExactly("New", "Flood", "Quiet", "Old");
        assertThat(page.select("#causes .failed-count").eachText()).containsExactly("1+", "10,000+", "3", "2+");
        assertThat(page.select("#causes th a").stream()
                        .map(link -> viewer.click(link)
                                .select("#letters-orders tbody tr")
                                .size()))
                .containsExactly(1, 50, 3, 2);
        var search = viewer.page("failed?exception=Old");
        assertThat(search.select(".pager").text()).contains("The search stopped after 10,000");
        assertThat(viewer.click(search.expectFirst("a[rel=next]")).select("#letters-orders tbody tr"))
                .hasSize(2);
        assertThat(viewer.json("api/v1/dead-letters/groups").path("complete").asBoolean())
                .isFalse();
    }

    @Test
    void empty_pages_say_why_and_a_database_that_is_down_is_no_good_news(TestConsole console) {
        var billing = console.addDatabase("billing");
        var viewer = console.viewer();
        var pages = List.of("failed", "failed/retries", "failed/scheduled", "failed/outbox", "failed/discarded");
        for (var page : pages)
            assertThat(viewer.page(page).select(".empty").text()).contains("appears here");

        billing.stop();

        for (var page : pages)
            assertThat(viewer.page(page).select(".empty").text()).contains("are unknown");
        assertThat(viewer.get("failed/billing/1").status()).isEqualTo(503);
    }

    @Test
    void only_a_reader_sees_stack_headers_and_body(TestConsole console) {
        new FailedRows(console).dead("{\"n\":1.50,\"s\":\"<b>\\u00e4\"}");

        var page = console.reader().page("failed/orders/1");

        assertThat(page.expectFirst("#body code").wholeText())
                .isEqualTo("{\n  \"n\" : 1.50,\n  \"s\" : \"<b>\\u00e4\"\n}");
        assertThat(page.text()).contains("at mails.Handler", "tenant north");
        assertThat(page.select("main form, #edit")).isEmpty();
        for (var address : List.of("failed/orders/1", "api/v1/dead-letters/orders/1"))
            assertThat(console.viewer().get(address).ok().text())
                    .contains("no room")
                    .doesNotContain("mails.Handler", "north", "1.50");
        assertThat(console.viewer().get("failed/orders/1/body").status()).isEqualTo(403);
    }

    @Test
    void a_preview_ends_at_64_kib_and_the_download_has_all_bytes(TestConsole console) {
        var binary = new byte[(2 << 20) + 7];
        new Random(1).nextBytes(binary);
        new FailedRows(console).dead("x".repeat(100_000)).dead(binary);
        var operator = console.operator();

        var text = operator.page("failed/orders/1");
        var dump = operator.page("failed/orders/2");

        assertThat(text.expectFirst("#body code").text()).hasSize(65_536);
        assertThat(text.select("#body").text()).contains("ends at 64 KiB", "You cannot edit it here");
        assertThat(dump.select("#body").text()).contains("not text", "0000  73 d5");
        assertThat(operator.get("failed/orders/2/body").bytes()).isEqualTo(binary);
        assertThat(operator.get("failed/orders/1/edit").status()).isEqualTo(400);
        assertThat(operator.json("api/v1/dead-letters/orders/1").propertyNames())
                .contains("bodyBytes")
                .doesNotContain("body");
    }

    @Test
    void a_discard_needs_a_reason_and_releases_the_messages_behind_the_letter(TestConsole console) {
        var rows = new FailedRows(console)
                .dead(3, "mails", "Any")
                .set("subject = 'ada', blocks = true")
                .set("state = 'BEHIND' where id > 1");
        var operator = console.operator();
        var page = operator.page("failed/orders/1");
        var form = page.expectFirst("#discard-form");
        assertThat(page.select("#behind h2").text()).isEqualTo("2 messages wait behind it");

        assertThat(operator.submit(form, "why", " ").status()).isEqualTo(400);
        assertThat(operator.submit(form, "why", "sent by hand").notice()).contains("Discarded dead letter 1");

        assertThat(rows.states()).containsExactly("DISCARDED", "RETRY", "BEHIND");
        assertThat(rows.audit())
                .singleElement()
                .asString()
                .startsWith("operator | dlq discard | number 1, queue mails, message ")
                .endsWith(" | sent by hand | 1");
        assertThat(operator.page("failed/discarded").select("tbody").text()).contains("sent by hand");
        assertThat(operator.submit(page.expectFirst("#replay-form")).status()).isEqualTo(409);
    }

    @Test
    void the_api_returns_the_data_of_the_command_line(TestConsole console) {
        new FailedRows(console).dead(3, "mails", "java.io.IOException").set("""
            properties = '{"timestamp": {"$time": "2026-01-31T12:00:00Z"}, "headers": {"n": [1, 2.5], "b": {"$bytes": "AAE="},
                           "t": {"$text": "YQBi"}, "m": {"$map": {"$text": "plain"}}}}'""");
        var store = console.service("orders").store().deadLetters();
        var reader = console.reader();

        var shown = ((ObjectNode) reader.json("api/v1/dead-letters/orders/2"))
                .remove(List.of("service", "version", "bodyBytes"));
        var numbers = new ArrayList<Long>();
        for (var after = "0"; !after.isEmpty(); ) {
            var page = reader.json("api/v1/dead-letters?service=orders&exception=IOException&limit=2&after=" + after);
            page.path("deadLetters")
                    .forEach(letter -> numbers.add(letter.path("number").asLong()));
            after = page.path("next").asString("");
        }

        assertThat(shown)
                .isEqualTo(JsonMapper.shared()
                        .readTree(UnhandledJson.of(store.find(2).orElseThrow()).toString()));
        assertThat(numbers).containsExactly(1L, 2L, 3L).hasSize((int)
                store.count(UnhandledFilter.ALL.exception("IOException")));
        for (var wrong : List.of(
                "dead-letters?after=1",
                "dead-letters?limit=0",
                "dead-letters/orders/x",
                "outbox?service=orders&after=x",
                "scheduled?service=orders&after=x"))
            assertThat(reader.get("api/v1/" + wrong).status()).as(wrong).isEqualTo(400);
    }
}
