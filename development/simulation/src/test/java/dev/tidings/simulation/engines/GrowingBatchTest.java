package dev.tidings.simulation.engines;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.simulation.engines.RelayStage.Sent;
import dev.tidings.simulation.engines.Stage.BellPressed;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The relay claims while confirms are under way. All times are simulated. */
class GrowingBatchTest {
    private static final BellPressed FIRST = new BellPressed("north", 1);
    private static final BellPressed SECOND = new BellPressed("north", 2);
    private static final BellPressed OTHER = new BellPressed("south", 3);
    private static final Duration CONFIRM = ofMillis(20);

    private final RelayStage relays = new RelayStage();
    private final Stage stage = relays.stage();
    private final Stage.Instance one = relays.start("one").instance();

    @BeforeEach
    void slowDown() {
        stage.passes(ofMillis(10_500));
        relays.answersTake(CONFIRM);
    }

    @Test
    void an_event_waits_for_no_confirm_of_another_subject_and_shares_its_delete() {
        commitEach(FIRST, OTHER);
        assertThat(relays.sent()).hasSize(2);

        stage.passes(ofMillis(50));
        assertThat(relays.pending()).isZero();
        assertThat(stage.called("OutboxRecords.remove")).hasSize(1);
    }

    @Test
    void an_event_leaves_with_the_confirm_of_its_subject_from_an_earlier_claim() {
        commitEach(FIRST, SECOND);
        stage.until(() -> relays.pending() == 0);

        assertThat(relays.sent().getLast().at().minus(relays.sent().getFirst().at()))
                .isEqualTo(CONFIRM);
    }

    @Test
    void an_event_does_not_wait_for_the_delete_of_its_subject() {
        commitEach(FIRST);
        stage.passes(CONFIRM);
        commitEach(SECOND);

        assertThat(relays.sent()).extracting(Sent::what).containsExactly(FIRST, SECOND);
        assertThat(relays.pending()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 1", "true, 30", "false, 30"})
    void a_later_claim_does_not_overtake_a_failure(boolean isRefused, int millisApart) {
        PublishOutcome failure = isRefused ? new PublishOutcome.Refused("full") : new PublishOutcome.Unknown(CONFIRM);
        relays.answers(what -> relays.sent().size() == 1 ? failure : null);

        commitEach(FIRST);
        stage.passes(ofMillis(millisApart));
        commitEach(SECOND);
        stage.until(() -> relays.pending() == 0);

        assertThat(relays.sent()).extracting(Sent::what).containsExactly(FIRST, FIRST, SECOND);
    }

    @Test
    void a_held_row_that_is_under_way_is_not_claimed_again() {
        relays.answers(what -> relays.sent().size() == 1 ? new PublishOutcome.Refused("full") : null);
        commitEach(FIRST);
        stage.until(() -> relays.sent().size() == 2);

        commitEach(SECOND);
        stage.until(() -> relays.pending() == 0);

        assertThat(relays.sent()).extracting(Sent::what).containsExactly(FIRST, FIRST, SECOND);
    }

    @Test
    void the_search_of_a_wide_gap_returns_no_row_of_the_batch_again() {
        for (var bell : List.of(FIRST, SECOND)) { // the second gap widens the range beyond the first row
            one.transacts(tx -> {
                one.join(tx.connection()).publishAll(Collections.nCopies(600, new BellPressed("north", 0)));
                one.waits(ofSeconds(60));
            });
            stage.passes(ofMillis(1));
            commitEach(bell);
        }
        stage.passes(ofSeconds(1));

        assertThat(relays.sent()).extracting(Sent::what).containsExactly(FIRST, SECOND);
    }

    /** The claim may have found another server, on which the ids belong to other rows. */
    @Test
    void after_a_failed_claim_the_batch_is_read_again_and_not_deleted() {
        commitEach(FIRST);
        stage.silence("OutboxRecords.claim");
        commitEach(SECOND);
        stage.passes(ofSeconds(1));
        assertThat(stage.called("OutboxRecords.remove")).isEmpty();

        stage.heal();
        stage.until(() -> relays.pending() == 0);
        assertThat(relays.sent()).extracting(Sent::what).containsExactly(FIRST, FIRST, SECOND);
    }

    @Test
    void a_close_deletes_the_confirmed_rows() {
        commitEach(FIRST, OTHER);
        one.close();
        stage.until(() -> !one.isAlive());

        assertThat(relays.pending()).isZero();
        assertThat(relays.sent()).hasSize(2);
    }

    @Test
    void lanes_move_under_load_without_a_duplicate() {
        relays.startBehind("two");
        for (int door = 0; door < 600; door++) {
            commitEach(new BellPressed("door" + door, 1));
            stage.passes(ofMillis(4));
        }
        stage.until(() -> relays.pending() == 0);

        assertThat(relays.by("two")).isPositive();
        assertThat(relays.sent()).hasSize(600);
    }

    private void commitEach(BellPressed... bells) {
        for (var bell : bells) {
            one.transacts(tx -> tx.publish(bell));
            stage.passes(ofMillis(1));
        }
    }
}
