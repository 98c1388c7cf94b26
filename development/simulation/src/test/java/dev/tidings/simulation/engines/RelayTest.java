package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.RelaySettings;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.simulation.engines.RelayStage.Repaired;
import dev.tidings.simulation.engines.RelayStage.Sent;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When committed messages leave, and in which order. */
class RelayTest {

    private static final BellPressed NORTH = new BellPressed("north", 1);

    private static final Duration IDLE_POLL = Stage.RELAY.idlePoll();

    private static final RelaySettings RELAY_OF_TENS =
            RelaySettings.DEFAULT.batch(10).poll(ofMillis(200), ofSeconds(3));

    private final RelayStage relays = new RelayStage();
    private final Stage stage = relays.stage();

    @Test
    void only_messages_of_one_subject_wait_for_each_other() {
        var one = relays.start("one").instance();
        relays.answersTake(ofSeconds(1));

        one.transacts(tx -> {
            tx.publishAll(List.of(NORTH, new BellPressed("north", 2), new BellPressed("south", 3)));
            tx.publishAll(List.of(new Repaired(4), new Repaired(5), new BellPressed("north", 6)));
        });
        stage.until(() -> relays.sent().size() == 6);

        assertThat(relays.sent().subList(0, 4))
                .extracting(Sent::what)
                .containsExactlyInAnyOrder(NORTH, new BellPressed("south", 3), new Repaired(4), new Repaired(5));
        assertThat(relays.sent().subList(4, 6))
                .extracting(Sent::what)
                .containsExactly(new BellPressed("north", 2), new BellPressed("north", 6));
        assertThat(relays.sent().get(3).at()).isEqualTo(relays.sent().get(0).at());
        assertThat(relays.sent().get(5).at().minus(relays.sent().get(0).at())).isEqualTo(ofSeconds(2));
        stage.until(() -> relays.pending() == 0);
        assertThat(stage.called("OutboxRecords.remove")).as("all at once").hasSize(1);
    }

    @Test
    void a_lone_message_costs_one_claim_and_one_removal() {
        var one = relays.start("one").instance();
        stage.passes(ofMillis(10_500));
        int before = stage.called("OutboxRecords.claim").size();

        relays.publish(one, 1);
        stage.passes(ofMillis(1));

        assertThat(stage.called("OutboxRecords.claim")).hasSize(before + 1);
        assertThat(stage.called("OutboxRecords.remove")).hasSize(1);
    }

    @Test
    void a_refused_message_delays_only_its_subject() {
        var one = relays.start("one").instance();
        relays.answers(
                what -> what.equals(NORTH) && stage.now().isZero() ? new PublishOutcome.Refused("not today") : null);

        one.transacts(tx -> tx.publishAll(
                List.of(NORTH, new BellPressed("north", 2), new BellPressed("north", 3), new BellPressed("south", 4))));
        stage.until(() -> relays.received().size() == 4);

        assertThat(relays.received().getFirst().door()).isEqualTo("south");
        assertThat(relays.sent().stream()
                        .map(each -> (BellPressed) each.what())
                        .filter(bell -> bell.door().equals("north")))
                .extracting(BellPressed::time)
                .containsExactly(1, 1, 2, 3);
    }

    @Test
    void repeated_refusals_double_the_delay() {
        var one = relays.start("one").instance();
        relays.answers(what -> what.equals(NORTH) && stage.now().compareTo(ofSeconds(10)) < 0
                ? new PublishOutcome.Refused("not today")
                : null);
        one.transacts(tx -> tx.publish(NORTH));
        stage.passes(ofSeconds(2));

        one.transacts(tx -> tx.publishAll(List.of(new BellPressed("north", 2), new BellPressed("south", 3))));
        stage.passes(ofMillis(10));
        one.transacts(tx -> tx.publish(new BellPressed("north", 4)));
        stage.until(() -> relays.received().size() == 4);

        assertThat(relays.received()).extracting(BellPressed::time).containsExactly(3, 1, 2, 4);
        var tries = relays.sent().stream()
                .filter(each -> each.what().equals(NORTH))
                .map(Sent::at)
                .toList();
        assertThat(tries).hasSize(5);
        for (int i = 0; i < 4; i++)
            assertThat(tries.get(i + 1).minus(tries.get(i)))
                    .isBetween(ofSeconds(1L << i), ofSeconds(1L << i).plus(IDLE_POLL));
        assertThat(relays.sent()).hasSize(tries.size() + 3);
    }

