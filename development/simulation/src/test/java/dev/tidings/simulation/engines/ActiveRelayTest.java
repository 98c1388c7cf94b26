package dev.tidings.simulation.engines;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.RelaySettings;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One relay does all the work, and others join only while it is behind. All times are simulated. */
class ActiveRelayTest {
    private static final RelaySettings SMALL_BATCHES = Stage.RELAY.batch(20);

    private final RelayStage relays = new RelayStage();
    private final Stage stage = relays.stage();

    @Test
    void the_first_relay_publishes_for_all_instances() {
        relays.start("one");
        stage.passes(ofSeconds(1));
        var two = relays.start("two").instance();
        relays.start("three");
        stage.passes(ofSeconds(30));

        relays.publish(two, 400);

        assertThat(relays.by("one")).isEqualTo(400);
        assertThat(stage.called("Lanes.take")).hasSize(1);
    }

    @Test
    void others_join_a_relay_that_stays_behind_and_leave_afterwards() {
        var two = besideSlowRelay();

        relays.publish(two, 600);
        assertThat(relays.by("two")).isPositive();
        assertThat(relays.sent()).hasSize(600);

        stage.passes(ofSeconds(70));
        relays.sent().clear();
        relays.publish(two, 40);
        assertThat(relays.by("one")).isEqualTo(40);
    }

    @Test
    void short_backlogs_move_no_lanes() {
        var two = besideSlowRelay();

        for (int burst = 0; burst < 5; burst++) {
            relays.publish(two, 40);
            stage.passes(ofSeconds(5));
        }

        assertThat(stage.called("Lanes.release")).isEmpty();
    }

    @Test
    void the_lanes_come_together_when_the_last_relay_that_is_behind_has_gone() {
        var behind = relays.startBehind("behind").instance();
        var one = relays.start("one").instance();
        relays.start("two");
        stage.passes(ofSeconds(30));
        relays.publish(one, 200);
        assertThat(publishers()).hasSize(3);

        behind.close();
        stage.passes(ofSeconds(5));
        relays.sent().clear();
        relays.publish(one, 200);

        assertThat(publishers()).hasSize(1);
    }

    @Test
    void a_relay_without_a_broker_leaves_free_lanes_to_one_that_can_publish() {
        var active = relays.start("active").instance();
        stage.passes(ofSeconds(1));
        var cutOff = relays.start("cut off");
        stage.passes(ofSeconds(5));
        cutOff.cutOff(true);
        active.close();
        stage.until(() -> !active.isAlive());
        var healthy = relays.start("healthy").instance();
        stage.passes(ofSeconds(1));
        var before = stage.now();

        relays.publish(healthy, 40);

        assertThat(relays.sent().getFirst().at().minus(before)).isLessThan(ofSeconds(3));
    }

    @Test
    void a_relay_that_gets_no_confirms_holds_up_only_its_share() {
        var two = besideSlowRelay();
        relays.answers(what ->
                relays.sent().getLast().instance().equals("one") ? new PublishOutcome.Unknown(ofSeconds(10)) : null);

        two.transacts(tx -> {
            for (int door = 0; door < 200; door++) tx.publish(new Stage.BellPressed("door" + door, 1));
        });
        stage.passes(ofSeconds(30));

        assertThat(relays.by("two")).isPositive();
    }

    @Test
    void a_relay_that_gives_lanes_away_keeps_those_whose_unconfirmed_copies_may_still_arrive() {
        var two = besideSlowRelay();
        relays.answers(what ->
                relays.sent().getLast().instance().equals("one") ? new PublishOutcome.Unknown(ofSeconds(10)) : null);

        two.transacts(tx -> {
            for (int door = 0; door < 8; door++) tx.publish(new Stage.BellPressed("door" + door, 1));
        });
        stage.passes(ofSeconds(30));

        assertThat(stage.called("Lanes.release")).isNotEmpty();
        assertThat(relays.by("two")).isZero();
    }

    @Test
    void a_row_without_a_confirm_leaves_as_soon_as_an_alarm_of_the_broker_has_ended() {
        var one = relays.start("one");
        stage.passes(ofSeconds(1));
        relays.answers(what -> {
            one.block(true);
            return new PublishOutcome.Unknown(ofSeconds(5));
        });
        one.instance().transacts(tx -> tx.schedule(Duration.ZERO, new Stage.BellPressed("door", 1)));
        stage.passes(ofSeconds(2));
        assertThat(relays.sent()).hasSize(1);

        relays.answers(what -> null);
        one.block(false);
        stage.passes(ofSeconds(3));

        assertThat(relays.pending()).isZero();
    }

    private List<String> publishers() {
        return relays.sent().stream().map(RelayStage.Sent::instance).distinct().toList();
    }

    private Stage.Instance besideSlowRelay() {
        relays.start("one", SMALL_BATCHES);
        stage.passes(ofSeconds(1));
        var two = relays.start("two", SMALL_BATCHES).instance();
        stage.passes(ofSeconds(10));
        relays.answersTake(ofSeconds(1));
        return two;
    }
}
