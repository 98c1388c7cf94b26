package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A subscription continues its former queue. Each transport runs these cases. */
abstract class MoveCases {
    @RegisterExtension
    final Bank bank;

    private final Subscription old;
    private final Subscription renamed;

    MoveCases(Transport transport) {
        bank = new Bank(transport);
        old = bank.on("a", Paid.class, Refunded.class).ordered();
        renamed = bank.on("b", Paid.class, Refunded.class).ordered().formerly(bank.queue("a"));
    }

    /** Leaves 20 handled events and 100 waiting ones. */
    private void leaveBacklog(Subscription... version) {
        var instance = bank.start(version);
        bank.publish(20);
        bank.awaitEachOnce();
        instance.close();
        bank.publish(100);
    }

    private void publishUntilMoved() {
        await().until(() -> {
            bank.publish(2);
            return bank.count("service_declaration where held <> '{}'") == 0;
        });
        bank.publish(10);
    }

    @Test
    @Tag("faults")
    void a_rolling_rename_and_its_rollback_handle_each_event_once_and_in_order() {
        var calls = new CopyOnWriteArrayList<Integer>();
        bank.beforeBooking = (number, tx) -> calls.add(number.data());
        var first = bank.start(old);
        var second = bank.start(renamed);
        bank.publish(20);
        bank.awaitEachOnce();
        assertThat(Bank.awaitTrouble(second, "queue-moving")).contains("another version reads");

        first.stopConsuming();
        bank.publish(100);
        first.close();
        publishUntilMoved();
        bank.publishCopies();
        bank.publish(10);
        bank.awaitEachOnceInOrder(5);

        var back = bank.start(old);
        second.stopConsuming();
        bank.publish(100);
        second.close();
        publishUntilMoved();

        bank.awaitEachOnceInOrder(5);
        assertThat(calls).doesNotHaveDuplicates();
        await().untilAsserted(() -> assertThat(back.troubles()).isEmpty());
    }

    @Test
    @Tag("release-large")
    void a_split_takes_the_waiting_events_of_its_type_and_a_rollback_merges_them_again() {
        leaveBacklog(old);

        var split = bank.start(
                bank.on("a", Paid.class).ordered(),
                bank.on("b", Refunded.class).ordered().formerly(bank.queue("a")));
        publishUntilMoved();
        bank.awaitEachOnceInOrder(10);
        split.close();
        bank.publish(100);
        bank.start(old);
        publishUntilMoved();

        bank.awaitEachOnceInOrder(10);
    }

    @Test
    @Tag("release-large")
    void two_unordered_queues_merge_into_an_ordered_one() {
        leaveBacklog(
                bank.on("a", Paid.class).concurrency(1),
                bank.on("c", Refunded.class).concurrency(1));

        bank.start(renamed.formerly(bank.queue("c")));
        publishUntilMoved();

        bank.awaitEachOnceInOrder(10);
    }

    @Test
    @Tag("release-large")
    void a_dead_letter_moves_with_the_events_behind_it() {
        moveADeadLetter();
    }

    final void moveADeadLetter() {
        bank.beforeBooking = (number, tx) -> assertThat(number.data()).isNotZero();
        var first = bank.start(old.retry(Backoff.none()));
        bank.publish(20);
        await().until(() -> bank.count("unhandled") == 4);
        first.close();
        bank.publish(20);
        bank.beforeBooking = (number, tx) -> {};

        bank.start(renamed);
        bank.awaitMoved();
        bank.publish(20);
        await().until(() -> bank.count("unhandled where queue like '%.b'") == 12);
        bank.store
                .parts()
                .deadLetters()
                .replay(bank.store
                        .parts()
                        .deadLetters()
                        .list(UnhandledFilter.ALL, 0, 1)
                        .getFirst()
                        .id());

        bank.awaitEachOnceInOrder(5);
    }

    @Test
    @Tag("faults")
    void a_rollback_within_the_backlog_keeps_the_order() {
        leaveBacklog(old);
        bank.beforeBooking = (number, tx) -> {
            if (number.data() >= 40) new CountDownLatch(1).await();
        };
        var bad = bank.start(bank.builder().drainTimeout(Duration.ofMillis(100)), renamed);
        await().until(() -> bank.bookings().size() > 20);
        bank.publish(20);
        bad.close();
        bank.beforeBooking = (number, tx) -> {};

        bank.start(old);
        publishUntilMoved();

        bank.awaitEachOnceInOrder(5);
    }

    @Test
    @Tag("faults")
    void a_type_that_a_rename_drops_is_reported_and_waits_for_a_rollback() {
        leaveBacklog(old);

        var fewer = bank.start(bank.on("b", Paid.class).ordered().formerly(bank.queue("a")));
        await().until(() -> bank.bookings().size() == 70);
        assertThat(Bank.awaitTrouble(fewer, "queue-left")).contains("queues remove " + bank.queue("a"));
        fewer.close();
        bank.start(old);
        publishUntilMoved();

        bank.awaitEachOnceInOrder(10);
    }

    @Test
    @Tag("release-large")
    void a_former_queue_that_the_store_does_not_know_is_refused_until_it_has_been_deployed() {
        try (var withoutStore = bank.builder()
                .source("urn:test:bank")
                .subscribe(bank.on("a", Paid.class, Refunded.class))
                .build()) {
            withoutStore.start();
        }
        bank.publish(20);

        assertThatThrownBy(() -> bank.start(renamed)).hasMessageContaining("First deploy a version");

        bank.start(bank.on("a", Paid.class, Refunded.class)).close();
        bank.start(renamed);
        bank.awaitEachOnce();
    }

    @Test
    @Tag("release-large")
    void a_likely_rename_is_refused_and_its_remedy_repeats_nothing() {
        leaveBacklog(old);

        assertThatThrownBy(() ->
                        bank.start(bank.on("b", Paid.class, Refunded.class).ordered()))
                .hasMessageContaining(".formerly(\"" + bank.queue("a") + "\")");
        var corrected = bank.start(renamed);
        publishUntilMoved();

        bank.awaitEachOnce();
        await().untilAsserted(() -> assertThat(corrected.troubles()).isEmpty());
    }
}
