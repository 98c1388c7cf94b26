package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.simulation.engines.Stage.BellPressed;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which instance publishes which messages. */
class LanesTest {

    private static final BellPressed NORTH = new BellPressed("north", 1);

    private final RelayStage relays = new RelayStage();
    private final Stage stage = relays.stage();

    @Test
    void slow_answers_do_not_cost_a_relay_its_lanes() {
        var one = relays.start("one").instance();
        relays.start("two");
        stage.passes(ofSeconds(30));
        relays.answersTake(ofSeconds(40));

        one.transacts(tx -> IntStream.range(0, 40)
                .forEach(door ->
                        tx.publishAll(List.of(new BellPressed("door" + door, 1), new BellPressed("door" + door, 2)))));
        stage.until(() -> relays.pending() == 0);

        assertThat(relays.sent()).hasSize(80);
        assertThat(relays.received()).hasSize(80);
    }

    @Test
    void slow_publishes_do_not_cost_a_relay_its_lanes() {
        var one = relays.start("one").instance();
        relays.startBehind("two");
        stage.passes(ofSeconds(30));
        relays.publishingTakes(ofSeconds(1));

        one.transacts(tx -> IntStream.range(0, 40).forEach(door -> tx.publish(new BellPressed("door" + door, 1))));
        stage.until(() -> relays.pending() == 0);

        assertThat(relays.sent()).hasSize(40);
        assertThat(stage.called("OutboxRecords.remove"))
                .as("each relay removes its rows in one call")
                .hasSize(2);
    }

    @Test
    void a_short_database_outage_keeps_the_lanes() {
        var one = relays.start("one").instance();
        relays.start("two");
        stage.passes(ofSeconds(30));
        relays.answersTake(ofSeconds(40));
        one.transacts(tx -> {
            for (int door = 0; door < 40; door++) tx.publish(new BellPressed("door" + door, 1));
        });
        stage.until(() -> relays.sent().size() == 40);

        relays.start("three"); // would send lost messages again
        stage.silence("Lanes.renew");
        stage.passes(ofSeconds(3));
        stage.heal();

        stage.until(() -> relays.pending() == 0);
        assertThat(relays.sent()).hasSize(40);
    }

    @Test
    void lanes_taken_without_an_answer_are_still_relayed() {
        stage.loseAnswers("Lanes.take");
        var one = relays.start("one").instance();
        stage.passes(ofSeconds(1));
        stage.heal();

        relays.publish(one, 100);

        assertThat(relays.by("one")).isEqualTo(100);
        assertThat(stage.now()).isLessThan(ofSeconds(6));
    }

    @Test
    void a_relay_sends_nothing_after_losing_its_lanes() {
        var one = relays.start("one").instance();
        relays.answersTake(ofSeconds(20));
        one.transacts(tx -> tx.publishAll(List.of(NORTH, new BellPressed("north", 2))));
        stage.until(() -> relays.sent().size() == 1);

        stage.silence("Lanes.renew");
        stage.passes(ofSeconds(30));

        assertThat(relays.sent()).hasSize(1);
        stage.heal();
        stage.until(() -> relays.pending() == 0);
        assertThat(relays.received())
                .extracting(BellPressed::time)
                .startsWith(1)
                .endsWith(2);
    }

    @Test
    void beside_a_relay_that_is_behind_instances_share_the_lanes_after_each_change() {
        var one = relays.start("one");
        var two = relays.startBehind("two");
        stage.passes(ofSeconds(30));

        relays.publish(one.instance(), 400);
        assertThat(relays.by("one")).isBetween(150, 250);

        one.instance().close();
        stage.passes(ofSeconds(3));
        relays.sent().clear();
        relays.publish(two.instance(), 100);
        assertThat(relays.by("two")).isEqualTo(100);

        relays.start("three");
        stage.passes(ofSeconds(10));
        relays.sent().clear();
        relays.publish(two.instance(), 400);
        assertThat(relays.by("three")).isBetween(150, 250);
    }

    @Test
    void another_relay_sends_the_messages_of_a_closed_one() {
        var one = relays.start("one").instance();
        relays.start("two");
        stage.passes(ofSeconds(30));
        one.closesAndLives();
        stage.passes(ofSeconds(10));
        int moves = stage.called("DueWork.find").size();
        stage.passes(ofSeconds(100));
        assertThat(stage.called("DueWork.find").size() - moves)
                .as("by one only")
                .isBetween(99, 101);
        var before = stage.now();

        relays.publishEach(one, 20);

        assertThat(relays.by("two")).isEqualTo(20);
        assertThat(relays.sent().getLast().at().minus(before)).isLessThan(ofMillis(50));
    }

