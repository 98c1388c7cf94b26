package dev.tidings.console.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.TestConsole;
import dev.tidings.console.Visitor;
import dev.tidings.console.web.Links;
import dev.tidings.operations.AgeRange;
import dev.tidings.operations.find.Coverage;
import dev.tidings.operations.find.Found;
import dev.tidings.operations.find.Search;
import dev.tidings.operations.find.SearchText;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jsoup.nodes.Document;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
@Tag("release-large")
class FindTest {

    private static final String ADA = "{\"email\": \"Ada@example.org\"}";

    private static FindRows rows(TestConsole console) {
        return new FindRows(console.database());
    }

    private static Document type(Visitor visitor, String text) {
        return visitor.submit(visitor.page("message").expectFirst("form[role=search]"), "text", text)
                .ok()
                .html();
    }

    private static List<String> found(Visitor visitor, String text, String field) {
        var answer = visitor.json(Links.to("api/v1/find", "text", text));
        assertThat(answer.path("outages")).isEmpty();
        return answer.path("hits").findValuesAsString(field);
    }

    /** Searches without time, so that each table gets one slice. */
    private static Found slice(
            TestConsole console, String text, boolean readsBodies, AgeRange ages, @Nullable String after) {
        var query = new Search.Query(new SearchText(text), readsBodies, ages, after, Duration.ZERO);
        return new Search(List.of(console.service("orders")), query, (service, failure) -> {
                    throw new AssertionError(failure);
                })
                .run(false);
    }

    @Test
    void an_address_leads_to_its_failed_mail_and_a_sent_one_gets_an_explanation(TestConsole console) {
        rows(console).letters(1, ADA).letters(3, "{}");
        var reader = console.reader();

        var failed = type(reader, "\u00a0ada@example.org\n");

        assertThat(failed.select("#hits tbody tr").eachText())
                .singleElement()
                .asString()
                .contains("dead letter", "the mailbox is full", "Ada@example.org");
        assertThat(reader.click(failed.expectFirst("#hits tbody a")).text()).contains("Dead letter 1");
        assertThat(type(reader, "grace@example.org").text())
                .contains(
                        "Nothing found for",
                        Coverage.NOT_FAILED,
                        Coverage.HANDLED,
                        "Encrypted personal data",
                        "orders: there is no history");
    }

    @Test
    void a_whole_id_leads_straight_to_its_story(TestConsole console) {
        rows(console).story();
        var upper = FindRows.MESSAGE.toUpperCase(Locale.ROOT);

        for (var text :
                List.of(FindRows.MESSAGE, upper, FindRows.SAGA, "request-1", "Order-4711", "KEY-88", "cart/basket-5"))
            assertThat(type(console.viewer(), text).select(".story h3").text())
                    .as(text)
                    .isEqualTo("order.placed");
        assertThat(console.viewer().json("api/v1/message?id=" + upper).path("messages"))
                .hasSize(1);
    }

    @Test
    void a_story_hides_no_other_message_that_has_the_text(TestConsole console) {
        rows(console).story().letters(1, "about Order-4711");
        console.database()
                .execute(
                        "update orders.unhandled set state = 'DISCARDED', discarded_at = now(), discard_reason = 'spam'");

        assertThat(type(console.reader(), "Order-4711").select("#hits").text())
                .contains("See the story", "about Order-4711");
        assertThat(type(console.reader(), "m-1").select("#hits").text()).contains("discarded");
    }

    @Test
    void first_characters_and_names_are_found_in_the_collation_of_a_language(TestConsole console) {
        rows(console).story().letters(1_100, "{}");
        console.database().execute("""
            create collation spoken (provider = icu, locale = 'en-u-ka-shifted');
            alter table orders.message_history alter message_id type text collate spoken, alter subject type text collate spoken;
            insert into orders.message_history (day, at, message_id, subject, event, place, attempt)
            values (0, now(), 'between', 'order470', 'HANDLED', 'q', 1);
            update orders.unhandled set message_id = 'oldest-one' where id = 1""");
        var viewer = console.viewer();

        Map.of(
                        "0194F1C2-",
                        "history",
                        "Order-47",
                        "history",
                        "0195abcd-7",
                        "sagas",
                        "key-",
                        "sagas",
                        "bask",
                        "streams",
                        "STOCK",
                        "queues",
                        "emptied",
                        "types")
                .forEach((text, place) -> {
                    assertThat(found(viewer, text, "place")).as(text).containsExactly(place);
                    viewer.click(type(viewer, text).expectFirst("#hits tbody a"));
                });
        assertThat(slice(console, "OLDEST", false, AgeRange.ANY, null).hits())
                .as("by the index")
                .hasSize(1);
    }

    @Test
    void a_text_is_found_however_the_body_writes_it(TestConsole console) {
        rows(console)
                .letters(1, "ZOË/a")
                .letters(1, "\\u005ao\\u00EB\\/a")
                .letters(1, "zoë/a".getBytes(ISO_8859_1))
                .letters(1, "zoë/a".getBytes(UTF_16))
                .letters(1, "edited")
                .letters(1, "x".repeat(1 << 20) + "zoë/a")
                .letters(1, "zoe/a");
        console.database()
                .execute("update orders.unhandled set edited_body = '\\xff00'::bytea || ? where id = 5", (Object)
                        "zoë/a".getBytes(UTF_8));

        assertThat(found(console.reader(), "Zoë/a", "number")).containsExactlyInAnyOrder("1", "2", "3", "4", "5", "6");
        assertThat(found(console.reader(), "303", "number"))
                .as("the octal form of a byte")
                .isEmpty();
    }

