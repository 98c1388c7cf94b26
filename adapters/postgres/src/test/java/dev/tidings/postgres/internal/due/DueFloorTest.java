package dev.tidings.postgres.internal.due;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.internal.store.SagaStore;
import dev.tidings.postgres.fixtures.SharedSchema;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches for due rows begin at a floor, and still miss no row for good. */
class DueFloorTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @RegisterExtension
    static final SharedSchema shared = new SharedSchema();

    @Test
    void a_wait_is_rounded_up_to_milliseconds() {
        assertThat(DueFloor.until(NOW.plusNanos(1), NOW)).isEqualTo(Duration.ofMillis(1));
        assertThat(DueFloor.until(NOW.minusSeconds(1), NOW)).isZero();
        assertThat(DueFloor.until(null, NOW)).isNull();
    }

    @Test
    void the_floor_never_passes_a_row_that_is_left() {
        var floor = new DueFloor();
        var slowSearch = new DueFloor.Look(
                Instant.MIN, true, System.nanoTime() - Duration.ofSeconds(2).toNanos());

        floor.found(slowSearch, NOW, NOW.minusSeconds(60));
        assertThat(floor.look().from()).isEqualTo(NOW.minusSeconds(60));

        floor.found(floor.look(), NOW, NOW.plusSeconds(60));
        assertThat(floor.look().from()).isEqualTo(NOW.minusSeconds(1));
    }

    @Test
    void a_scheduled_message_below_the_floor_is_found_later() {
        var schedule = shared.get().store().outbox().schedule();

        assertFoundOnlyByAFullSearch("scheduled", """
            (source, message_id, due_at, lane, must_route, exchange, routing_key, type, time, media_type, correlation_id, body)
            values ('urn:test', 'm', '2020-01-01', 3, false, 'e', 'k', 't', now(), 'application/json', 'c', '')""", () -> schedule.move(10).count() > 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void a_retry_below_the_floor_is_found_later(int attemptsBegun) {
        var returns = shared.get().store().unhandled().returns();

        assertFoundOnlyByAFullSearch(
                "unhandled",
                """
            (queue, state, source, message_id, time, blocks, due_at, attempts, ended, exchange, routing_key, properties, body)
            values ('q', 'RETRY', 'urn:test', 'm', now(), false, '2020-01-01', %d, 1, 'e', 'k', '{}', '')""".formatted(attemptsBegun),
                () -> !returns.claim("q", 10, 1, Duration.ofMinutes(10))
                        .claims()
                        .isEmpty());
    }

    @Test
    void a_saga_below_the_floor_is_found_later() throws Exception {
        var sagas = shared.get().store().sagaStore();
        Callable<Boolean> finds = () -> !sagas.due(List.of(new SagaStore.Definition("order", 1)), 10)
                .ids()
                .isEmpty();

        assertFoundOnlyByAFullSearch("saga", """
            (id, name, version, key, status, state, progress, correlation_id, due_at)
            values (gen_random_uuid(), 'order', 1, 'k', 'RUNNING', '{}', '{}', 'c', '2020-01-01')""", finds);

        assertThat(finds.call())
                .as("the floor stays at a saga that is still due")
                .isTrue();
    }

    /** One search a second is a full one. So the first step repeats until a search misses the row. */
    private static void assertFoundOnlyByAFullSearch(String table, String oldRow, Callable<Boolean> finds) {
        await().until(() -> {
            shared.get().execute("delete from {schema}." + table);
            finds.call();
            shared.get().execute("insert into {schema}." + table + oldRow);
            return !finds.call();
        });
        await().until(finds);
    }
}
