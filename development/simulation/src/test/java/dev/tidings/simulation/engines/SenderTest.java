package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Correlation;
import dev.tidings.PublishOptions;
import dev.tidings.RelaySettings;
import dev.tidings.Tidings;
import dev.tidings.TidingsException;
import dev.tidings.internal.publish.Copy;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.Reservation;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.simulation.PortStub;
import dev.tidings.simulation.Reservations;
import dev.tidings.simulation.engines.RelayStage.Repaired;
import dev.tidings.simulation.engines.RelayStage.Sent;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.Instance;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import dev.tidings.testkit.internal.simulation.SimulatedStore;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The instance that commits a message also sends it. Times are simulated. */
class SenderTest {

    private static final BellPressed FIRST = new BellPressed("front", 1);
    private static final BellPressed SECOND = new BellPressed("front", 2);
    private static final BellPressed THIRD = new BellPressed("front", 3);

    private final RelayStage relays = new RelayStage();
    private final Stage stage = relays.stage();

    SenderTest() {
        stage.adaptStores(UnaryOperator.identity());
    }

    @Test
    void a_frozen_instance_is_not_overtaken_by_another_with_the_same_subject() {
        var active = start("active");
        var frozen = start("frozen");

        commits(frozen, () -> frozen.freezes(ofSeconds(10)), FIRST);
        commits(active, SECOND);
        stage.passes(ofSeconds(15));

        assertThat(sent()).containsExactly(FIRST, SECOND);
    }

    @Test
    void the_relay_sends_the_message_of_an_instance_that_died_after_its_commit() {
        start("active");
        var dying = start("dying");

        commits(dying, dying::dies, FIRST);
        stage.passes(ofSeconds(10));

        assertThat(sent()).containsExactly(FIRST);
        assertThat(marked(Copy.FIRST)).isEmpty();
        assertThat(marked(Copy.REPEATED)).isEmpty();
    }

    @Test
    void a_confirm_that_outlasts_the_reservation_causes_no_second_copy() {
        relays.answersTake(ofSeconds(15));

        commits(start("one"), FIRST);
        drain();

        assertThat(sent()).containsExactly(FIRST);
    }

    /** Confirms take ever longer, up to twelve seconds. Messages come in bursts at first, and then without a pause. */
    @Test
    void an_overloaded_broker_gets_no_message_twice() {
        var instances = List.of(start("one"), start("two"));

        for (int i = 0; i < 300; i++) {
            relays.answersTake(ofMillis(40L * i));
            commits(instances.get(i % 2), new BellPressed("door" + i % 75, i));
            stage.passes(ofMillis(19));
            if (i < 200 && i % 10 == 9) drain();
        }
        drain();

        assertThat(sent()).hasSize(300).doesNotHaveDuplicates();
        assertThat(marked(Copy.FIRST)).as("the relay takes over").hasSizeBetween(200, 220);
    }

    @Test
    void a_blocked_broker_holds_up_no_caller_and_keeps_only_a_batch_in_memory() {
        assertThat(reservedOfFiftyWhileBlocked(Stage.RELAY.batch(10))).isEqualTo(10);
    }

    @Test
    void a_blocked_broker_keeps_only_the_bytes_of_a_batch_in_memory() {
        int body = 36; // the simulation's format writes only the id

        assertThat(reservedOfFiftyWhileBlocked(Stage.RELAY.batchBytes(30L * body)))
                .isEqualTo(30);
    }

    private int reservedOfFiftyWhileBlocked(RelaySettings settings) {
        var one = relays.start("one", settings).instance();
        stage.passes(ofSeconds(1));
        relays.publishingTakes(ofSeconds(30));
        var returned = new AtomicInteger();

        for (int i = 0; i < 50; i++) commits(one, returned::incrementAndGet, new BellPressed("door" + i, i));

        assertThat(returned).hasValue(50);
        assertThat(sent()).isEmpty();
        relays.publishingTakes(Duration.ZERO);
        drain();
        assertThat(sent()).hasSize(50).doesNotHaveDuplicates();
        return stage.called("Outbox.reserve").size();
    }

    @Test
    void messages_without_a_subject_leave_in_their_order_and_wait_for_no_confirm() {
        relays.answersTake(ofMillis(100));

        commits(start("one"), new Repaired(1), new Repaired(2), new Repaired(3));

        assertThat(marked(Copy.FIRST)).containsExactly(new Repaired(1), new Repaired(2), new Repaired(3));
    }

