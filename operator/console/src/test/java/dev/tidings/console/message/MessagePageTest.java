package dev.tidings.console.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.TestConsole;
import dev.tidings.internal.store.MessageHistory.Entry;
import dev.tidings.internal.store.MessageHistory.Event;
import dev.tidings.operations.story.Trace.Gap;
import dev.tidings.operations.story.Trace.Reach;
import dev.tidings.operations.story.Trace.Table;
import dev.tidings.operations.story.TraceSearch;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
class MessagePageTest {

    private static final UUID SAGA = new UUID(0, 1);

    private final Instant began = Instant.now().truncatedTo(ChronoUnit.MILLIS).minusSeconds(60);

    private Entry entry(int millis, String id, @Nullable String cause, Event event, int attempt) {
        var detail = event == Event.RETRIED || event == Event.DEAD_LETTER ? "no <b>room</b>" : null;
        return new Entry(began.plusMillis(millis), id, "c-1", cause, "order." + id, "o-1", event, "q", attempt, detail);
    }

    /** Adds dead letters; their ids are SQL in which i counts from 1. */
    private static void addLetters(TestConsole console, String schema, int count, String id, String correlation) {
        console.database().execute("""
            insert into %s.unhandled (queue, state, source, message_id, type, correlation_id, blocks, attempts, ended,
                                      reason, detail, exchange, routing_key, properties, body)
            select 'q', 'DEAD', 'urn:s' || i %% 3, %s, 'order.mailed', %s, false, 3, 3, 'handler-failed', 'no room', 'e', 'k', '{}', ''
              from generate_series(1, %d) i""".formatted(schema, id, correlation, count));
    }

    @Test
    void any_id_of_a_story_shows_its_tree_over_all_services(TestConsole console) {
        console.service("orders")
                .store()
                .history()
                .add(List.of(
                        entry(0, "placed", null, Event.PUBLISHED, 0),
                        entry(50, "billed", "placed", Event.PUBLISHED, 0),
                        entry(60, "audited", "placed", Event.PUBLISHED, 0)));
        console.addService("mails")
                .store()
                .history()
                .add(List.of(
                        entry(20, "placed", null, Event.DEAD_LETTER, 1),
                        entry(40, "placed", null, Event.HANDLED, 2),
                        entry(1_500, "mailed", "billed", Event.DEAD_LETTER, 3)));
        console.addService("quiet");
        addLetters(console, "mails", 1, "'mailed'", "'c-1'");
        console.database().execute("""
            insert into orders.saga (id, name, version, key, status, state, progress, correlation_id)
            values ('%s', 'order', 1, 'key-1', 'RUNNING', '{}', '{}', 'c-1');
            select orders.event_append_one('cart', 's-1', -1, 'e', 's', 't', 'x:1.0.0', now(), 'c-1', null, '{}')""".formatted(SAGA));
        var viewer = console.viewer();

        for (var id : List.of("mailed", "c-1", "+o-1+", "key-1", SAGA, "s-1", "cart/s-1", "1", "%231"))
            assertThat(viewer.page("message?id=" + id).select(".story-message").stream()
                            .map(each -> each.className().replace("story-message story-depth-", "") + " "
                                    + each.expectFirst("h3").text()))
                    .as("the story of %s", id)
                    .containsExactly("0 order.placed", "1 order.billed", "2 order.mailed", "1 order.audited");

        var page = viewer.page("message?id=mailed");
        assertThat(page.expectFirst(".story-events").text())
                .containsSubsequence("orders published it", "mails made it a dead letter", "no <b>room</b>", "+20 ms")
                .contains("mails got a replay, and handled it at attempt 2");
        assertThat(page.select(".stat-value").eachText()).containsExactly("4", "1.50 s", "2", "1");
        assertThat(page.expectFirst("#waiting tbody a").attr("href")).isEqualTo("failed/mails/1");
        assertThat(page.expectFirst("#sagas tbody a").attr("href")).isEqualTo("sagas/orders/" + SAGA);
        assertThat(page.expectFirst("#no-history").parents().text())
                .contains("quiet has no", "tidings.store.history=true");
        assertThat(page.select("#gaps")).isEmpty();
        assertThat(viewer.json("api/v1/message?id=c-1")
                        .at("/messages/2/waiting/0/failedMessageId")
                        .asInt())
                .isOne();
    }

    @Test
    void an_id_that_ends_with_a_space_is_found(TestConsole console) {
        addLetters(console, "orders", 1, "'4711 '", "null");

        assertThat(console.viewer().page("message?id=4711+").select(".story-message"))
                .hasSize(1);
    }

