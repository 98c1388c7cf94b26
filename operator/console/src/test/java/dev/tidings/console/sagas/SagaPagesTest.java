package dev.tidings.console.sagas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subscription;
import dev.tidings.console.TestConsole;
import dev.tidings.operations.saga.SagaCounts;
import dev.tidings.operations.saga.SagaCounts.OfName;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
class SagaPagesTest {

    private static final String SAGA = "sagas/orders/" + new UUID(0, 1);

    @EventType("order.placed")
    public record Placed(String order) {}

    @CommandType("money.take")
    public record Take(String order) implements Command<Taken> {}

    @ReplyType("money.taken")
    public record Taken() {}

    @CommandType("money.refund")
    public record Refund(String order) implements Command<Kept> {}

    @ReplyType("money.kept")
    public record Kept() {}

    public record State(String order) {}

    /** Adds sagas whose ids are the numbers from first to last. */
    private static void add(TestConsole console, int first, int last, String name, String status) {
        console.database().execute("""
            insert into orders.saga (id, name, version, key, status, state, progress, correlation_id)
            select lpad(to_hex(i), 32, '0')::uuid, ?, 1 + i % 2, 'o-' || i, ?, '{"card": "<b>4242</b>"}',
                   '{"steps": [{"name": "goods", "phase": "DONE", "commands": 1}, {"name": "money", "phase": "RUNNING", "commands": 3}]}',
                   'c-' || i
              from generate_series(?, ?) i""", name, status, first, last);
    }

    private static List<String> steps(Document page) {
        return page.select(".saga-node").stream()
                .map(node -> node.expectFirst(".saga-name").text() + ": "
                        + node.expectFirst(".saga-detail").text().split(" · ", -1)[0])
                .toList();
    }

    @Test
    void running_sagas_are_counted_apart_from_other_unended_ones(TestConsole console) throws SQLException {
        add(console, 1, 7, "order", "RUNNING");
        add(console, 8, 10, "order", "COMPENSATING");
        add(console, 11, 12, "order", "STUCK");
        add(console, 13, 16, "refund", "RUNNING");
        add(console, 17, 10_017, "refund", "STUCK");

        assertThat(SagaCounts.of(console.service("orders")).names())
                .extracting(OfName::running, OfName::compensating, OfName::stuck, OfName::hasMoreActive)
                .containsExactly(tuple(7L, 3L, 2L, false), tuple(4L, 0L, 10_000L, true));
    }

    @Test
    void a_stuck_saga_is_found_at_its_step_and_a_skip_ends_it(TestConsole console) {
        var saga = Saga.named("order", 1, State.class)
                .startedBy(Placed.class, Placed::order, placed -> new State(placed.order()))
                .step(
                        "money",
                        Take.class,
                        state -> new Take(state.order()),
                        step -> step.timeout(Duration.ofMinutes(10))
                                .compensation(
                                        Refund.class,
                                        state -> new Refund(state.order()),
                                        undo -> undo.onReply(
                                                (state, kept) -> Outcome.fail(state, "the bank keeps the money"))))
                .step(
                        "fee",
                        Take.class,
                        state -> new Take(state.order()),
                        step -> step.readOnly()
                                .retry(Backoff.fixed(Duration.ofMinutes(1)))
                                .onReply((state, taken) -> Outcome.fail(state, "declined")))
                .parallel(both -> both.local("mail", (state, tx) -> state).local("invoice", (state, tx) -> state));
        var bank = Subscription.of("bank.queue")
                .answer(Take.class, (message, tx) -> new Taken())
                .answer(Refund.class, (message, tx) -> new Kept());
        var tidings = console.run("orders", builder -> builder.saga(saga).subscribe(bank));
        tidings.inTransaction(tx -> tx.publish(new Placed("4711")));
        var operator = console.operator();
        await().until(() -> console.database().count("select count(*) from orders.saga where status = 'STUCK'") == 1
                && console.database().count("select count(*) from orders.service_saga_step") > 0);

        var overview = operator.page("sagas");
        assertThat(overview.expectFirst("#troubled tbody").text()).contains("4711", "undoing money", "keeps the money");
        var page = operator.click(overview.expectFirst("#troubled tbody a"));
        assertThat(steps(page))
                .containsExactly(
                        "money: stuck while undoing",
                        "fee: failed: refused",
                        "mail: not reached",
                        "invoice: not reached");
        assertThat(page.select(".saga-caption").text()).isEqualTo("At the same time");
        assertThat(page.select("#requests [data-opens]").eachText()).containsExactly("Resume saga", "Skip step");
        assertThat(page.expectFirst("#offer-skip > p").text()).contains("Counts “money” as undone");

        assertThat(operator.submit(page.expectFirst("#skip-form"), "why", "refunded by hand")
                        .notice())
                .contains("skip");

        await().untilAsserted(() -> assertThat(steps(operator.click(overview.expectFirst("#troubled tbody a"))))
                .startsWith("money: undone"));
        assertThat(console.database().strings("select who || ', ' || what || ', ' || why from orders.operator_audit"))
                .containsExactly("operator, saga skip, refunded by hand");
    }