    @Test
    void messages_without_a_subject_keep_their_order_if_only_the_first_is_reserved() {
        start("active");
        stage.adaptStores(SenderTest::reservingOnlyTheFirst);
        var slow = start("slow");

        commits(slow, () -> slow.freezes(ofMillis(500)), new Repaired(1), new Repaired(2), new Repaired(3));
        drain();

        assertThat(sent()).containsExactly(new Repaired(1), new Repaired(2), new Repaired(3));
        assertThat(marked(Copy.FIRST)).containsExactly(new Repaired(1));
    }

    private static StoreParts reservingOnlyTheFirst(StoreParts store) {
        var sound = store.outbox().outbox();
        return Reservations.with(store, PortStub.of(Outbox.class, sound, (method, real) -> {
            if (!method.equals("reserve")) return real.call();
            var connection = real.argument(0, Connection.class);
            var rows = ((List<?>) real.arguments()[1])
                    .stream().map(Reservation.class::cast).toList();
            sound.reserve(connection, rows.subList(0, 1));
            sound.add(
                    connection, rows.stream().skip(1).map(Reservation::message).toList());
            return null;
        }));
    }

    @Test
    void a_commit_without_an_answer_is_left_to_the_relay() {
        var one = start("one");

        stage.loseAnswers("Connection.commit");
        one.runs(tidings -> failsToCommit(tidings, FIRST));
        stage.passes(ofMillis(100));
        stage.silence("Connection.commit");
        one.runs(tidings -> failsToCommit(tidings, SECOND));
        stage.passes(ofMillis(100));

        assertThat(sent()).containsExactly(FIRST);
        assertThat(marked(Copy.FIRST)).isEmpty();
    }

    private static void failsToCommit(Tidings tidings, BellPressed bell) {
        assertThatThrownBy(() -> tidings.inTransaction(tx -> tx.publish(bell))).isInstanceOf(TidingsException.class);
    }

    @Test
    void a_row_that_an_unseen_savepoint_has_undone_is_not_sent() {
        start("one").transacts(tx -> {
            SimulatedStore.undoAtCommit(tx.connection());
            tx.publish(FIRST);
        });
        stage.passes(ofSeconds(5));

        assertThat(stage.called("Outbox.reserve")).hasSize(1);
        assertThat(sent()).isEmpty();
    }

    @Test
    void the_followers_of_a_refused_message_wait_for_it() {
        var one = start("one");
        relays.answersTake(ofMillis(10));
        relays.answers(what -> what.equals(FIRST) ? new PublishOutcome.Refused("full") : null);

        commits(one, FIRST, SECOND);
        stage.passes(ofSeconds(2));
        commits(one, THIRD);
        relays.answers(what -> null);
        drain();

        assertThat(relays.received()).containsExactly(FIRST, SECOND, THIRD);
    }

    @Test
    void a_follower_from_another_instance_waits_for_no_poll() {
        var active = start("active");
        var other = start("other");
        relays.answersTake(ofMillis(10));

        commits(other, FIRST);
        commits(active, SECOND);
        assertThat(sent()).containsExactly(FIRST);
        stage.passes(ofMillis(30));

        assertThat(sent()).containsExactly(FIRST, SECOND);
    }

    @Test
    void the_relay_reads_a_follower_only_when_it_comes_and_when_it_is_free() {
        var reads = new ArrayList<Object>();
        stage.adaptStores(store -> countingReads(store, reads));
        var active = start("active");
        var other = start("other");
        relays.answersTake(ofSeconds(1));
        commits(other, FIRST);
        relays.answersTake(Duration.ZERO);

        for (int i = 2; i <= 40; i++) commits(active, new BellPressed("front", i));
        commits(active, new BellPressed("back", 1));
        assertThat(sent()).containsExactly(FIRST, new BellPressed("back", 1));
        drain();

        assertThat(sent().stream()
                        .map(BellPressed.class::cast)
                        .filter(each -> each.door().equals("front")))
                .map(BellPressed::time)
                .hasSize(40)
                .isSorted();
        assertThat(reads).hasSizeBetween(39, 1 + 2 * 39);
    }

    private static StoreParts countingReads(StoreParts store, List<Object> reads) {
        var parts = store.outbox();
        var records = PortStub.of(OutboxRecords.class, parts.records(), (method, real) -> {
            var answer = real.call();
            if (answer instanceof OutboxRecords.Claim claim) reads.addAll(claim.rows());
            return answer;
        });
        return new ForwardingStore(store) {
            @Override
            public OutboxParts outbox() {
                return new OutboxParts(parts.outbox(), parts.schedule(), parts.lanes(), records, parts.signal());
            }
        };
    }

