package dev.tidings.postgres.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.store.DeadLetterRecords;
import dev.tidings.postgres.fixtures.SharedSchema;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of many rows go in steps. Each step begins where the last one ended. */
class LargeChangesTest {

    @RegisterExtension
    static final SharedSchema shared = new SharedSchema();

    @ParameterizedTest
    @ValueSource(strings = {"true", "false", "i = 1", "i = 2"})
    void a_full_step_of_discards_names_its_last_row(String blocks) throws SQLException {
        add(3, "'DEAD', null, " + blocks);
        long second = Long.parseLong(shared.get().text("select min(id) + 1 from {schema}.unhandled"));
        var letters = new PostgresDeadLetters(
                new Database(shared.get().dataSource()), new Schema(shared.get().name()));

        assertThat(letters.discard(UnhandledFilter.ALL, letters.now(), "no", 0, 2))
                .isEqualTo(new DeadLetterRecords.Moved(2, second));
        assertThat(letters.discard(UnhandledFilter.ALL, letters.now(), "no", second, 2))
                .isEqualTo(new DeadLetterRecords.Moved(1, null));
    }

    @Test
    void the_end_of_an_outage_hurries_all_retries() throws SQLException {
        add(2_500, "'RETRY', now() + interval '1 day', false");

        assertThat(shared.get().store().unhandled().returns().retryNow("q", Duration.ofHours(1)))
                .isEqualTo(2_500);
    }

    @Test
    void a_person_can_hurry_and_cancel_all_retries() throws SQLException {
        add(2_500, "'RETRY', now() + interval '1 day', false");
        var retries = shared.get().store().retries();

        assertThat(retries.retryNow(UnhandledFilter.ALL)).isEqualTo(2_500);
        assertThat(retries.cancel(UnhandledFilter.ALL, "no")).isEqualTo(2_500);
    }

    /** @param values SQL for the state, the due time and whether row {@code i} blocks its subject */
    private static void add(int rows, String values) throws SQLException {
        shared.get().execute("""
            insert into {schema}.unhandled (state, due_at, blocks, queue, source, message_id, subject, attempts, ended,
                                            first_failure, last_failure, reason, exchange, routing_key, properties, body)
            select %s, 'q', 'urn:test', i, i, 1, 1, now(), now(), 'handler-failed', 'e', 'k', '{}', ''
              from generate_series(1, %d) i""".formatted(values, rows));
    }
}
