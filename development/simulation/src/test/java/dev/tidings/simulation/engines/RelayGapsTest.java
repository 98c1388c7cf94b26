package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.Lane;
import dev.tidings.simulation.engines.RelayStage.Sent;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.Instance;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The relay beside a transaction that has drawn ids and commits later. */
class RelayGapsTest {

    private static final int WIDE = 600;
    private static final BellPressed FIRST = new BellPressed("north", 1);
    private static final BellPressed SECOND = new BellPressed("north", 2);
    private static final BellPressed OTHER = new BellPressed("north", 0);

    private final RelayStage relays = new RelayStage();
    private final Stage stage = relays.stage();

    @Test
    void a_held_message_between_two_of_one_transaction_does_not_swap_them() {
        var one = relays.start("one").instance();
        relays.answers(what -> what.equals(OTHER) ? new PublishOutcome.Refused("full") : null);
        stage.passes(ofSeconds(10));
        one.transacts(tx -> {
            one.join(tx.connection()).publish(FIRST);
            one.waits(ofMillis(100));
            tx.publish(SECOND);
        });
        stage.passes(ofMillis(10));
        one.transacts(tx -> tx.publish(OTHER));
        stage.passes(ofMillis(10));
        relays.answers(what -> what.equals(FIRST) ? new PublishOutcome.Unknown(Duration.ZERO) : null);
        stage.passes(ofSeconds(10));
        relays.answers(what -> null);

        stage.until(() -> relays.received().size() == 3);

        assertThat(relays.received()).containsExactly(OTHER, FIRST, SECOND);
    }

    @Test
    void a_stop_publishes_a_message_above_a_wide_gap() {
        var one = relays.start("one").instance();
        leaveWideGap(one, ofMinutes(1));

        one.transacts(tx -> tx.publish(FIRST));
        stage.passes(ofMillis(1));
        one.closesAndLives();
        stage.passes(ofSeconds(50));

        assertThat(relays.sent()).extracting(Sent::what).containsExactly(OTHER, FIRST);
    }

    @Test
    void the_rows_of_a_wide_gap_leave_without_a_pause() {
        leaveWideGap(relays.start("one", Stage.RELAY.batch(10)).instance(), ofSeconds(5));

        stage.until(() -> relays.sent().size() == 1 + WIDE);

        assertThat(relays.sent().getLast().at()).isEqualTo(relays.sent().get(1).at());
    }

    @Test
    void a_lane_with_a_wide_gap_gets_its_turn_beside_a_busy_one() {
        var one = relays.start("one", Stage.RELAY.batch(1)).instance();
        leaveWideGap(one, ofMinutes(1));
        relays.publishingTakes(ofMillis(10));
        var busy = doorInTheLaneBefore("north");

        one.transacts(tx -> {
            tx.publishAll(bells(busy, 100));
            tx.publishAll(bells("north", 5));
        });
        stage.until(() -> relays.sent().size() == 1 + 100 + 5);

        assertThat(relays.sent().getLast().what()).isEqualTo(new BellPressed(busy, 100));
    }

    /** Returns just after a search of the gap. */
    private void leaveWideGap(Instance instance, Duration untilCommit) {
        stage.passes(ofSeconds(10));
        instance.transacts(tx -> {
            instance.join(tx.connection()).publishAll(bells("north", WIDE));
            instance.waits(untilCommit);
        });
        stage.passes(ofMillis(10));
        instance.transacts(tx -> tx.publish(OTHER));
        stage.passes(ofSeconds(1));
        int claims = stage.called("OutboxRecords.claim").size();
        stage.until(() -> stage.called("OutboxRecords.claim").size() > claims);
    }

    private static String doorInTheLaneBefore(String door) {
        for (int i = 0; ; i++) if ((Lane.of("door" + i, "") + 1) % Lane.COUNT == Lane.of(door, "")) return "door" + i;
    }

    private static List<BellPressed> bells(String door, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(time -> new BellPressed(door, time))
                .toList();
    }
}