    @Test
    void a_stale_page_gets_409_but_a_timer_does_not_make_it_stale(TestConsole console) {
        add(console, 1, 1, "order", "RUNNING");
        var operator = console.operator();
        var seen = operator.page(SAGA);
        assertThat(steps(seen)).containsExactly("goods: done", "money: running");
        console.database().execute("update orders.saga set revision = revision + 1");

        var pending = operator.submit(seen.expectFirst("#retry-form"), "why", "slow")
                .ok()
                .html();

        assertThat(pending.expectFirst("#pending").text()).contains("request to retry is pending");
        assertThat(operator.submit(seen.expectFirst("#cancel-form"), "why", "late")
                        .status())
                .isEqualTo(409);
        console.database().execute("""
            insert into orders.saga_transition (saga, revision, cause, to_status, steps)
            select id, 5, 'money.taken', 'RUNNING', '' from orders.saga""");
        assertThat(operator.submit(pending.expectFirst("#cancel-form"), "why", "late")
                        .status())
                .isEqualTo(409);
        assertThat(console.database().strings("select request from orders.saga"))
                .containsExactly("RETRY");
        assertThat(console.database().count("select count(*) from orders.operator_audit"))
                .isOne();
    }

    @Test
    void a_request_needs_a_reason_a_saga_and_the_right_status(TestConsole console) {
        add(console, 1, 1, "order", "STUCK");
        var operator = console.operator();
        var why = "{\"why\": \"x\"}";

        assertThat(operator.postJson("api/v1/" + SAGA + "/resume", "{\"why\": \" \"}")
                        .status())
                .isEqualTo(400);
        assertThat(operator.post(SAGA + "/resume", "why", "no stamp").status()).isEqualTo(400);
        assertThat(operator.postJson("api/v1/" + SAGA + "/cancel", why).status())
                .isEqualTo(409);
        assertThat(operator.postJson("api/v1/sagas/orders/" + new UUID(0, 2) + "/skip", why)
                        .status())
                .isEqualTo(404);
        assertThat(console.database().count("select count(*) from orders.operator_audit"))
                .isZero();

        operator.postJson("api/v1/" + SAGA + "/resume", why).ok();
        assertThat(operator.json("api/v1/" + SAGA).at("/pendingRequest/request").asString())
                .isEqualTo("resume");
    }

    @Test
    void only_readers_see_the_state_and_its_changes(TestConsole console) {
        add(console, 1, 1, "order", "RUNNING");
        console.database().execute("""
            insert into orders.saga_transition (saga, revision, cause, to_status, steps, changed)
            select id, 1, 'goods.reserved', 'RUNNING', 'goods: RUNNING → DONE', state from orders.saga""");
        var viewer = console.viewer();
        var reader = console.reader();

        for (var address : List.of(SAGA, "api/v1/" + SAGA, "api/v1/sagas", "api/v1/message?id=o-1"))
            assertThat(viewer.get(address).ok().text())
                    .contains("o-1")
                    .doesNotContain("<b>4242", "b&gt;4242", "card\":");
        assertThat(viewer.get(SAGA + "/state").status()).isEqualTo(403);
        assertThat(viewer.page(SAGA).select("main form")).isEmpty();
        assertThat(reader.page(SAGA).select("#history").text()).contains("goods: running → done", "<b>4242</b>");
        assertThat(reader.json("api/v1/" + SAGA).at("/state/card").asString()).isEqualTo("<b>4242</b>");

        console.database().execute("update orders.saga set state = jsonb_build_object('scan', repeat('x', 70000))");
        assertThat(reader.page(SAGA).expectFirst("#state pre").text()).hasSize(65_536);
        assertThat(reader.get(SAGA + "/state").json().path("scan").asString()).hasSize(70_000);
    }

    @Test
    void pages_show_each_saga_once_and_say_where_a_search_stopped(TestConsole console) {
        add(console, 1, 120, "order", "RUNNING");
        add(console, 121, 121, "rare", "COMPLETED");
        add(console, 122, 5_200, "order", "COMPLETED");
        console.database()
                .execute(
                        "update orders.saga set failures = 3, failed_at = now(), failure = 'no table' where key = 'o-7'");
        var viewer = console.viewer();

        var keys = new ArrayList<String>();
        for (var page = viewer.page("sagas?status=RUNNING"); ; page = viewer.click(page.expectFirst("[rel=next]"))) {
            keys.addAll(page.select("tbody th a").eachText());
            if (page.select("[rel=next]").isEmpty()) break;
        }
        assertThat(keys).hasSize(120).doesNotHaveDuplicates().startsWith("o-1", "o-2");

        var stopped = viewer.page("sagas?status=completed&name=rare");
        assertThat(stopped.text()).contains("The search stopped after 5,000 sagas");
        assertThat(viewer.click(stopped.expectFirst("[rel=next]"))
                        .select("tbody th a")
                        .eachText())
                .containsExactly("o-121");
        assertThat(viewer.page("sagas").expectFirst("#troubled tbody").text()).contains("o-7", "failing", "no table");
        var counts = viewer.json("api/v1/sagas/counts").at("/counts/0");
        assertThat(List.of(
                        counts.path("failing").asInt(),
                        counts.path("running").asInt(),
                        counts.path("completed").asInt()))
                .containsExactly(1, 120, 5_079);
        assertThat(viewer.get("sagas?status=lost").status()).isEqualTo(400);
    }

    @Test
    void an_empty_database_says_what_would_appear_and_one_that_is_down_does_not(TestConsole console) {
        var viewer = console.viewer();
        for (var address : List.of("sagas", "sagas?status=stuck", "events", "message?id=x"))
            assertThat(viewer.page(address).select(".empty")).hasSize(1);

        console.database().stop();

        for (var address : List.of("sagas", "sagas?status=stuck", "events", "message?id=x")) {
            var page = viewer.page(address);
            assertThat(page.select(".outage")).isNotEmpty();
            assertThat(page.select(".empty, main .tone-ok")).isEmpty();
        }
    }
}
