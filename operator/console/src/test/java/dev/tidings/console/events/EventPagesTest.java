package dev.tidings.console.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.console.TestConsole;
import dev.tidings.console.Visitor;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
class EventPagesTest {

    private static final String PROJECTION = "events/projection?service=orders&name=totals";
    private static final String REGISTER =
            "select orders.event_projection_register('totals', 'totals', 2, true, false, '{}', '{}')";

    @EventType("order.placed")
    public record Placed(String order) {}

    /** Appends so many events; the id and the data are SQL in which i counts from 1. */
    private static String append(String type, String id, int events, String data) {
        return """
            select orders.event_append_one('%s', %s, -1, 'e' || i, 's', 'order.placed', 'x:1.0.0', now(), 'c', null, %s)
              from generate_series(1, %d) i""".formatted(type, id, data, events);
    }

    private static List<String> ofAllPages(Visitor visitor, String address, String selector) {
        var texts = new ArrayList<String>();
        for (var page = visitor.page(address); ; page = visitor.click(page.expectFirst("[rel=next]"))) {
            texts.addAll(page.select(selector).eachText());
            if (page.select("[rel=next]").isEmpty()) return texts;
        }
    }

    @Test
    void parked_streams_show_their_failure_and_take_effect_after_a_retry(TestConsole console) {
        var isBroken = new AtomicBoolean(true);
        var handled = ConcurrentHashMap.<String>newKeySet();
        var totals = Projection.named("totals")
                .retry(Backoff.fixed(Duration.ofMillis(1)).attempts(1))
                .on(Placed.class, (event, tx) -> {
                    if (isBroken.get()) throw new IllegalStateException("no <b>customer</b>");
                    handled.add(event.data().order());
                });
        var tidings = console.run("orders", builder -> builder.project(totals));
        for (var order : List.of("1", "a/b & c", "3"))
            tidings.inTransaction(tx -> tidings.events()
                    .append(tx, new StreamId("order", order), ExpectedVersion.any(), List.of(new Placed(order))));
        await().until(() -> console.database().count("select count(*) from orders.event_parked") == 3);
        var operator = console.operator();

        var page = operator.click(operator.page("events").expectFirst("#projections tbody a"));
        assertThat(page.select("#parked tbody tr").eachText())
                .hasSize(3)
                .allSatisfy(row -> assertThat(row).contains("order.placed", "no <b>customer</b>"));
        assertThat(operator.click(page.expectFirst("#parked a:contains(a/b)")).text())
                .contains("totals has parked this stream at version 1");

        isBroken.set(false);
        var one = page.expectFirst("#parked tr:contains(a/b) form");
        assertThat(operator.submit(one).notice()).contains("1 stream");
        assertThat(operator.submit(page.expectFirst("#retry-all-form"), "why", "fixed")
                        .notice())
                .contains("2 streams");

        await().until(() -> console.database().count("select count(*) from orders.event_parked") == 0);
        assertThat(handled).containsExactlyInAnyOrder("1", "a/b & c", "3");
        assertThat(operator.submit(one).status()).isEqualTo(409);
        assertThat(console.database().strings("select about || ': ' || count from orders.operator_audit order by id"))
                .containsExactly(
                        "projection totals, stream order/a/b & c: 1", "projection totals, all parked streams: 2");
    }

    @Test
    void a_retry_that_names_no_stream_does_not_mean_all(TestConsole console) {
        console.database().execute(REGISTER);
        console.database().execute("""
            insert into orders.event_parked
            select 'totals', i % 2, 'order', 'o/' || i, 1, 'why', false from generate_series(1, 70) i""");
        var operator = console.operator();

        for (var rest : List.of("", ", \"stream\": \"4711\"", ", \"stream\": \"order/o/1\", \"all\": true"))
            assertThat(operator.postJson(
                                    "api/v1/events/retry",
                                    "{\"service\": \"orders\", \"name\": \"totals\"" + rest + "}")
                            .status())
                    .isEqualTo(400);

        assertThat(console.database().count("select count(*) from orders.event_parked where is_wanted"))
                .isZero();
        assertThat(ofAllPages(operator, PROJECTION, "#parked tbody th"))
                .hasSize(70)
                .doesNotHaveDuplicates();
        assertThat(operator.page(PROJECTION).text()).contains("No instance runs this projection");
        assertThat(operator.get(PROJECTION + "&after=x").status()).isEqualTo(400);
        assertThat(operator.get(PROJECTION + "x").status()).isEqualTo(404);
        assertThat(operator.json("api/v1/events/projections")
                        .at("/projections/0/parkedCount")
                        .asInt())
                .isEqualTo(70);
        assertThat(operator.json("api/v1/events/parked?service=orders&name=totals")
                        .path("parked"))
                .hasSize(50);
    }

