package dev.tidings.postgres.internal.saga;

import static dev.tidings.fixtures.store.StoreSteps.begin;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.SagaWaits.Declared;
import dev.tidings.internal.store.SagaWaits.Match;
import dev.tidings.internal.store.SagaWaits.Version;
import dev.tidings.internal.store.SagaWaits.Waiter;
import dev.tidings.postgres.fixtures.SharedSchema;
import dev.tidings.postgres.fixtures.WaitStatements;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules for waits that the store contract cannot reach. */
class SagaWaitRowsTest {

    private static final UUID SAGA = UUID.fromString("01800000-0000-7000-8000-000000000001");
    private static final Declared REVIEW = WaitStatements.REVIEW;
    private static final Match MATCH = new Match("order", "review", "key");

    @RegisterExtension
    static final SharedSchema schema = new SharedSchema();

    @BeforeEach
    void beginSaga() throws SQLException {
        schema.get().execute("""
            insert into {schema}.saga (id, name, version, key, status, state, progress, correlation_id)
            values ('%s', 'order', 1, 'key', 'RUNNING', '{}', '{}', 'c')""".formatted(SAGA));
    }

    @ParameterizedTest
    @ValueSource(strings = {"repeatable read", "serializable"})
    void a_wait_that_is_opened_in_an_old_snapshot_says_to_look_again(String isolation) throws SQLException {
        try (var old = begin(schema.get());
                var statement = old.createStatement();
                var other = schema.get().dataSource().getConnection()) {
            statement.execute("set transaction isolation level " + isolation + "; select 1");
            waits().keep(other, MATCH, WaitStatements.event("one"), Duration.ofDays(1));

            assertThat(waits().open(old, SAGA, REVIEW, "key", null)).isTrue();
            assertThat(waits().next(old, SAGA, REVIEW, 0).event()).isNull();
            assertThat(waits().open(old, SAGA, new Declared("order", 1, "rest", List.of()), null, null))
                    .isFalse();
            old.commit();

            assertThat(waits().next(other, SAGA, REVIEW, 0).event()).isNotNull();
        }
    }

    @Test
    void the_wait_of_a_deleted_saga_is_closed_and_keeps_no_event() throws SQLException {
        try (var connection = schema.get().dataSource().getConnection()) {
            waits().open(connection, SAGA, REVIEW, "key", null);
            waits().keep(connection, MATCH, WaitStatements.event("one"), Duration.ZERO);
            schema.get().execute("delete from {schema}.saga");

            waits().forget(10);

            assertThat(waits().next(connection, SAGA, REVIEW, 0).event()).isNull();
            assertThat(waits().waiters(connection, MATCH, null, 10)).containsExactly(new Waiter(SAGA, 0, "", false));
            waits().close(connection, SAGA, "review", 0);
            assertThat(waits().waiters(connection, MATCH, null, 10)).isEmpty();
        }
    }

    @Test
    void a_silent_version_stays_in_use_only_while_it_has_sagas() throws SQLException {
        waits().announce(List.of(REVIEW));
        schema.get().execute("update {schema}.saga_wait_step set seen_at = now() - interval '1 minute'");
        assertThat(waits().versionsBesides("order", List.of()))
                .containsExactly(new Version(1, REVIEW.types(), false, true));

        schema.get().execute("update {schema}.saga set status = 'COMPLETED'");
        assertThat(waits().versionsBesides("order", List.of()))
                .containsExactly(new Version(1, REVIEW.types(), false, false));

        waits().announce(List.of(REVIEW));
        assertThat(waits().versionsBesides("order", List.of()))
                .containsExactly(new Version(1, REVIEW.types(), true, false));
    }

    private static SagaWaits waits() {
        return schema.get().store().sagaWaits();
    }
}
