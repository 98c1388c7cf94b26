package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.EventSteps.CONFIRMED;
import static dev.tidings.testkit.contract.store.EventSteps.ORDER;
import static dev.tidings.testkit.contract.store.EventSteps.PLACED;
import static dev.tidings.testkit.contract.store.StoreSteps.transact;
import static dev.tidings.testkit.contract.store.UnhandledSteps.failure;
import static dev.tidings.testkit.contract.store.UnhandledSteps.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.EventLog.TagQuery;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Schedule;
import dev.tidings.spi.OutgoingMessage;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Rules for large events and messages: a page ends with the one that brings it to 1 MiB. The texts repeat one letter,
 * because a store that compresses them must count their full size.
 */
interface PagesContract {

    StoreFixture fixture();

    private EventLog log() {
        return fixture().store().events();
    }

    /** Three of these texts fill a page. */
    private static String large() {
        return "x".repeat(400_000);
    }

    /** Appends events of two types in turn, all with the tag {@code all}, and every third with {@code some}. */
    private void append(int count, String data) throws SQLException {
        var events = IntStream.range(0, count)
                .mapToObj(i -> new EventContent(
                        "e" + i,
                        "urn:test:orders",
                        i % 2 == 0 ? PLACED : CONFIRMED,
                        "x:1.0.0",
                        Instant.EPOCH,
                        "story",
                        null,
                        data,
                        i % 3 == 0 ? List.of("all", "some") : List.of("all")))
                .toList();
        new EventSteps(fixture()).append(ORDER, events);
    }

    private static List<Long> versions(List<EventRecord> page) {
        return page.stream().map(EventRecord::version).toList();
    }

    @Test
    default void a_page_of_a_stream_is_bounded_in_bytes() throws Exception {
        append(5, large());

        assertThat(versions(log().read(ORDER, 0, 100))).containsExactly(1L, 2L, 3L);
        assertThat(versions(log().read(ORDER, 3, 100))).containsExactly(4L, 5L);
        assertThat(versions(transact(fixture(), open -> log().read(open, ORDER, 1, 100))))
                .containsExactly(2L, 3L, 4L);
    }

    @Test
    default void a_page_of_a_boundary_is_bounded_in_bytes() throws Exception {
        append(5, large());
        var query = new TagQuery(Set.of(PLACED, CONFIRMED), List.of(List.of("some"), List.of("all")));

        var first = transact(fixture(), open -> log().readTagged(open, query, 0, 100));
        long after = first.getLast().position();
        var second = transact(fixture(), open -> log().readTagged(open, query, after, 100));

        assertThat(versions(first)).containsExactly(1L, 2L, 3L);
        assertThat(versions(second)).containsExactly(4L, 5L);
    }

    @Test
    default void the_limit_of_a_boundary_counts_only_its_events() throws Exception {
        append(12, "{}");
        var query = new TagQuery(Set.of(PLACED, CONFIRMED), List.of(List.of("all", "some"), List.of("some")));
        var narrow = new TagQuery(Set.of(PLACED), List.of(List.of("all", "some")));

        assertThat(versions(transact(fixture(), open -> log().readTagged(open, query, 0, 3))))
                .containsExactly(1L, 4L, 7L);
        assertThat(versions(transact(fixture(), open -> log().readTagged(open, narrow, 0, 2))))
                .containsExactly(1L, 7L);
    }

    @Test
    default void a_reader_continues_after_a_page_of_large_events() throws SQLException {
        append(5, large());

        var first = log().next(0, Set.of(PLACED, CONFIRMED), 100);
        var second = log().next(first.upTo(), Set.of(PLACED, CONFIRMED), 100);

        assertThat(versions(first.events())).containsExactly(1L, 2L, 3L);
        assertThat(versions(second.events())).containsExactly(4L, 5L);
    }

    /** Each event has 1.2 MB in UTF-8, but only 400,000 characters. */
    @Test
    default void an_event_larger_than_a_page_comes_alone() throws SQLException {
        append(2, "\u20ac".repeat(400_000));

        var first = log().next(0, Set.of(PLACED, CONFIRMED), 100);
        var second = log().next(first.upTo(), Set.of(PLACED, CONFIRMED), 100);

        assertThat(versions(log().read(ORDER, 0, 100))).containsExactly(1L);
        assertThat(versions(first.events())).containsExactly(1L);
        assertThat(versions(second.events())).containsExactly(2L);
    }

    @Test
    default void a_page_of_small_events_reaches_its_limit() throws SQLException {
        append(1_000, "x".repeat(1_000));

        assertThat(log().read(ORDER, 0, 1_000).size()).isEqualTo(1_000);
    }

    @Test
    default void a_claim_of_retries_is_bounded_in_bytes() throws SQLException {
        var steps = new UnhandledSteps(fixture());
        for (int i = 0; i < 5; i++) steps.store(message(large()), failure(Duration.ZERO));

        var first = steps.claim();
        var second = steps.claim();

        assertThat(first).extracting(Claimed::attempts).hasSize(3);
        assertThat(second)
                .extracting(Claimed::attempts)
                .as("attempts of the messages that the first claim has left")
                .hasSize(2)
                .containsOnly(first.getFirst().attempts());
    }

    @Test
    default void a_claim_counts_the_bytes_of_a_corrected_body() throws SQLException {
        var steps = new UnhandledSteps(fixture());
        steps.die("first", "second");
        for (var letter : steps.dead()) fixture().store().deadLetters().replay(letter.id(), new byte[1_200_000]);

        assertThat(List.of(steps.claim().size(), steps.claim().size())).containsExactly(1, 1);
    }

    @Test
    default void a_move_of_scheduled_messages_is_bounded_in_bytes() throws Exception {
        var schedule = fixture().store().outbox().schedule();
        for (int i = 0; i < 5; i++) {
            var small = StoreSteps.message("s", "m" + i).message();
            var message =
                    new OutgoingMessage(small.exchange(), small.routingKey(), small.properties(), new byte[400_000]);
            transact(fixture(), open -> schedule.add(open, new PendingMessage(message, "s", false), Instant.EPOCH));
        }

        assertThat(schedule.move(100)).isEqualTo(new Schedule.Moved(3, Duration.ZERO));
        assertThat(schedule.move(100)).isEqualTo(new Schedule.Moved(2, null));
    }
}