    @Test
    void events_of_other_types_count_as_positions_but_not_as_lag(TestConsole console) {
        console.database().execute(REGISTER + ", orders.event_projection_define('totals', '{order.paid}')");
        console.database().execute(append("order", "'1'", 500, "'{}'"));
        var viewer = console.viewer();

        assertThat(viewer.page(PROJECTION).select(".stat").eachText().subList(0, 2))
                .satisfiesExactly(
                        lag -> assertThat(lag).startsWith("Lag none"),
                        positions -> assertThat(positions).startsWith("Positions behind 50"));

        console.database()
                .execute(
                        "update orders.event set type = 'order.paid', time = now() - interval '1 hour' where version = 500");
        assertThat(viewer.page(PROJECTION).expectFirst(".stat").text()).startsWith("Lag 1 h");
    }

    @Test
    void streams_come_in_pages_by_type_and_by_the_beginning_of_their_id(TestConsole console) {
        console.database().execute(append("order", "'o-' || i", 130, "'{}'"));
        console.database().execute(append("cart", "'o-' || i", 25, "'{}'"));
        var viewer = console.viewer();
        var names = "#streams-orders tbody th";

        assertThat(ofAllPages(viewer, "events", names)).hasSize(155).doesNotHaveDuplicates();
        assertThat(ofAllPages(viewer, "events?type=cart", names)).hasSize(25).doesNotHaveDuplicates();
        assertThat(ofAllPages(viewer, "events?prefix=o-1", names))
                .hasSize(11 + 42)
                .doesNotHaveDuplicates();
        assertThat(ofAllPages(viewer, "events?prefix=%25", names)).isEmpty();
        assertThat(viewer.json("api/v1/events/streams?type=order&prefix=o-130").findValuesAsString("stream"))
                .containsExactly("order/o-130");
    }

    @Test
    void a_history_has_bounded_previews_for_readers_only(TestConsole console) {
        console.database()
                .execute(append("scan", "'1'", 60, "'secret' || repeat('é', case when i = 1 then 5000 else 0 end)"));
        var address = "events/stream?service=orders&type=scan&id=1";
        var reader = console.reader();
        var viewer = console.viewer();

        var page = reader.page(address);
        assertThat(page.expectFirst("#event-1 pre").text()).hasSize(2_001);
        assertThat(page.select("a[href^=events/data]")).hasSize(1);
        var download = page.expectFirst("a[href^=events/data]").attr("href");
        assertThat(reader.get(download).bytes()).hasSize(10_006);
        assertThat(ofAllPages(reader, address, ".stream h3")).hasSize(60);
        assertThat(reader.json("api/v1/" + address + "&after=59")
                        .at("/events/0/data")
                        .asString())
                .isEqualTo("secret");

        assertThat(viewer.get(address).ok().text()).doesNotContain("secret");
        assertThat(viewer.get("api/v1/" + address).ok().text())
                .contains("order.placed")
                .doesNotContain("secret");
        assertThat(viewer.get(download).status()).isEqualTo(403);
        assertThat(viewer.get(address + "2").status()).isEqualTo(404);
        assertThat(viewer.get("events/stream?service=orders&type=No+Type&id=1").status())
                .isEqualTo(400);
    }

    @Test
    @Tag("faults") // the transaction must stay open for five seconds
    void an_open_append_that_holds_the_projections_up_is_named(TestConsole console) throws SQLException {
        console.database().execute(REGISTER);
        var viewer = console.viewer();
        try (var connection = console.database().dataSource().getConnection();
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(append("order", "'1'", 1, "'{}'"));

            await().pollInterval(Duration.ofMillis(500))
                    .untilAsserted(
                            () -> assertThat(viewer.page("events").text()).contains("pg_terminate_backend"));
            assertThat(viewer.page(PROJECTION).select(".open-append")).hasSize(1);
            connection.rollback();
        }
        assertThat(viewer.page("events").select(".open-append")).isEmpty();
    }
}