    @Test
    void a_closing_instance_sends_and_deletes_its_rows() {
        start("active");
        var closing = start("closing");
        relays.answersTake(ofMillis(200));

        commits(closing, FIRST, SECOND);
        closing.close();
        stage.until(() -> !closing.isAlive());

        assertThat(relays.pending()).isZero();
        assertThat(sent()).containsExactly(FIRST, SECOND);
    }

    @Test
    void a_closing_instance_leaves_a_row_without_a_confirm_to_others_when_its_copy_can_no_longer_arrive() {
        start("active");
        var closing = start("closing");
        relays.answersTake(ofSeconds(50));

        commits(closing, FIRST);
        closing.close();
        stage.until(() -> !closing.isAlive());
        stage.passes(ofSeconds(25));
        assertThat(relays.sent()).hasSize(1);
        stage.passes(ofSeconds(10));

        assertThat(relays.sent()).map(Sent::instance).containsExactly("closing", "active");
    }

    @Test
    void an_id_of_the_caller_gets_no_mark() {
        start("one").transacts(tx -> {
            tx.publish(FIRST, PublishOptions.none().id("own"));
            tx.publish(SECOND);
        });
        stage.passes(ofMillis(1));

        assertThat(sent()).containsExactly(FIRST, SECOND);
        assertThat(marked(Copy.FIRST)).containsExactly(SECOND);
    }

    @Test
    void an_expired_row_is_marked_as_repeated_for_a_broker_that_delivers_locally() {
        relays.deliversLocally(() -> {});
        var active = start("active");
        var dying = start("dying");

        commits(dying, dying::dies, FIRST);
        commits(active, SECOND);
        drain();

        assertThat(marked(Copy.REPEATED)).containsExactly(FIRST);
    }

    @Test
    void only_a_follower_asks_for_an_early_confirm() {
        var asked = new AtomicInteger();
        relays.deliversLocally(asked::incrementAndGet);
        relays.answersTake(ofMillis(100));
        var one = start("one");

        commits(one, FIRST);
        assertThat(asked).hasValue(0);
        commits(one, SECOND);

        assertThat(asked).hasPositiveValue();
    }

    /** The insert refuses a row that is 1,000 ids above its lane's floor, and the relay sees few rows that would move it. */
    @Test
    void a_busy_lane_stays_with_the_sender() {
        var one = start("one");

        for (int i = 0; i < 1_500; i++) {
            commits(one, new BellPressed("front", i));
            stage.passes(ofMillis(49));
        }

        assertThat(sent()).hasSize(1_500);
        assertThat(marked(Copy.FIRST)).hasSizeGreaterThan(1_300);
    }

    @Test
    void a_message_whose_cause_or_chain_has_waited_joins_the_batches_of_the_relay() {
        var one = start("one");
        var old = new AtomicReference<>("");
        one.runs(
                tidings -> tidings.inTransaction(tx -> old.set(tx.publish(FIRST).id())));
        stage.passes(ofMillis(100));
        Consumer<Correlation> follows = cause -> {
            one.runs(tidings -> tidings.inTransaction(
                    tx -> tx.publish(SECOND, PublishOptions.none().correlation(cause))));
            stage.passes(ofSeconds(1));
        };

        follows.accept(new Correlation(old.get(), old.get(), null, null));
        follows.accept(new Correlation("request", old.get(), null, null));
        follows.accept(new Correlation(old.get(), "foreign", null, null));

        assertThat(sent()).hasSize(4);
        assertThat(marked(Copy.FIRST)).containsExactly(FIRST, SECOND);
    }

    /** The first instance gets all lanes. */
    private Instance start(String name) {
        var instance = relays.start(name).instance();
        stage.passes(ofSeconds(1));
        return instance;
    }

    private void commits(Instance instance, Record... events) {
        commits(instance, () -> {}, events);
    }

    /** @param then runs after the commit, before any other thread */
    private void commits(Instance instance, Runnable then, Record... events) {
        instance.runs(tidings -> {
            tidings.inTransaction(tx -> {
                for (var event : events) tx.publish(event);
            });
            then.run();
        });
        stage.passes(ofMillis(1));
    }

    private void drain() {
        stage.until(() -> relays.pending() == 0);
    }

    private List<Object> sent() {
        return relays.sent().stream().map(Sent::what).toList();
    }

    private List<Object> marked(Copy copy) {
        return relays.sent().stream()
                .filter(each -> copy.marks(each.properties()))
                .map(Sent::what)
                .toList();
    }
}
