package dev.tidings.console.flow;

import static dev.tidings.console.TestConsole.ORDERS;
import static dev.tidings.console.sample.Rows.settled;
import static dev.tidings.console.sample.Rows.settledJson;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.ForeignMessage;
import dev.tidings.Subscription;
import dev.tidings.console.TestConsole;
import dev.tidings.console.sample.Rows;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
@Tag("release-large")
class FlowPagesTest {

    private static final String MAILS = "flow/queue?service=orders&queue=mails.queue";

    @EventType("order.placed")
    record OrderPlaced(String order) {}

    @Test
    void running_services_appear_with_the_way_between_them(TestConsole console) {
        console.addService("mails");
        console.run(
                "mails",
                tidings -> tidings.subscribe(
                        Subscription.of("mails.queue").on(OrderPlaced.class, (order, context) -> {})));
        console.run(ORDERS, tidings -> tidings.types(OrderPlaced.class));
        await().until(() -> console.database()
                        .count(
                                "select (select count(*) from orders.service_publication) * count(*) from mails.service_binding")
                > 0);

        var page = settled(console.viewer(), "flow");

        assertThat(page.select("#queues tbody th").text()).isEqualTo("mails.queue From orders to mails");
        assertThat(page.select(".map-publisher[data-service=orders] .map-edge")).hasSize(1);
        assertThat(page.select("#publisher-orders").text()).contains("1 type mails");
        assertThat(page.select("[style]")).isEmpty();
        assertThat(settledJson(console.viewer(), "api/v1/flow").at("/queues/0/from"))
                .hasToString("[{\"service\":\"orders\",\"type\":\"order.placed\"}]");
    }

    @Test
    void the_map_shows_where_events_leave_and_enter(TestConsole console) {
        var orders = console.run(
                ORDERS,
                tidings -> tidings.subscribe(Subscription.of("in.queue").on(OrderPlaced.class, (order, context) -> {}))
                        .subscribe(Subscription.of("out.queue")
                                .forward("order.events", "#", event -> CompletableFuture.completedFuture(null))));
        orders.accept("in.queue", ForeignMessage.of("urn:shop", "1", "order.placed", "{\"order\":\"a\"}"));
        await().until(() ->
                console.database().count("select count(*) from orders.service_broker_note where key like 'bridge-%'")
                        == 2);

        var page = settled(console.viewer(), "flow");

        assertThat(page.select(".map-publisher.map-outside text").eachText())
                .containsExactly("urn:shop", "accepted by orders");
        assertThat(page.select(".map-consumer.map-outside text").eachText())
                .containsExactly("sink", "forwarded by orders");
        assertThat(page.select("#queues tbody th").eachText())
                .containsExactly(
                        "in.queue From urn:shop to orders", "out.queue No known publisher, to orders, and on to sink");
        assertThat(settledJson(console.viewer(), "api/v1/flow")
                        .at("/queues/1/forwardsTo")
                        .asString())
                .isEqualTo("sink");
    }

    @Test
    void the_map_has_room_for_usual_names(TestConsole console) {
        Rows.of(console, "inventory_service_tidings").consumes("inventory.reservation-ran-out.queue", "order.placed");

        assertThat(settled(console.viewer(), "flow")
                        .select(".map-name, .map-label")
                        .eachText())
                .containsExactly("inventory_service_tidings", "inventory.reservation-ran-out.queue");
    }

    @Test
    void unknown_figures_are_shown_as_unknown(TestConsole console) {
        console.database()
                .execute("insert into orders.inbox_consumer (consumer, progress) values ('quiet.queue', now())");
        Rows.of(console, ORDERS).deadLetters("mails.queue", "Boom", 10_001).retries("mails.queue", 2);

        var page = settled(console.viewer(), "flow");

        assertThat(page.select("tr[data-queue=mails.queue] td").eachText())
                .containsExactly("unknown", "unknown", "unknown", "2 oldest 3 min", "10,000+ oldest 17 min+");
        assertThat(page.select("tr[data-queue=quiet.queue] td").eachText())
                .as("the count stopped before it could reach the dead letters of this queue")
                .containsExactly("unknown", "unknown", "unknown", "0", "unknown");
        assertThat(page.select("#publisher-orders").text()).contains("No instance of this release has started");
        var json = settledJson(console.viewer(), "api/v1/flow");
        assertThat(json.at("/queues/0/waiting")).hasToString("{\"count\":null,\"exact\":false,\"oldestMillis\":null}");
        assertThat(json.at("/services/0/publishes").isNull()).isTrue();
    }

    @Test
    void counts_go_on_beyond_the_rows_that_tell_the_age(TestConsole console) {
        Rows.of(console, ORDERS).retries("mails.queue", 1_200).retries("quiet.queue", 3);

        var page = settled(console.viewer(), "flow");

        assertThat(page.select("tr[data-queue=mails.queue] td").eachText()).contains("1,200 oldest 3 min");
        assertThat(page.select("tr[data-queue=quiet.queue] td").eachText()).contains("3 oldest 3 min");
    }