    @Test
    void a_quick_search_says_where_it_stopped_and_a_full_one_finds_the_rest(TestConsole console) {
        addLetters(console, "orders", 2_100, "'m-' || i", "'c-' || i");
        console.service("orders").store().history().add(List.of(entry(0, "m-1", null, Event.DEAD_LETTER, 3)));
        var viewer = console.viewer();

        assertThat(viewer.page("message?id=m-2").select("#waiting tbody tr"))
                .as("by the index")
                .hasSize(1);
        assertThat(viewer.page("message?id=o-1").select("#waiting tbody tr"))
                .as("by the history")
                .hasSize(1);
        var quick = viewer.page("message?id=c-2");
        assertThat(quick.select("#waiting")).isEmpty();
        assertThat(quick.expectFirst("#gaps").text()).contains("the newest 2,000 failed messages of orders");

        var full = viewer.click(quick.expectFirst("#gaps a"));
        assertThat(full.select("#waiting tbody tr")).hasSize(1);
        assertThat(full.select("#gaps")).isEmpty();
    }

    @Test
    void a_full_search_that_runs_out_of_time_keeps_what_the_quick_one_found(TestConsole console) {
        addLetters(console, "orders", 2_100, "'m-' || i", "'c-' || i");
        console.database().execute("""
            alter table orders.unhandled rename to kept;
            create function orders.is_in_time() returns boolean language plpgsql stable as $$
            begin
                if current_setting('enable_seqscan') = 'on' then raise query_canceled; end if;
                return true;
            end $$;
            create view orders.unhandled as select * from orders.kept where orders.is_in_time()""");

        var trace = new TraceSearch(List.of(console.service("orders")), Reach.FULL, (service, failure) -> {
                    throw new AssertionError(failure);
                })
                .find("m-2");

        assertThat(trace.timeline().waiting()).hasSize(1);
        assertThat(trace.gaps())
                .singleElement()
                .satisfies(gap -> assertThat(gap.fact()).isEqualTo(new Gap(Table.FAILED, true)));
    }

    @Test
    void a_busy_subject_shows_its_newest_stories_and_a_circle_of_causes_shows_each_message(TestConsole console) {
        var history = console.service("orders").store().history();
        history.add(IntStream.range(0, 700)
                .mapToObj(i -> new Entry(
                        began.plusMillis(i), "b-" + i, "b-" + i, null, "t", "busy", Event.PUBLISHED, "q", 0, null))
                .toList());
        history.add(List.of(entry(0, "hen", "egg", Event.HANDLED, 1), entry(1, "egg", "hen", Event.HANDLED, 1)));
        var viewer = console.viewer();

        var busy = viewer.json("api/v1/message?id=busy");
        assertThat(busy.path("truncated").asBoolean()).isTrue();
        assertThat(busy.findValuesAsString("id")).hasSize(20).endsWith("b-699");
        assertThat(viewer.page("message?id=egg").select(".story h3").eachText())
                .containsExactly("order.hen", "order.egg");
        assertThat(viewer.get("message?id=" + "x".repeat(1_001)).status()).isEqualTo(400);
        assertThat(viewer.page("message?id=+").text()).contains("What you can search for");
    }

    @Test
    void a_message_stands_out_among_the_many_of_its_request(TestConsole console) {
        addLetters(console, "orders", 300, "'m-' || i", "'c-1'");
        console.database().execute("update orders.unhandled set subject = 'user-' || id");
        console.service("orders")
                .store()
                .history()
                .add(List.of(
                        entry(0, "placed", null, Event.PUBLISHED, 0),
                        entry(1, "billed", "placed", Event.PUBLISHED, 0),
                        entry(2, "mailed", "billed", Event.PUBLISHED, 0)));
        var viewer = console.viewer();

        for (var id : List.of("user-287", "m-287", "%23287"))
            assertThat(viewer.page("message?id=" + id).select("#waiting tbody tr"))
                    .as("the search for %s", id)
                    .singleElement()
                    .satisfies(row -> assertThat(row.text()).contains("user-287"));
        var page = viewer.page("message?id=billed");
        assertThat(page.select(".story h3").eachText()).containsExactly("order.placed", "order.billed", "order.mailed");
        assertThat(page.select("#waiting")).isEmpty();
        assertThat(viewer.click(page.expectFirst("#others a")).select("#waiting tbody tr"))
                .hasSize(200);
        assertThat(viewer.json("api/v1/message?id=billed").path("truncated").asBoolean())
                .isTrue();
    }

    @Test
    void the_sought_messages_keep_their_events_in_a_story_that_is_cut(TestConsole console) {
        addLetters(console, "orders", 10, "'m-' || i * 100", "'c-1'");
        console.database().execute("update orders.unhandled set subject = 'ada'");
        console.service("orders")
                .store()
                .history()
                .add(IntStream.range(0, 1_100)
                        .mapToObj(i -> new Entry(
                                began.plusMillis(i), "m-" + i, "c-1", null, "t", null, Event.PUBLISHED, "q", 0, null))
                        .toList());

        assertThat(console.viewer()
                        .page("message?id=ada")
                        .select(".story-events")
                        .eachText())
                .hasSize(10)
                .allSatisfy(events -> assertThat(events).contains("published it", "dead letter"));
    }
}
