package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.AT_ONCE;
import static dev.tidings.testkit.contract.store.StoreSteps.LONG;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.UnhandledSteps.QUEUE;
import static dev.tidings.testkit.contract.store.UnhandledSteps.failure;
import static dev.tidings.testkit.contract.store.UnhandledSteps.message;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rules for messages that only another version of the application can handle. */
interface AwaitedVersionContract {

    StoreFixture fixture();

    private UnhandledSteps steps() {
        return new UnhandledSteps(fixture());
    }

    /** Instances of two versions fail in turn, each for its own reason. */
    @Test
    default void the_wait_for_a_version_spans_different_reasons() throws Exception {
        steps().store(message("m1"), awaitingVersion("unknown-type", Duration.ZERO));
        var tries = new AtomicInteger();
        eventually().until(() -> {
            var claimed = steps().claimOne();
            var reason = tries.getAndIncrement() % 2 == 0 ? "saga-state" : "unknown-type";
            assertThat(steps().returns().failed(claimed, awaitingVersion(reason, Duration.ZERO)))
                    .isTrue();
            return requireNonNull(claimed.awaitingVersion()).compareTo(Duration.ofMillis(500)) > 0;
        });

        steps().fail(steps().claimOne(), Duration.ZERO);

        assertThat(steps().claimOne().awaitingVersion()).isNull();
    }

    @Test
    default void a_replayed_message_awaits_a_version_anew() throws Exception {
        steps().store(message("m1"), awaitingVersion("unknown-type", null));

        fixture().store().deadLetters().replay(steps().dead().getFirst().id());

        assertThat(steps().claimOne().awaitingVersion()).isNull();
    }

    @Test
    default void an_uncounted_attempt_keeps_the_count_of_deaths() throws Exception {
        steps().store(message("m1"), failure(Duration.ZERO));
        steps().returns().claim(QUEUE, 1, 0, AT_ONCE);
        var suspect = eventuallySuspect();

        var later = new Failure(
                suspect.attempts() - 1, suspect.deaths(), "unknown-type", "no", null, null, Duration.ZERO, true);
        assertThat(steps().returns().failed(suspect, later)).isTrue();

        var again = eventuallySuspect();
        assertThat(again.deaths()).isEqualTo(suspect.deaths());
        assertThat(again.attempts()).isEqualTo(suspect.attempts());
    }

    @Test
    default void dead_letters_of_known_types_are_recalled_once() throws Exception {
        var known = List.of("thing.painted", "thing.sold");
        die(ofType("thing.painted", "first"));
        die(ofType("thing.lost", "still unknown"));
        die(ofType("thing.sold", "second"));
        steps().die(ofType("thing.painted", "its handler failed"));
        steps().store(ofType("thing.painted", "cancelled"), awaitingVersion("unknown-type", LONG));
        fixture().store().retries().cancel(UnhandledFilter.ALL, "by a person");

        assertThat(steps().returns().recall("another.queue", known, 0).count()).isZero();
        var recalled = steps().returns().recall(QUEUE, known, 0);

        assertThat(recalled.count()).isEqualTo(2);
        assertThat(recalled.last()).as("there are no more").isNull();
        var claims = steps().claim();
        assertThat(claims).extracting(UnhandledSteps::body).containsExactly("first", "second");
        assertThat(claims).extracting(Claimed::attempts).containsOnly(1);
        assertThat(steps().returns().recall(QUEUE, known, 0).count()).isZero();
    }

    private void die(UnhandledMessage message) throws Exception {
        steps().store(message, awaitingVersion("unknown-type", null));
    }

    private static UnhandledMessage ofType(String type, String body) {
        return message(StoreSteps.key(), type, null, body);
    }

    private static Failure awaitingVersion(String reason, @Nullable Duration retryAfter) {
        return new Failure(0, 0, reason, "it did not work", null, null, retryAfter, true);
    }

    private Claimed eventuallySuspect() {
        var found = new ArrayList<Claimed>();
        eventually()
                .until(() ->
                        found.addAll(steps().returns().claim(QUEUE, 0, 1, LONG).claims()));
        return found.getFirst();
    }
}
