package dev.tidings.testkit.contract.store;

import static dev.tidings.internal.store.DeduplicationResult.UNSEEN;
import static dev.tidings.internal.store.DeduplicationResult.WAITING;
import static dev.tidings.testkit.contract.store.StoreSteps.AT_ONCE;
import static dev.tidings.testkit.contract.store.StoreSteps.LONG;
import static dev.tidings.testkit.contract.store.StoreSteps.begin;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static dev.tidings.testkit.contract.store.UnhandledSteps.QUEUE;
import static dev.tidings.testkit.contract.store.UnhandledSteps.failure;
import static dev.tidings.testkit.contract.store.UnhandledSteps.message;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.UnhandledMessage;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Rules for claims on stored messages: each has one claimant, and a lost claim changes nothing (H12). */
interface ClaimsContract {

    StoreFixture fixture();

    private UnhandledSteps steps() {
        return new UnhandledSteps(fixture());
    }

    @Test
    default void an_expired_claim_passes_to_another_claimant() throws Exception {
        var sent = message("m1");
        steps().store(sent, failure(Duration.ZERO));
        var first = only(steps().returns().claim(QUEUE, 1, 0, AT_ONCE).claims());

        var second = eventuallySuspect();

        assertThat(second.attempts()).isEqualTo(first.attempts() + 1);
        assertThat(steps().returns().failed(first, failure(Duration.ZERO))).isFalse();
        assertThat(steps().settle(first)).isFalse();
        assertThat(steps().settle(second)).isTrue();
        assertThat(steps().look(sent)).isEqualTo(UNSEEN);
    }

    @Test
    default void a_claim_that_is_renewed_holds() throws Exception {
        due("m1");
        var claimed = only(steps().returns().claim(QUEUE, 1, 0, AT_ONCE).claims());
        steps().returns().renew(List.of(claimed), LONG);

        assertThat(steps().returns().claim(QUEUE, 10, 1, LONG).claims()).isEmpty();
        assertThat(steps().settle(claimed)).isTrue();
    }

    @Test
    default void a_released_claim_does_not_count_as_an_attempt() throws Exception {
        due("m1");
        var claimed = steps().claimOne();
        steps().returns().release(List.of(claimed));

        assertThat(steps().settle(claimed)).as("by its former claimant").isFalse();
        assertThat(steps().claimOne().attempts()).isEqualTo(claimed.attempts());
    }

    @Test
    default void each_claim_is_renewed_separately() throws Exception {
        due("m1", "m2");
        var both = steps().returns().claim(QUEUE, 2, 0, AT_ONCE).claims();
        steps().returns().renew(List.of(both.get(0)), LONG);

        var suspect = eventuallySuspect();

        assertThat(suspect.id()).isEqualTo(both.get(1).id());
        assertThat(steps().settle(suspect)).isTrue();
        assertThat(steps().settle(both.get(0))).isTrue();
    }

    @Test
    default void each_claim_is_released_or_settled_separately() throws Exception {
        due("m1", "m2", "m3");
        var claims = steps().claim();

        steps().returns().release(List.of(claims.get(0)));
        assertThat(steps().settle(claims.get(1))).isTrue();

        assertThat(steps().claimOne().id()).isEqualTo(claims.get(0).id());
        assertThat(steps().settle(claims.get(2))).isTrue();
    }

    @Test
    default void a_lost_claim_cannot_be_renewed_or_released() throws Exception {
        due("m1");
        var first = only(steps().returns().claim(QUEUE, 1, 0, AT_ONCE).claims());
        eventuallySuspect(AT_ONCE);
        steps().returns().renew(List.of(first), LONG);
        var third = eventuallySuspect();

        steps().returns().release(List.of(first));

        assertThat(steps().claim()).isEmpty();
        assertThat(steps().settle(third)).isTrue();
    }

    @Test
    default void a_claim_counts_deaths_since_the_last_failure() throws Exception {
        due("m1");
        assertThat(only(steps().returns().claim(QUEUE, 1, 0, AT_ONCE).claims()).deaths())
                .isZero();

        var suspect = eventuallySuspect();

        assertThat(suspect.deaths()).isEqualTo(1);
        assertThat(steps().returns().failed(suspect, failure(Duration.ZERO))).isTrue();
        assertThat(steps().claimOne().deaths()).isZero();
    }

