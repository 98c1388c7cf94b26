package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Tidings;
import dev.tidings.internal.publish.Copy;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.simulation.PortStub;
import dev.tidings.simulation.Reservations;
import dev.tidings.simulation.engines.RelayStage.Sent;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.simulation.engines.Stage.Instance;
import dev.tidings.simulation.engines.Stage.Open;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** While its commits queue up, an instance leaves its events to the batches of the relay. Times are simulated. */
class UnderPressureTest {

    private static final Duration IDLE = ofMillis(1);
    private static final Duration QUEUED = ofMillis(8);

    private final RelayStage relays = new RelayStage();
    private final Stage stage = relays.stage();
    private Duration insertTakes = IDLE;
    private @Nullable Instance instance;
    private int doors;

    UnderPressureTest() {
        stage.adaptStores(this::withSlowInserts);
        instance = relays.start("one").instance();
        stage.passes(ofSeconds(1));
        load(1, ofMillis(10));
    }

    @Test
    void slow_commits_at_a_low_rate_keep_the_short_way() {
        insertTakes = ofMillis(30);

        assertThat(load(4, ofSeconds(2))).isNotEmpty().allMatch(UnderPressureTest::isDirect);
    }

    @Test
    void a_cold_broker_keeps_the_short_way_at_a_high_rate() {
        relays.answersTake(ofMillis(150));

        assertThat(load(1, ofSeconds(1))).hasSizeGreaterThan(500).allMatch(UnderPressureTest::isDirect);
    }

    @Test
    void at_saturation_the_relay_sends_all_in_twenty_passes_a_second() {
        saturate();
        int claims = stage.called("OutboxRecords.claim").size();

        assertThat(load(4, ofSeconds(1))).hasSizeGreaterThan(400).noneMatch(UnderPressureTest::isDirect);
        assertThat(stage.called("OutboxRecords.claim").size() - claims).isBetween(15, 25);
    }

    @Test
    void two_seconds_after_a_burst_a_steady_load_has_the_short_way_again() {
        saturate();
        insertTakes = IDLE;
        load(1, ofSeconds(2));

        assertThat(load(1, ofMillis(100))).isNotEmpty().allMatch(UnderPressureTest::isDirect);
        assertThat(relays.sent()).map(Sent::what).hasSize(doors).doesNotHaveDuplicates();
    }

    @Test
    void a_command_waits_for_no_batch_even_behind_an_event_of_its_subject() {
        relays.answers(what -> what instanceof Open ? new PublishOutcome.Confirmed() : null);
        saturate();
        insertTakes = Duration.ZERO;

        for (int i = 0; i < 10; i++) {
            var door = "front" + i;
            if (i % 2 == 0) commits(tx -> tx.publish(new BellPressed(door, 1)));
            commits(tx -> tx.send(new Open(door)));
            assertThat(relays.sent()).map(Sent::what).contains(new Open(door));
        }
    }

    private void commits(Tidings.Work work) {
        requireNonNull(instance).transacts(work);
        stage.passes(ofMillis(1));
    }

    private void saturate() {
        insertTakes = QUEUED;
        load(4, ofSeconds(1));
    }

    /** Returns the messages that the threads have committed in this time. */
    private List<Sent> load(int threads, Duration time) {
        int first = doors;
        var end = stage.now().plus(time);
        for (int i = 0; i < threads; i++)
            requireNonNull(instance).runs(tidings -> {
                while (stage.now().compareTo(end) < 0) {
                    int door = doors++;
                    tidings.inTransaction(tx -> tx.publish(new BellPressed("door" + door, door)));
                }
            });
        stage.passes(time);
        stage.until(() -> relays.sent().size() >= doors);
        return List.copyOf(relays.sent().subList(first, doors));
    }

    private static boolean isDirect(Sent sent) {
        return Copy.FIRST.marks(sent.properties());
    }

    private StoreParts withSlowInserts(StoreParts store) {
        return Reservations.with(store, PortStub.of(Outbox.class, store.outbox().outbox(), (method, real) -> {
            if (List.of("add", "reserve").contains(method) && insertTakes.isPositive())
                requireNonNull(instance).waits(insertTakes);
            return real.call();
        }));
    }
}