    @Test
    void many_lanes_are_served_in_turn() {
        var one = relays.start("one", RELAY_OF_TENS).instance();
        one.transacts(tx -> {
            for (int time = 0; time < 50; time++)
                for (int door = 0; door < 20; door++) tx.publish(new BellPressed("door" + door, time));
        });

        stage.until(() -> relays.sent().size() >= 1_000);

        assertThat(relays.sent().subList(0, 200).stream()
                        .map(each -> ((BellPressed) each.what()).door())
                        .distinct())
                .as("in the first twenty batches")
                .hasSizeGreaterThan(8);
        assertThat(stage.called("Lanes.renew").size())
                .as("not one for each batch")
                .isLessThan(5);
    }

    @Test
    void an_unanswered_message_is_repeated_before_later_ones() {
        var one = relays.start("one").instance();
        relays.answers(what -> relays.sent().size() == 1 ? new PublishOutcome.Unknown(ofSeconds(5)) : null);

        one.transacts(tx -> tx.publishAll(List.of(NORTH, new BellPressed("north", 2))));
        stage.until(() -> relays.received().size() == 2);

        assertThat(relays.sent()).extracting(Sent::what).containsExactly(NORTH, NORTH, new BellPressed("north", 2));
        assertThat(relays.sent().get(1).at()).isGreaterThanOrEqualTo(ofSeconds(1));
    }

    @Test
    void a_lost_connection_repeats_the_message_at_once() {
        var one = relays.start("one").instance();
        relays.answers(what -> relays.sent().size() == 1 ? new PublishOutcome.Unknown(Duration.ZERO) : null);

        one.transacts(tx -> tx.publishAll(List.of(NORTH, new BellPressed("north", 2))));
        stage.until(() -> relays.received().size() == 2);

        assertThat(relays.sent()).extracting(Sent::what).containsExactly(NORTH, NORTH, new BellPressed("north", 2));
        assertThat(relays.sent().getLast().at()).isLessThan(ofSeconds(1));
        assertThat(stage.called("OutboxRecords.hold")).isEmpty();
    }

    @Test
    void a_database_failure_triggers_a_renewal_of_the_lanes() {
        relays.start("one");
        stage.passes(ofSeconds(10));
        stage.silence("OutboxRecords.claim");
        int failed = stage.called("OutboxRecords.claim").size();
        stage.until(() -> stage.called("OutboxRecords.claim").size() > failed);
        stage.heal();
        int asked = stage.called("Lanes.renew").size();

        stage.until(() -> stage.called("OutboxRecords.claim").size() > failed + 1);

        assertThat(stage.called("Lanes.renew")).hasSize(asked + 1);
    }

    @Test
    void a_row_that_cannot_be_removed_is_sent_again() {
        var one = relays.start("one").instance();
        stage.silence("OutboxRecords.remove");
        one.transacts(tx -> tx.publish(NORTH));
        stage.until(() -> relays.sent().size() == 3);

        stage.heal();

        stage.until(() -> relays.pending() == 0);
        assertThat(relays.received()).hasSize(1);
    }

    @Test
    void a_scheduled_message_leaves_on_time() {
        var one = relays.start("one").instance();
        stage.passes(ofSeconds(10));
        var due = stage.now().plus(ofMillis(10_500));
        one.transacts(tx -> {
            tx.schedule(stage.time().plusMillis(10_500), NORTH);
            tx.schedule(stage.time().plusMillis(10_501), new BellPressed("south", 2));
        });

        stage.until(() -> relays.received().size() == 2);

        assertThat(relays.sent().get(0).at().minus(due)).isBetween(Duration.ZERO, ofMillis(5));
        assertThat(relays.sent().get(1).at().minus(due)).isBetween(ofMillis(1), ofMillis(5));
    }

    @Test
    void many_scheduled_messages_leave_without_a_pause() {
        var one = relays.start("one").instance();
        one.transacts(tx -> {
            for (int i = 0; i < 1_100; i++) tx.schedule(stage.time().plusSeconds(10), new Repaired(i));
        });

        stage.until(() -> relays.sent().size() == 1_100);

        assertThat(relays.sent().getLast().at().minus(relays.sent().getFirst().at()))
                .isLessThan(ofMillis(50));
    }