    @Test
    default void a_first_attempt_is_taken_over_once_and_its_former_claim_ends() throws Exception {
        var messages = fixture().store().unhandled().messages();
        var message = message("m1");
        var method = messages.getClass().getMethod("takeOver", UnhandledMessage.class, Duration.class);
        assumeFalse(method.isDefault(), "the store lacks this optional method");
        var begun = requireNonNull(messages.begin(message, StoreSteps.LONG));

        assertThat(messages.takeOver(message, AT_ONCE)).isNotNull();

        assertThat(steps().settle(begun)).isFalse();
        assertThat(messages.takeOver(message, AT_ONCE)).isNull();
        assertThat(eventuallySuspect()).returns(3, Claimed::attempts).returns(1, Claimed::deaths);
    }

    @Test
    default void a_failed_or_unknown_message_is_not_taken_over() throws Exception {
        var messages = fixture().store().unhandled().messages();
        var message = message("m1");
        messages.store(message, failure(StoreSteps.LONG));

        assertThat(messages.takeOver(message, AT_ONCE)).isNull();
        assertThat(messages.takeOver(message("m2"), AT_ONCE)).isNull();
    }

    @Test
    default void an_unfinished_first_attempt_makes_a_suspect() throws Exception {
        var begun = fixture().store().unhandled().messages().begin(message("m1"), AT_ONCE);
        assertThat(requireNonNull(begun).attempts()).isEqualTo(1);

        var suspect = eventuallySuspect();

        assertThat(suspect.attempts()).isEqualTo(2);
        assertThat(suspect.suspectedPoison()).isTrue();
        assertThat(steps().settle(suspect)).isTrue();
    }

    @Test
    default void a_claim_limits_the_number_of_suspects() throws Exception {
        for (int i = 0; i < 3; i++) fixture().store().unhandled().messages().begin(message("m" + i), AT_ONCE);
        eventually()
                .until(() -> steps().returns().claim(QUEUE, 10, 0, LONG).untilNext() != null
                        && Duration.ZERO.equals(
                                steps().returns().claim(QUEUE, 10, 0, LONG).untilNext()));

        due("innocent");

        assertThat(only(steps().returns().claim(QUEUE, 10, 0, LONG).claims()).suspectedPoison())
                .isFalse();
        assertThat(steps().returns().claim(QUEUE, 10, 0, LONG).claims()).isEmpty();
        assertThat(steps().returns().claim(QUEUE, 10, 1, LONG).claims()).hasSize(1);
    }

    @Test
    default void a_failed_message_waits_and_loses_its_claim() throws Exception {
        due("m1");
        var claimed = steps().claimOne();

        assertThat(steps().returns().failed(claimed, failure(Duration.ofHours(1))))
                .isTrue();

        var due = steps().returns().claim(QUEUE, 10, 1, LONG);
        assertThat(due.claims()).isEmpty();
        assertThat(due.untilNext()).isBetween(Duration.ofMinutes(59), Duration.ofMinutes(61));
        assertThat(steps().returns().failed(claimed, failure(Duration.ZERO))).isFalse();
        assertThat(steps().settle(claimed)).isFalse();
    }

    @Test
    default void a_rolled_back_settlement_keeps_the_claim() throws Exception {
        var sent = message("m1");
        steps().store(sent, failure(Duration.ZERO));
        var claimed = steps().claimOne();
        try (var connection = begin(fixture())) {
            assertThat(steps().returns().settle(connection, claimed)).isTrue();
            connection.rollback();
        }

        assertThat(steps().look(sent)).isEqualTo(WAITING);
        assertThat(steps().settle(claimed)).isTrue();
        assertThat(steps().settle(claimed)).isFalse();
    }

    @Test
    default void concurrent_claims_never_share_a_message() throws Exception {
        due(UnhandledSteps.bodies(40));
        var claiming = new ArrayList<CompletableFuture<List<Claimed>>>();
        for (int i = 0; i < 4; i++)
            claiming.add(
                    meanwhile(() -> steps().returns().claim(QUEUE, 20, 0, LONG).claims()));
        var ids = new HashSet<Long>();
        int count = 0;
        for (var each : claiming)
            for (var claimed : each.join()) {
                ids.add(claimed.id());
                count++;
            }

        assertThat(ids).hasSize(count);
    }

    private Claimed eventuallySuspect() {
        return eventuallySuspect(LONG);
    }

    private Claimed eventuallySuspect(Duration lease) {
        var found = new ArrayList<Claimed>();
        eventually()
                .until(() ->
                        found.addAll(steps().returns().claim(QUEUE, 0, 1, lease).claims()));
        return only(found);
    }

    private static Claimed only(List<Claimed> claims) {
        assertThat(claims).hasSize(1);
        return claims.getFirst();
    }

    /** Stores failed messages that are due now. */
    private void due(String... bodies) throws SQLException {
        for (var body : bodies) steps().store(message(body), failure(Duration.ZERO));
    }
}
