package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.begin;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.StoreSteps.forAWhile;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static dev.tidings.testkit.contract.store.StoreSteps.message;
import static dev.tidings.testkit.contract.store.StoreSteps.transact;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Schedule;
import dev.tidings.spi.OutgoingMessage;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Rules for scheduled messages: they leave when they are due, unless cancelled. */
interface SchedulingContract {

    /** The source in {@link StoreSteps#message}. */
    URI SOURCE = URI.create("/contract");

    StoreFixture fixture();

    @Test
    default void a_future_message_waits_in_the_schedule() throws Exception {
        scheduled("s", "late", later());

        var moved = schedule().move(10);

        assertThat(moved.count()).isZero();
        assertThat(moved.untilNext()).isBetween(Duration.ofMinutes(59), Duration.ofMinutes(61));
        assertThat(outbox()).isEmpty();
    }

    @Test
    default void a_due_message_moves_to_the_outbox_once() throws Exception {
        scheduled("s", "due", Instant.now().minusSeconds(1));

        assertThat(schedule().move(10).count()).isEqualTo(1);
        assertThat(schedule().move(10)).isEqualTo(new Schedule.Moved(0, null));

        assertThat(outbox()).containsExactly("due");
    }

    @Test
    default void headers_come_back_from_the_outbox_and_the_schedule() throws Exception {
        var plain = message("s", "binary").message();
        var properties = plain.properties()
                .headers(Map.of("traceparent", "00-1", "__TypeId__", "a.B$C", "cloudEvents_subject", " \\'\";=ü😀 "));
        var sent = new PendingMessage(
                new OutgoingMessage(plain.exchange(), plain.routingKey(), properties, plain.body()), "s", false);
        transact(fixture(), connection -> {
            fixture().store().outbox().outbox().add(connection, List.of(sent));
            return schedule().add(connection, sent, Instant.EPOCH);
        });

        schedule().move(10);

        assertThat(Claimant.ofAllLanes(fixture()).all()).hasSize(2).allSatisfy(row -> {
            var came = row.pending().message().properties();
            assertThat(came.headers()).isEqualTo(properties.headers());
            assertThat(came.contentType()).isEqualTo(properties.contentType());
        });
    }

    @Test
    default void equal_ids_of_different_sources_stay_apart() throws Exception {
        scheduled("s", "same", Instant.now().minusSeconds(1));
        scheduledBy("/another", "same");

        assertThat(schedule().move(10).count()).isEqualTo(1);
        scheduled("s", "same", later());
        assertThat(cancelled(SOURCE, "same")).isTrue();

        assertThat(cancelled(URI.create("/another"), "same")).isTrue();
    }

    @Test
    default void a_rolled_back_message_is_never_due() throws Exception {
        try (var connection = begin(fixture())) {
            add(connection, "s", "rolled back", Instant.now().minusSeconds(1));
            connection.rollback();
        }

        assertThat(schedule().move(10).count()).isZero();
    }

    @Test
    default void an_uncommitted_message_does_not_move() throws Exception {
        try (var connection = begin(fixture())) {
            add(connection, "s", "under way", Instant.now().minusSeconds(1));
            assertThat(schedule().move(10).count()).isZero();

            connection.commit();

            assertThat(schedule().move(10).count()).isEqualTo(1);
        }
    }

    @Test
    default void a_cancelled_message_is_never_published() throws Exception {
        scheduled("s", "cancelled", Instant.now().minusSeconds(1));

        assertThat(cancelled("cancelled")).isTrue();

        assertThat(schedule().move(10).count()).isZero();
        assertThat(cancelled("cancelled")).as("again").isFalse();
    }

    @Test
    default void a_rolled_back_cancel_has_no_effect() throws Exception {
        scheduled("s", "kept", Instant.now().minusSeconds(1));
        try (var connection = begin(fixture())) {
            assertThat(schedule().cancel(connection, SOURCE, "kept")).isTrue();
            connection.rollback();
        }

        assertThat(schedule().move(10).count()).isEqualTo(1);
    }

    @Test
    default void a_pending_cancel_does_not_delay_other_messages() throws Exception {
        scheduled("s", "first", Instant.now().minusSeconds(60));
        scheduled("t", "other", Instant.now().minusSeconds(30));
        try (var connection = begin(fixture())) {
            assertThat(schedule().cancel(connection, SOURCE, "first")).isTrue();
            var moved = meanwhile(() -> schedule().move(10));
            assertThat(moved.get().count()).isEqualTo(1);
            connection.rollback();
        }

        assertThat(schedule().move(10)).isEqualTo(new Schedule.Moved(1, null));
        assertThat(outbox()).containsExactlyInAnyOrder("other", "first");
    }

    @Test
    default void scheduling_an_id_again_has_no_effect() throws Exception {
        scheduled("s", "one", Instant.now().minusSeconds(1));

        transact(fixture(), connection -> {
            assertThat(schedule().add(connection, message("s", "one"), later())).isFalse();
            add(connection, "s", "two", Instant.now().minusSeconds(1));
            assertThat(schedule().add(connection, message("s", "two"), later())).isFalse();
            return true;
        });

        assertThat(schedule().move(10)).isEqualTo(new Schedule.Moved(2, null));
        assertThat(outbox()).containsExactly("one", "two");
    }

