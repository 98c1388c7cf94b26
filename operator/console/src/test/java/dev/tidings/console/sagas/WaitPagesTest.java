package dev.tidings.console.sagas;

import static dev.tidings.console.sample.Rows.settled;
import static dev.tidings.console.sample.Rows.settledJson;
import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Tidings;
import dev.tidings.console.TestConsole;
import dev.tidings.saga.Saga;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
@Tag("release-large")
class WaitPagesTest {

    @EventType("order.placed")
    public record Placed(String order) {}

    @EventType("review.approved")
    public record Approved(String order) {}

    @EventType("review.escalated")
    public record Escalated(String order) {}

    @EventType("parcel.delivered")
    public record Delivered(String order) {}

    public record State(String order) {}

    private static Tidings waitAtReview(TestConsole console) {
        var saga = Saga.named("order", 1, State.class)
                .startedBy(Placed.class, Placed::order, placed -> new State(placed.order()))
                .waitFor(
                        "review",
                        State::order,
                        wait -> wait.on(Approved.class, Approved::order, (state, event) -> proceed(state))
                                .on(Escalated.class, Escalated::order, (state, event) -> {
                                    throw new IllegalStateException("nobody is in charge");
                                })
                                .timeout(Duration.ofDays(90).plusHours(1), state -> fail(state, "no review")))
                .waitFor(
                        "delivery",
                        State::order,
                        wait -> wait.on(Delivered.class, Delivered::order, (state, event) -> proceed(state))
                                .withoutTimeout())
                .sleep("returns", Duration.ofDays(14));
        var tidings = console.run("orders", builder -> builder.saga(saga));
        tidings.inTransaction(tx -> tx.publish(new Placed("4711")));
        for (var table : List.of("saga_wait", "saga_wait_step", "service_saga_step")) awaitRow(console, table);
        return tidings;
    }

    private static void awaitRow(TestConsole console, String rows) {
        await().until(() -> console.database().count("select count(*) from orders." + rows) > 0);
    }

    private static String address(TestConsole console) {
        return "sagas/orders/"
                + console.database().strings("select id::text from orders.saga").getFirst();
    }

    @Test
    void a_wait_of_months_shows_its_events_and_times_and_is_no_trouble(TestConsole console) {
        waitAtReview(console);
        console.database().execute("""
            update orders.saga_wait set since = now() - interval '100 days 2 hours';
            update orders.saga set begun_at = now() - interval '101 days', changed_at = now() - interval '100 days'""");
        var viewer = console.viewer();

        var page = viewer.page(address(console));

        assertThat(page.expectFirst("#wait-0").text()).contains("review.approved or review.escalated", "4711");
        assertThat(page.select(".saga-detail").eachText())
                .containsExactly("has waited 100 d · ends in 90 d", "not reached", "not reached");
        assertThat(page.select(".saga-note").eachText())
                .containsExactly(
                        "event: review.approved",
                        "or review.escalated",
                        "event: parcel.delivered",
                        "a wait for a time");
        assertThat(page.select("main").text()).doesNotContain("command");
        assertThat(page.select("main .tone-error, main .tone-warning")).isEmpty();
        assertThat(viewer.page("sagas").select("#slowest").text()).contains("with key 4711", "ends in 90 d");
        assertThat(viewer.json("api/v1/sagas").at("/sagas/0/waits/0").propertyNames())
                .containsExactly("step", "types", "key", "since", "until");
        assertThat(settled(viewer, "").select("li.finding").text()).doesNotContainIgnoringCase("saga");
        assertThat(settledJson(viewer, "api/v1/flow").toString())
                .contains("saga.order.events")
                .doesNotContain("tidings.saga-");
        assertThat(viewer.page("contracts").text()).doesNotContain("tidings.saga-");
    }

    @Test
    void the_history_shows_how_each_wait_ended_and_a_late_event(TestConsole console) {
        var tidings = waitAtReview(console);
        var operator = console.operator();
        tidings.inTransaction(tx -> tx.publish(new Approved("4711")));
        awaitRow(console, "saga_wait where step = 'delivery'");
        tidings.inTransaction(tx -> tx.publish(new Escalated("4711")));
        awaitRow(console, "saga_wait where late = 1");
        var waiting = operator.page(address(console));
        assertThat(waiting.expectFirst("#wait-0").text()).contains("parcel.delivered", "no limit");

        operator.submit(waiting.expectFirst("#cancel-form"), "why", "lost").ok();
        awaitRow(console, "saga where status = 'CANCELLED'");

        var page = operator.page(address(console));
        assertThat(page.select(".saga-detail").eachText())
                .containsExactly("done after an event", "given up: the saga turned back", "not reached");
        assertThat(page.select("#history").text())
                .containsSubsequence(
                        "review: waiting → done",
                        "review.escalated review: no longer waiting, so this step ignored the event",
                        "delivery: waiting → given up");
        assertThat(operator.json("api/v1/" + address(console)).has("waits")).isFalse();
    }

    @Test
    void an_overdue_wait_is_marked_and_its_story_has_the_failed_message(TestConsole console) {
        waitAtReview(console).inTransaction(tx -> tx.publish(new Escalated("4711")));
        awaitRow(console, "unhandled");
        console.database()
                .execute(
                        "update orders.saga_wait set since = now() - interval '2 days', until = now() - interval '90 minutes'");
        var viewer = console.viewer();

        var story = viewer.click(viewer.page(address(console)).expectFirst("#overdue a[href^=message]"));

        assertThat(story.text()).contains("tidings.saga-event", "nobody is in charge");
        assertThat(viewer.page("sagas").select("#overdue").text()).contains("1 h overdue");
        assertThat(settled(viewer, "").select("li.finding[data-code=waits-overdue]"))
                .hasSize(1);
    }
}
