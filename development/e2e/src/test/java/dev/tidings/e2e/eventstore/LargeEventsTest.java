package dev.tidings.e2e.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Tidings;
import dev.tidings.e2e.Applications;
import dev.tidings.eventstore.Boundary;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StoredEvent;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.Tag;
import dev.tidings.eventstore.Tagged;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Readers get all events, although the store ends its pages early. */
class LargeEventsTest {

    private static final StreamId BOOK = StreamId.of("book", "atlas");
    private static final List<Integer> ALL = List.of(1, 2, 3, 4, 5, 6, 7);

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();

    @EventType("sheet.scanned")
    record Scanned(@Tagged("book") String book, int number, String image) {}

    private Tidings withScans(Projection... projections) {
        var tidings = applications.start(application -> {
            for (var projection : projections) application.project(projection);
            return application.store(store).types(Scanned.class);
        });
        var scans = ALL.stream()
                .map(number -> new Scanned("atlas", number, "x".repeat(400_000)))
                .toList();
        tidings.inTransaction(tx -> tidings.events().append(tx, BOOK, ExpectedVersion.noStream(), scans));
        return tidings;
    }

    private static Decider<String, Integer, Scanned> noting(List<Integer> numbers) {
        return new Decider<>(0, (command, count) -> List.of(), (count, scan) -> {
            numbers.add(scan.number());
            return count + 1;
        });
    }

    @Test
    void a_read_returns_as_many_large_events_as_its_limit() {
        var events = withScans().events();

        assertThat(events.read(BOOK, 0, 100).stream().map(StoredEvent::version))
                .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L);
        assertThat(events.read(BOOK, 1, 4).stream().map(StoredEvent::version)).containsExactly(2L, 3L, 4L, 5L);
    }

    @Test
    void a_decider_sees_all_large_events_of_its_stream() {
        var tidings = withScans();
        var seen = new ArrayList<Integer>();

        tidings.inTransaction(tx -> tidings.events().handle(tx, noting(seen), BOOK, "count"));

        assertThat(seen).isEqualTo(ALL);
    }

    @Test
    void a_decider_sees_all_large_events_of_its_boundary() {
        var tidings = withScans();
        var seen = new ArrayList<Integer>();
        var boundary = Boundary.of(Scanned.class, Tag.of("book", "atlas"));

        tidings.inTransaction(tx -> tidings.events().handle(tx, noting(seen), boundary, BOOK, "count"));

        assertThat(seen).isEqualTo(ALL);
    }

    @Test
    void small_events_beyond_one_page_are_all_read() {
        var tidings = applications.start(application -> application.store(store).types(Scanned.class));
        var scans = IntStream.range(0, 1_000)
                .mapToObj(number -> new Scanned("atlas", number, ""))
                .toList();
        for (var some : List.of(scans, scans.subList(0, 1)))
            tidings.inTransaction(tx -> tidings.events().append(tx, BOOK, ExpectedVersion.any(), some));
        var seen = new ArrayList<Integer>();

        tidings.inTransaction(tx -> tidings.events().handle(tx, noting(seen), BOOK, "count"));

        assertThat(seen).hasSize(1_001);
        assertThat(tidings.events().read(BOOK, 0, 10_000)).hasSize(1_001);
    }

    @Test
    void a_parked_stream_catches_up_with_all_its_large_events() {
        var isBroken = new AtomicBoolean(true);
        var seen = new CopyOnWriteArrayList<Integer>();
        var projections = withScans(Projection.named("sheets")
                        .retry(Backoff.exponential(Duration.ofMillis(1)).attempts(1))
                        .on(Scanned.class, (event, tx) -> {
                            if (isBroken.get()) throw new IllegalStateException("no space for images");
                            seen.add(event.data().number());
                        }))
                .events()
                .projections();
        await().until(() -> projections.list().stream().anyMatch(status -> status.position() == ALL.size()));

        isBroken.set(false);
        projections.retry("sheets", BOOK);

        await().until(() -> projections.list().getFirst().parked().isEmpty());
        assertThat(seen).isEqualTo(ALL);
    }
}