    @Test
    default void a_cancelled_id_can_be_scheduled_again() throws Exception {
        scheduled("s", "one", later());

        transact(fixture(), connection -> {
            assertThat(schedule().cancel(connection, SOURCE, "one")).isTrue();
            add(connection, "s", "one", Instant.now().minusSeconds(1));
            add(connection, "s", "two", Instant.now().minusSeconds(1));
            assertThat(schedule().cancel(connection, SOURCE, "two")).isTrue();
            return true;
        });

        assertThat(schedule().move(10)).isEqualTo(new Schedule.Moved(1, null));
        assertThat(outbox()).containsExactly("one");
    }

    @Test
    default void scheduling_waits_for_a_concurrent_transaction() throws Exception {
        try (var connection = begin(fixture())) {
            add(connection, "s", "one", Instant.now().minusSeconds(1));
            var other = meanwhile(() ->
                    transact(fixture(), second -> schedule().add(second, message("s", "one"), later())));
            forAWhile().until(() -> !other.isDone());

            connection.commit();

            assertThat(other.get()).isFalse();
        }
        assertThat(schedule().move(10)).isEqualTo(new Schedule.Moved(1, null));
    }

    @Test
    default void a_moved_message_cannot_be_cancelled() throws Exception {
        scheduled("s", "gone", Instant.now().minusSeconds(1));
        schedule().move(10);

        assertThat(cancelled("gone")).isFalse();
        assertThat(outbox()).containsExactly("gone");
    }

    @Test
    default void messages_move_by_due_time_then_by_schedule_order() throws Exception {
        var due = Instant.now().minusSeconds(60);
        scheduled("s", "fourth", due.plusSeconds(2));
        for (var text : List.of("first", "second", "third")) scheduled("s", text, due);
        scheduled("s", "late", later());

        assertThat(schedule().move(2).count()).isEqualTo(2);
        assertThat(schedule().move(3).count()).isEqualTo(2);

        assertThat(outbox()).containsExactly("first", "second", "third", "fourth");
    }

    @Test
    default void concurrent_moves_keep_order_without_duplicates() throws Exception {
        var due = Instant.now().minusSeconds(60);
        var all = new ArrayList<String>();
        for (int i = 0; i < 100; i++) {
            all.add("m%03d".formatted(i));
            scheduled("s", all.getLast(), due.plusMillis(i));
        }

        eventually().until(() -> {
            var movers = new ArrayList<CompletableFuture<Schedule.Moved>>();
            for (int i = 0; i < 4; i++) movers.add(meanwhile(() -> schedule().move(7)));
            for (var mover : movers) mover.join();
            return schedule().move(1).untilNext() == null;
        });

        assertThat(outbox()).containsExactlyElementsOf(all);
    }

    /** A store may continue its search where the last one ended. It must not skip this message for good. */
    @Test
    default void a_message_committed_late_still_leaves() throws Exception {
        var schedule = schedule();
        try (var connection = begin(fixture())) {
            add(connection, "s", "late", Instant.now());
            var since = Instant.now();
            eventually()
                    .until(() -> schedule.move(10).count() == 0 && Instant.now().isAfter(since.plusSeconds(3)));
            connection.commit();
        }

        eventually().until(() -> schedule.move(10).count() == 1);
    }

    @Test
    default void due_work_names_the_schedule_and_the_outbox() throws Exception {
        scheduled("s", "soon", later());
        StoreSteps.publish(fixture(), "s", "now");

        assertThat(fixture().store().dueWork().find(Set.of(), Set.of(), Duration.ofHours(2)))
                .matches(found -> found.schedule() && found.outbox());
    }

    private void scheduled(String subject, String text, Instant due) throws Exception {
        transact(fixture(), connection -> {
            add(connection, subject, text, due);
            return true;
        });
    }

    private void scheduledBy(String source, String text) throws Exception {
        var sent = message("s", text).message();
        var was = sent.properties();
        var properties = new MessageProperties(
                was.contentType(),
                null,
                text,
                was.correlationId(),
                null,
                was.type(),
                source,
                was.timestamp(),
                Map.of());
        var message = new OutgoingMessage(sent.exchange(), sent.routingKey(), properties, sent.body());
        transact(fixture(), connection -> schedule().add(connection, new PendingMessage(message, "s", false), later()));
    }

    private void add(Connection connection, String subject, String text, Instant due) throws SQLException {
        assertThat(schedule().add(connection, message(subject, text), due)).isTrue();
    }

    private static Instant later() {
        return Instant.now().plus(Duration.ofHours(1));
    }

    private boolean cancelled(String id) throws Exception {
        return cancelled(SOURCE, id);
    }

    private boolean cancelled(URI source, String id) throws Exception {
        return transact(fixture(), connection -> schedule().cancel(connection, source, id));
    }

    private Schedule schedule() {
        return fixture().store().outbox().schedule();
    }

    /** Returns the bodies of all rows that a relay would get. */
    private List<String> outbox() throws Exception {
        return StoreSteps.texts(Claimant.ofAllLanes(fixture()).all());
    }
}
