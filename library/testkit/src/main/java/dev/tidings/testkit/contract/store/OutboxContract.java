package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.add;
import static dev.tidings.testkit.contract.store.StoreSteps.begin;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.StoreSteps.lane;
import static dev.tidings.testkit.contract.store.StoreSteps.message;
import static dev.tidings.testkit.contract.store.StoreSteps.publish;
import static dev.tidings.testkit.contract.store.StoreSteps.texts;
import static dev.tidings.testkit.contract.store.StoreSteps.transact;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords.Sweep;
import dev.tidings.internal.store.OutboxSignal;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.OutgoingMessage;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Rules for the outbox: how rows are stored, and which rows a relay gets. */
interface OutboxContract {

    StoreFixture fixture();

    @Test
    default void rows_appear_after_their_commit() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        try (var connection = begin(fixture())) {
            add(fixture(), connection, "ada", "stored");

            assertThat(relay.all()).isEmpty();
            connection.commit();

            assertThat(texts(relay.all())).containsExactly("stored");
        }
    }

    @Test
    default void rolled_back_rows_never_appear() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        try (var connection = begin(fixture())) {
            add(fixture(), connection, "ada", "given up");
            connection.rollback();
        }
        publish(fixture(), "ada", "meant");

        assertThat(texts(relay.all())).containsExactly("meant");
        assertThat(fixture().store().outboxView().status().pending()).isEqualTo(1);
    }

    @Test
    default void a_savepoint_rollback_removes_later_rows() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        try (var connection = begin(fixture())) {
            add(fixture(), connection, "ada", "before");
            var savepoint = connection.setSavepoint();
            add(fixture(), connection, "ada", "given up");
            connection.rollback(savepoint);
            add(fixture(), connection, "ada", "after");
            connection.commit();
        }

        assertThat(texts(relay.all())).containsExactly("before", "after");
    }

    @Test
    default void a_row_comes_back_unchanged() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var body = new byte[2 * 1024 * 1024];
        for (int i = 0; i < body.length; i++) body[i] = (byte) i;
        var properties = new MessageProperties(
                "application/cloudevents+json; charset=UTF-8",
                null,
                "id-1",
                "correlation-ü",
                null,
                "user.created",
                "/user-service",
                Instant.parse("2024-02-29T12:34:56.123456Z"),
                Map.of("traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", "tracestate", "a=b"));
        var order = new OutgoingMessage("", "inventory.commands", properties, body);
        var event = new OutgoingMessage("user.events", "user.created", properties.headers(Map.of()), new byte[0]);
        var stored =
                List.of(new PendingMessage(order, "ada \\'\"{}, ünï", true), new PendingMessage(event, null, false));

        transact(fixture(), connection -> {
            fixture().store().outbox().outbox().add(connection, stored);
            return true;
        });

        var rows = relay.all();
        assertThat(rows).hasSize(2).allSatisfy(row -> {
            assertThat(row.attempts()).isZero();
            assertThat(row.behind()).isNull();
        });
        for (var sent : stored) {
            var came = rows.stream()
                    .filter(row -> row.pending().mustRoute() == sent.mustRoute())
                    .findFirst()
                    .orElseThrow();
            assertThat(came.lane()).isEqualTo(Lane.of(sent.subject(), "id-1"));
            assertThat(came.pending().subject()).isEqualTo(sent.subject());
            var message = came.pending().message();
            assertThat(message.exchange()).isEqualTo(sent.message().exchange());
            assertThat(message.routingKey()).isEqualTo(sent.message().routingKey());
            assertThat(message.properties()).isEqualTo(sent.message().properties());
            assertThat(message.body()).isEqualTo(sent.message().body());
        }
    }

    @Test
    default void rows_of_one_lane_keep_their_order() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var texts = new ArrayList<String>();
        for (int i = 0; i < 200; i++) texts.add("m" + i);

        publish(fixture(), "ada", texts.toArray(String[]::new));

        var rows = relay.all();
        assertThat(texts(rows)).isEqualTo(texts);
        assertThat(rows).extracting(OutboxRecord::id).isSorted().doesNotHaveDuplicates();
    }

    @Test
    default void one_claim_takes_from_many_lanes() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        for (int i = 0; i < 300; i++) publish(fixture(), "subject-" + i, "m" + i);

        var rows = relay.all();

        assertThat(rows).hasSize(300);
        assertThat(rows.stream().map(OutboxRecord::lane).distinct().count()).isGreaterThan(Lane.COUNT / 2);
    }

    @Test
    default void rows_up_to_the_position_do_not_return() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two");
        var seen = relay.all();
        publish(fixture(), "ada", "three");

        var claim = relay.claim(relay.position("ada", seen.getLast().id()));

        assertThat(texts(claim.rows())).containsExactly("three");
        assertThat(claim.complete()).isTrue();
    }

    @Test
    default void rows_requested_by_id_come_before_new_ones() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three");
        var seen = relay.all();
        publish(fixture(), "ada", "four");

        var claim = relay.claim(relay.position(
                "ada", seen.get(2).id(), seen.get(1).id(), seen.get(0).id()));

        assertThat(texts(claim.rows())).containsExactly("one", "two", "four");
        assertThat(claim.complete()).isTrue();
    }

    @Test
    default void rows_in_a_swept_range_are_returned() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three", "four");
        var seen = relay.all();
        publish(fixture(), StoreSteps.subjectOfAnotherLane("ada"), "another's 1", "another's 2", "another's 3");
        var sweep = new Sweep(seen.get(0).id(), seen.get(2).id());

        var claim = relay.claim(
                relay.position("ada", seen.get(3).id(), sweep, seen.get(1).id()));

        assertThat(texts(claim.rows())).containsExactly("two", "three");
        assertThat(claim.complete()).isTrue();
    }

    /** H21. The lower id belongs to a transaction that began before the higher one's. */
    @Test
    default void a_lower_id_that_commits_later_is_not_lost() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        try (var late = begin(fixture())) {
            add(fixture(), late, "ada", "lower id, later commit");
            publish(fixture(), "ada", "higher id");

            comesLate(relay, late);
        }
    }

    /** H21. Transactions and their rows can get their ids in different orders. */
    @Test
    default void a_younger_transactions_lower_id_is_not_lost() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        try (var older = begin(fixture());
                var younger = begin(fixture())) {
            add(fixture(), older, StoreSteps.subjectOfAnotherLane("ada"), "makes it the older one");
            add(fixture(), younger, "ada", "lower id, later commit");
            add(fixture(), older, "ada", "higher id");
            older.commit();

            comesLate(relay, younger);
        }
    }

    /** Checks that no snapshot rules out the row before its commit, and that a claim by id finds it afterwards. */
    private static void comesLate(Claimant relay, Connection late) throws Exception {
        var first = relay.claim(relay.position("ada", 0));
        assertThat(texts(first.rows())).containsExactly("higher id");
        long seen = first.rows().getFirst().id();

        var meanwhile = relay.claim(relay.position("ada", seen, below(seen)));
        assertThat(meanwhile.rows()).isEmpty();
        assertThat(meanwhile.xmin())
                .as("the oldest open transaction is older than %d", first.xmax())
                .isLessThan(first.xmax());
        late.commit();

        assertThat(texts(relay.claim(relay.position("ada", seen, below(seen))).rows()))
                .containsExactly("lower id, later commit");
    }

    private static Long[] below(long id) {
        return LongStream.range(1, id).boxed().toArray(Long[]::new);
    }

    @Test
    default void a_gap_after_a_rollback_is_recognized_eventually() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        long seen;
        long xmax;
        try (var connection = begin(fixture())) {
            add(fixture(), connection, "ada", "given up");
            publish(fixture(), "ada", "higher id");
            var first = relay.claim(relay.position("ada", 0));
            seen = first.rows().getFirst().id();
            xmax = first.xmax();
            connection.rollback();
        }

        eventually()
                .untilAsserted(() -> assertThat(relay.claim(relay.position("ada", seen, below(seen))))
                        .satisfies(claim -> {
                            assertThat(claim.rows()).isEmpty();
                            assertThat(claim.complete()).isTrue();
                            assertThat(claim.xmin()).isGreaterThanOrEqualTo(xmax);
                        }));
    }

    @Test
    default void removed_rows_are_gone_and_counted_once() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        publish(fixture(), "ada", "one", "two", "three");
        var rows = relay.all();

        assertThat(relay.remove(rows.get(0), rows.get(2))).isEqualTo(2);
        assertThat(relay.remove(rows.get(0), rows.get(2))).as("once more").isZero();

        assertThat(texts(relay.all())).containsExactly("two");
    }

    @Test
    default void instances_receive_each_others_signals() throws Exception {
        var here = fixture().store().outbox().signal();
        var there = fixture().store().outbox().signal();
        var heard = new AtomicInteger();
        var listening = List.of(here.listen(heard::incrementAndGet), there.listen(() -> {}));
        try {
            eventually().until(() -> {
                there.send();
                return heard.get() > 2; // one signal may be left over
            });
        } finally {
            listening.forEach(OutboxSignal.Listening::close);
        }
    }

    @Test
    default void a_signal_reaches_the_listeners_of_its_lanes() throws Exception {
        var here = fixture().store().outbox().signal();
        var there = fixture().store().outbox().signal();
        long lanes = 1L | 1L << (Lane.COUNT - 1);
        var heard = new AtomicInteger();
        var listening = List.of(
                here.listenForLanes(named -> heard.addAndGet((named & lanes) == lanes ? 1 : 0)),
                there.listenForLanes(named -> {}));
        try {
            eventually().until(() -> {
                there.sendForLanes(lanes);
                return heard.get() > 2; // one signal may be left over
            });
        } finally {
            listening.forEach(OutboxSignal.Listening::close);
        }
    }

    @Test
    default void the_view_counts_pending_rows_and_shows_their_age() throws Exception {
        var view = fixture().store().outboxView();
        assertThat(view.status().pending()).isZero();
        assertThat(view.status().oldest()).isNull();
        assertThat(view.status().held()).isEmpty();

        publish(fixture(), "ada", "one", "two");

        eventually()
                .untilAsserted(() ->
                        assertThat(view.status().oldest()).isNotNull().isBetween(StoreSteps.SHORT, StoreSteps.LONG));
        assertThat(view.status().pending()).isEqualTo(2);
    }

    @Test
    default void the_subject_or_the_id_determines_the_lane() throws Exception {
        var relay = Claimant.ofAllLanes(fixture());
        var without = new PendingMessage(message("ada", "no order").message(), null, false);
        transact(fixture(), connection -> {
            fixture().store().outbox().outbox().add(connection, List.of(message("ada", "order"), without));
            return true;
        });

        assertThat(relay.all())
                .extracting(
                        row -> row.lane() + new String(row.pending().message().body(), UTF_8))
                .containsExactlyInAnyOrder(lane("ada") + "order", Lane.of(null, "no order") + "no order");
    }
}