    @Test
    void the_schedule_is_polled_every_ten_seconds_while_the_shared_query_finds_nothing() {
        relays.start("one");
        stage.passes(ofSeconds(100));

        assertThat(stage.called("Schedule.move")).hasSizeBetween(9, 11);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 300, 600, 900})
    void a_row_without_a_signal_leaves_within_a_second(int millis) {
        var one = relays.start("one", RelaySettings.DEFAULT).instance();
        stage.passes(ofSeconds(14).plusMillis(millis));
        one.transacts(tx -> one.join(tx.connection()).publish(NORTH));

        stage.passes(ofMillis(1_010));

        assertThat(relays.sent()).hasSize(1);
    }

    @Test
    void the_schedule_is_polled_once_a_second_without_the_shared_query() {
        stage.silence("DueWork.find");
        relays.start("one");
        stage.passes(ofSeconds(10));
        int before = stage.called("Schedule.move").size();

        stage.passes(ofSeconds(100));

        assertThat(stage.called("Schedule.move").size() - before).isBetween(99, 101);
    }

    @Test
    void a_close_sends_messages_committed_just_before() {
        var one = relays.start("one").instance();
        stage.silence("OutboxRecords.claim");
        stage.passes(ofMinutes(1));
        one.transacts(tx -> tx.publishAll(List.of(NORTH, new BellPressed("south", 2))));
        stage.until(() -> relays.pending() == 2);
        stage.heal();
        var closedAt = stage.now();

        one.close();

        stage.until(() -> relays.sent().size() == 2);
        assertThat(stage.now().minus(closedAt)).isLessThan(ofMillis(10));
        stage.until(() -> relays.pending() == 0);
        assertThat(stage.called("Lanes.leave")).hasSize(1);
    }

    @Test
    void database_polls_slow_down_to_every_two_seconds() {
        var one = relays.start("one").instance();
        stage.passes(ofSeconds(10));
        stage.silence("OutboxRecords.claim");
        int before = stage.called("OutboxRecords.claim").size();
        for (int time = 1; time <= 20; time++) { // each commit wakes the relay
            one.transacts(tx -> tx.publish(NORTH));
            stage.passes(ofSeconds(1));
        }

        Stage.assertPauses(waits("OutboxRecords.claim", before), 50, 100, 200, 400, 800, 1_600, 2_000, 2_000);
        assertThat(stage.called("Lanes.renew").stream().filter(at -> at.compareTo(ofSeconds(10)) > 0))
                .as("it must find out which lanes it still has")
                .hasSizeGreaterThanOrEqualTo(14);
    }

    @Test
    void a_commit_wakes_only_the_relay_of_its_lane() {
        var instances = Stream.of("one", "two", "three", "four")
                .map(name -> relays.start(name).instance())
                .toList();
        stage.passes(ofMinutes(1));

        for (var instance : instances) {
            stage.passes(ofMillis(7));
            int before = stage.called("OutboxRecords.claim").size();

            instance.transacts(tx -> tx.publish(NORTH));
            stage.passes(ofMillis(2));
            assertThat(relays.sent()).hasSize(instances.indexOf(instance) + 1);
            assertThat(stage.called("OutboxRecords.claim")).hasSize(before + 1);
        }
    }

    @Test
    void behind_a_wide_gap_a_message_leaves_with_the_next_search() {
        var one = relays.start("one").instance();
        stage.passes(ofSeconds(10));
        one.transacts(tx -> {
            var held = Stream.generate(() -> pending("north")).limit(600).toList();
            stage.store().outbox().outbox().add(tx.connection(), held);
            one.waits(ofMinutes(1));
        });
        stage.passes(ofSeconds(1));

        for (int time = 1; time <= 20; time++) {
            var bell = new BellPressed("north", time);
            var before = stage.now();
            int sent = time;
            one.transacts(tx -> tx.publish(bell));
            stage.until(() -> relays.sent().size() == sent);
            assertThat(stage.now().minus(before)).isLessThan(ofMillis(70));
            stage.passes(ofMillis(590)); // the searches are 100 ms apart
        }
    }

    private static PendingMessage pending(String subject) {
        var properties = new MessageProperties(null, null, "open", null, null, null, null, null, Map.of());
        return new PendingMessage(new OutgoingMessage("", Stage.QUEUE, properties, new byte[0]), subject, false);
    }

    @Test
    void polls_slow_down_without_commits() {
        var one = relays.start("one").instance();
        stage.passes(ofMinutes(1));
        one.transacts(tx -> tx.publish(NORTH));
        stage.until(() -> relays.sent().size() == 1);
        assertThat(relays.sent().getFirst().at())
                .as("at once")
                .isLessThan(ofMinutes(1).plusMillis(5));
        assertThat(stage.called("OutboxSignal.send"))
                .as("there is no other instance to wake")
                .isEmpty();
        int before = stage.called("OutboxRecords.claim").size();

        stage.passes(ofMinutes(1));

        assertThat(waits("OutboxRecords.claim", before - 1)).startsWith(200L, 400L, 800L);
        assertThat(stage.called("OutboxRecords.claim").size() - before).isBetween(7, 11);
        assertThat(stage.called("Lanes.renew").stream().filter(at -> at.compareTo(ofMinutes(1)) > 0))
                .hasSizeBetween(28, 33);
    }

    private List<Long> waits(String port, int from) {
        var at = stage.called(port);
        return IntStream.range(from, at.size() - 1)
                .mapToObj(i -> at.get(i + 1).minus(at.get(i)).toMillis())
                .toList();
    }
}