    @Test
    void the_lanes_of_a_closed_relay_move_at_once() {
        var one = relays.start("one").instance();
        var two = relays.start("two").instance();
        relays.start("three");
        stage.passes(ofMillis(60_500));
        one.close();
        var before = stage.now();

        relays.publish(two, 100);

        assertThat(relays.sent().getLast().at().minus(before)).isLessThan(ofMillis(50));
    }

    /** Three relays hold 22, 22 and 20 lanes. */
    @Test
    void a_relay_with_the_smaller_share_stops_hurrying() {
        for (var name : List.of("one", "two", "three")) relays.startBehind(name);
        stage.passes(ofMinutes(1));
        int before = stage.called("Lanes.renew").size();

        stage.passes(ofMinutes(1));

        assertThat(stage.called("Lanes.renew").size() - before).isBetween(87, 93);
    }

    @Test
    void each_relay_takes_only_its_share_of_free_lanes() {
        var one = relays.start("one").instance();
        relays.startBehind("two");
        relays.start("three");
        stage.passes(ofMinutes(1));
        int before = stage.called("Lanes.release").size();

        one.close();
        stage.passes(ofMinutes(1));

        assertThat(stage.called("Lanes.release")).hasSize(before);
        int takes = stage.called("Lanes.take").size();
        stage.passes(ofMinutes(1));
        assertThat(stage.called("Lanes.take")).as("it does not ask for more").hasSize(takes);
    }

    @Test
    void scheduled_messages_leave_on_time_from_any_relay() {
        var one = relays.start("one").instance();
        relays.startBehind("two");
        stage.passes(ofSeconds(30));
        one.transacts(tx -> {
            for (int door = 0; door < 100; door++)
                tx.schedule(stage.time().plusSeconds(10), new BellPressed("door" + door, 1));
        });

        stage.until(() -> relays.sent().size() == 100);

        assertThat(stage.now()).isBetween(ofSeconds(40), ofSeconds(40).plusMillis(50));
    }

    @Test
    void lanes_of_a_dead_relay_move_after_its_lease() {
        var one = relays.start("one");
        var two = relays.start("two");
        stage.passes(ofSeconds(30));
        one.instance().kill();
        var died = stage.now();

        relays.publish(two.instance(), 100);

        assertThat(relays.by("two")).isEqualTo(100);
        assertThat(stage.now().minus(died)).isBetween(ofSeconds(4), ofMillis(8_500));
    }

    @Test
    void a_relay_without_its_broker_gives_up_its_lanes() {
        var one = relays.start("one");
        var two = relays.startBehind("two");
        stage.passes(ofSeconds(30));
        one.cutOff(true);
        var since = stage.now();

        relays.publish(two.instance(), 100);

        assertThat(relays.by("two")).isEqualTo(100);
        assertThat(stage.now().minus(since)).isBetween(ofSeconds(6), ofSeconds(12));
        stage.passes(ofSeconds(20));
        var before = stage.now();
        relays.publishEach(one.instance(), 20);
        assertThat(relays.sent().getLast().at().minus(before))
                .as("its own messages leave at once")
                .isLessThan(ofMillis(50));
        one.cutOff(false);
        stage.passes(ofSeconds(20));
        relays.sent().clear();
        relays.publish(two.instance(), 400);
        assertThat(relays.by("one")).isBetween(150, 250);
    }

    @Test
    void short_broker_outages_do_not_move_lanes() {
        var one = relays.start("one");
        relays.startBehind("two");
        stage.passes(ofSeconds(30));

        one.cutOff(true);
        stage.passes(ofSeconds(5));
        one.cutOff(false);
        stage.passes(ofSeconds(5));
        one.cutOff(true);
        stage.passes(ofSeconds(5));
        one.cutOff(false);

        relays.publish(one.instance(), 400);
        assertThat(relays.by("one")).as("it kept its lanes").isBetween(150, 250);
    }

    @Test
    void a_committed_message_leaves_at_once_from_any_relay() {
        var one = relays.start("one").instance();
        relays.startBehind("two");
        stage.passes(ofMinutes(1));
        var before = stage.now();

        relays.publish(one, 100);

        assertThat(relays.sent().getLast().at().minus(before)).isLessThan(ofMillis(50));
    }
}