    @Test
    void a_large_backlog_is_as_old_as_its_first_message(TestConsole console) {
        Rows.of(console, ORDERS).retries("mails.queue", 1_200);
        // It has just failed again, so each index has it last.
        console.database().execute("""
            update orders.unhandled set came_at = now() - interval '5 hours', due_at = now() + interval '1 day',
                   last_failure = now()
             where id = (select min(id) from orders.unhandled);
            update orders.unhandled set last_failure = now() - interval '1 minute'
             where id > (select min(id) from orders.unhandled)""");

        assertThat(settled(console.viewer(), "flow")
                        .select("tr[data-queue=mails.queue] td")
                        .eachText())
                .contains("1,200 oldest 5 h");
    }

    @Test
    void new_dead_letters_show_beside_more_old_ones_than_are_counted(TestConsole console) {
        Rows.of(console, ORDERS).deadLetters("mails.queue", "Boom", 10_001).deadLetters("new.queue", "Boom", 3);

        assertThat(settled(console.viewer(), "flow")
                        .select("tr[data-queue=new.queue] td")
                        .eachText())
                .contains("3+ oldest 17 min+");
    }

    @Test
    void a_late_queue_shows_the_age_that_its_instance_has_noted(TestConsole console) {
        Rows.of(console, ORDERS).consumes("mails.queue", "order.placed");
        console.database().execute("""
            insert into orders.instance_trouble
            values ('one', '{queue-late}', '{mails.queue}', '{7}', '{300000}', '{""}', now() + interval '1 hour')""");

        var page = settled(console.viewer(), "flow");

        assertThat(page.select("tr[data-queue=mails.queue]").text()).contains("late", "oldest 5 min");
    }

    @Test
    void the_map_of_many_queues_draws_those_with_trouble_and_the_table_lists_all(TestConsole console) {
        console.database()
                .execute(
                        "insert into orders.service_queue select 'urn:test:orders', 'q' || n, null, true from generate_series(1, 200) n");
        Rows.of(console, ORDERS).deadLetters("q177", "Boom", 2);

        var page = settled(console.viewer(), "flow");

        assertThat(page.select(".map-queue .map-label").eachText()).containsExactly("q177", "199 more queues");
        assertThat(page.select("tr[data-queue]").eachAttr("data-queue"))
                .hasSize(200)
                .startsWith("q177");
    }

    @Test
    void an_operator_pauses_and_resumes_with_a_reason_and_the_next_page_shows_it(TestConsole console) {
        Rows.of(console, ORDERS).consumes("mails.queue", "order.placed");
        var operator = console.operator();
        var pause = settled(operator, MAILS).expectFirst("#pause-form");
        assertThat(settled(console.viewer(), MAILS).select("dialog")).isEmpty();
        assertThat(operator.submit(pause, "why", " ").status()).isEqualTo(400);

        assertThat(operator.submit(pause, "why", "<i>a move</i>").notice()).startsWith("Paused");

        assertThat(settled(operator, MAILS).select("#paused").text()).contains("<i>a move</i>");
        assertThat(operator.submit(pause, "why", "again").status()).isEqualTo(409);
        var remedy = settled(operator, "").expectFirst(".finding[data-code=queue-paused] a");
        var resume = settled(operator, remedy.attr("href")).expectFirst("#resume-form");
        assertThat(operator.submit(resume, "why", "moved").notice()).startsWith("Resumed");
        assertThat(settled(operator, "").select(".finding")).isEmpty();
        assertThat(console.database()
                        .strings(
                                "select concat_ws(', ', who, what, about, why) from orders.operator_audit order by id"))
                .containsExactly(
                        "operator, subscriptions pause, queue mails.queue, <i>a move</i>",
                        "operator, subscriptions resume, queue mails.queue, moved");
    }

    @Test
    void the_api_pauses_and_says_if_the_queue_is_unknown(TestConsole console) {
        var operator = console.operator();
        var body = "{\"service\": \"orders\", \"queue\": \"slip.queue\", \"why\": \"a move\"}";

        var paused = operator.postJson("api/v1/subscriptions/pause", body).ok().json();

        assertThat(paused.path("known").asBoolean()).isFalse();
        assertThat(operator.json("api/v1/subscriptions?service=orders")
                        .at("/subscriptions/0/why")
                        .asString())
                .isEqualTo("a move");
        assertThat(operator.postJson("api/v1/subscriptions/resume", body).status())
                .isEqualTo(200);
        assertThat(operator.postJson("api/v1/subscriptions/resume", body).status())
                .isEqualTo(409);
        assertThat(settled(operator, "flow").select(".empty").text()).contains("No queue is known yet");
        await().until(() ->
                operator.get("flow/queue?service=orders&queue=slip.queue").status() == 404);
    }
}