    @Test
    void the_text_stays_text_in_sql_patterns_and_pages(TestConsole console) {
        var texts = List.of(
                "%",
                "_", "\\", "' or 1=1 --", "\"", ".*", "[", "?", "$1", "{schema}", "<x-mark>", "😀", "z".repeat(1_000));
        var rows = rows(console).story().others(1, "plain");
        console.database().execute("update orders.saga set state = '1'");
        for (var text : texts) rows.letters(1, text);
        var reader = console.reader();

        for (var text : texts) assertThat(found(reader, text, "excerpt")).containsExactly(text);
        assertThat(type(reader, "<x-mark>").select("x-mark")).isEmpty();
        for (var query : List.of(
                "a%00",
                "+",
                "z".repeat(1_001),
                "a&after=x",
                "a&after=orders:failed:1'",
                "a&olderThan=soon",
                "a&olderThan=1d&youngerThan=1h"))
            assertThat(reader.get("api/v1/find?text=" + query).status())
                    .as(query)
                    .isEqualTo(400);
    }

    @Test
    void a_viewer_gets_the_same_answer_for_a_right_and_a_wrong_guess_at_a_body(TestConsole console) {
        rows(console).letters(1, "secret").letters(3, "{}").others(1, "secret");
        console.database().execute("""
            update orders.unhandled set edited_body = 'secret' where id = 2;
            update orders.unhandled set stack = 'secret' where id = 3;
            update orders.unhandled set properties = '{"headers": {"a": "secret"}}' where id = 4""");
        var viewer = console.viewer();

        assertThat(found(console.reader(), "secret", "foundIn"))
                .containsExactlyInAnyOrder(
                        "body", "edited body", "stack trace", "headers", "body", "body", "saga state");
        assertThat(viewer.json("api/v1/find?text=secret")).isEqualTo(viewer.json("api/v1/find?text=absent"));
        assertThat(type(viewer, "secret").select("main").html().replace("secret", "absent"))
                .isEqualTo(type(viewer, "absent").select("main").html())
                .contains("role reader")
                .doesNotContain(Coverage.NOT_FAILED);
        assertThat(viewer.get("api/v1/find?text=mailbox").text())
                .contains("m-4")
                .doesNotContain("secret");
    }

    @Test
    void large_bodies_end_a_slice_early_but_not_for_a_viewer(TestConsole console) {
        rows(console).letters(3, "x".repeat(1 << 20));

        assertThat(slice(console, "ada", true, AgeRange.ANY, null).next()).isEqualTo("orders:failed:2");
        assertThat(slice(console, "ada", false, AgeRange.ANY, null).stops()).isEmpty();
    }

    @Test
    void a_search_says_where_its_time_was_up_and_continues_there(TestConsole console) {
        rows(console).letters(1, ADA).letters(1_000, "{}");

        var first = slice(console, "ada@", true, AgeRange.ANY, null);
        var second = slice(console, "ada@", true, AgeRange.ANY, first.next());

        assertThat(first.isNowhere()).isFalse();
        assertThat(first.stops().getFirst().sentence())
                .startsWith("The time was up after 1,000 failed messages of orders, back to");
        assertThat(second.hits()).hasSize(1);
        assertThat(second.next()).isNull();
    }

    @Test
    void continued_searches_show_each_hit_once(TestConsole console) {
        rows(console).letters(45, "m-").others(45, "m-");
        var reader = console.reader();

        var links = new ArrayList<String>();
        for (var page = type(reader, "m-"); ; page = reader.click(page.expectFirst("[rel=next]"))) {
            links.addAll(page.select("#hits tbody a").eachAttr("href"));
            if (page.select("[rel=next]").isEmpty()) break;
        }

        assertThat(links).hasSize(4 * 45).doesNotHaveDuplicates();
    }

    @Test
    void an_age_narrows_the_search_and_skips_younger_rows(TestConsole console) {
        rows(console).letters(2, ADA).letters(3_000, "{}").letters(1, ADA);
        console.database()
                .execute(
                        "update orders.unhandled set came_at = now() - interval '2 days', last_failure = now() - interval '2 days' where id <= 2");
        var old = new AgeRange(null, Duration.ofDays(1));

        var first = slice(console, "ada@", true, old, null);

        assertThat(first.hits()).isEmpty();
        assertThat(slice(console, "ada@", true, old, first.next()).hits()).hasSize(2);
        assertThat(console.reader()
                        .json("api/v1/find?text=ada&youngerThan=1h&long=true")
                        .findValuesAsString("number"))
                .containsExactly("3003");
    }

    @Test
    void a_locked_table_and_a_database_that_is_down_are_named(TestConsole console) throws SQLException {
        rows(console).letters(1, ADA);
        var other = console.addDatabase("billing");
        var reader = console.reader();
        try (var connection = console.database().dataSource().getConnection();
                var statement = connection.createStatement()) {
            statement.execute("begin; lock orders.scheduled");
            assertThat(type(reader, "ada@").text())
                    .contains("no answer for the scheduled messages of orders", "dead letter");
            statement.execute("rollback");
        }

        other.stop();

        assertThat(type(reader, "grace@").text())
                .contains("No data from", "Nothing found so far")
                .doesNotContain(Coverage.NOT_FAILED);
    }
}
