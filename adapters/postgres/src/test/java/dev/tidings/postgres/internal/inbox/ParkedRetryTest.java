package dev.tidings.postgres.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Tidings;
import dev.tidings.eventstore.EventHandler;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retries of a parked stream that meet a further failure. */
@Tag("faults")
class ParkedRetryTest {
    private static final StreamId PIANO = StreamId.of("thing", "piano");
    private static final String EFFECTS = "select id from {schema}.effect order by at";

    @RegisterExtension
    final World world = new World();

    /** Parks a stream of five events at the first one, and retries it with this handler until the retry has ended. */
    private List<ParkedStream> retryWith(EventHandler<Moved> handler) {
        var isBroken = new AtomicBoolean(true);
        var projection = Projection.named("moves")
                .retry(Backoff.none())
                .lease(Duration.ofSeconds(1)) // the owner reads requests when it extends its lease
                .timeout(Duration.ofMinutes(5))
                .on(Moved.class, (event, tx) -> {
                    if (isBroken.get()) throw new IllegalStateException("no door");
                    handler.on(event, tx);
                    world.effect(tx::connection, String.valueOf(event.version()), "one");
                });
        var tidings = world.start(application -> application.project(projection));
        var moves = IntStream.rangeClosed(1, 5)
                .mapToObj(number -> new Moved("piano", number))
                .toList();
        tidings.inTransaction(tx -> tidings.events().append(tx, PIANO, ExpectedVersion.any(), moves));
        await().until(() -> tidings.events().projections().list().stream()
                .anyMatch(each -> each.behind() == 0 && !each.parked().isEmpty()));

        isBroken.set(false);
        tidings.events().projections().retry("moves", PIANO);
        await().until(() -> parked(tidings).stream().noneMatch(ParkedStream::isRetryRequested));
        return parked(tidings);
    }

    private static List<ParkedStream> parked(Tidings tidings) {
        return tidings.events().projections().list().getFirst().parked();
    }

    @Test
    void a_retry_applies_the_events_before_the_next_failure_and_parks_the_stream_there() {
        var parked = retryWith((event, tx) -> {
            if (event.version() == 4) throw new IllegalStateException("no stairs");
        });

        assertThat(parked)
                .containsExactly(new ParkedStream(PIANO, 4, "java.lang.IllegalStateException: no stairs", false));
        assertThat(world.texts(EFFECTS)).containsExactly("1", "2", "3");
    }

    /** The failure ends a batch before its event. The last event is at the projection's position. */
    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void a_retry_in_small_batches_reaches_the_last_event(int failsOnceAt) {
        var hasFailed = new AtomicBoolean();
        var parked = retryWith((event, tx) -> {
            if (event.version() == failsOnceAt && !hasFailed.getAndSet(true)) throw new IllegalStateException("wet");
        });

        assertThat(parked).isEmpty();
        assertThat(world.texts(EFFECTS)).containsExactly("1", "2", "3", "4", "5");
    }

    @Test
    void a_retry_finds_the_event_that_makes_the_commit_fail() throws SQLException {
        world.execute("alter table {schema}.effect add unique (id) deferrable initially deferred");

        var parked = retryWith((event, tx) -> {
            if (event.version() == 4) world.effect(tx::connection, "1", "one");
        });

        assertThat(parked).extracting(ParkedStream::version).containsExactly(4L);
        assertThat(world.texts(EFFECTS)).containsExactly("1", "2", "3");
    }

    @Test
    void a_retry_outlasts_several_deadlocks() {
        var attempts = new AtomicInteger();

        var parked = retryWith((event, tx) -> {
            if (attempts.incrementAndGet() <= 4) throw new SQLException("deadlock detected", "40P01");
        });

        assertThat(parked).isEmpty();
        assertThat(world.texts(EFFECTS)).containsExactly("1", "2", "3", "4", "5");
    }

    @Test
    void a_retry_that_never_gets_a_result_ends_and_says_so() {
        var parked = retryWith((event, tx) -> {
            throw new SQLException("another database refuses connections", "08001");
        });

        assertThat(parked)
                .singleElement()
                .extracting(ParkedStream::why)
                .asString()
                .contains("3 retries");
    }
}
