package dev.tidings.postgres.internal.saga;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.KeptProgress;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaStore.Definition;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas.SagaFilter;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Changes of a saga's row, and its due time. */
class SagaRowTest {

    private static final String CHANGED_IN_PLACE =
            "select n_tup_hot_upd from pg_stat_xact_user_tables where relname = 'saga' and schemaname = ?";

    private static final List<Definition> ORDERS = List.of(new Definition("order", 1));

    private static final SagaStore.Entry ENTRY = new SagaStore.Entry("reply", null, SagaStatus.RUNNING, "");

    @RegisterExtension
    final World world = new World();

    private final UUID id = UUID.randomUUID();
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.MICROS);

    @Test
    void changes_of_a_running_saga_touch_no_index() throws Exception {
        begin(now.plusSeconds(60));

        try (var connection = transaction()) {
            assertThat(store().change(connection, kept(0, now.plusSeconds(90)), null))
                    .isTrue();
            assertThat(store().change(connection, kept(1, now.plusSeconds(120)), null))
                    .isTrue();
            assertThat(changedInPlace(connection)).isEqualTo(2);
            connection.rollback();
        }
    }

    @Test
    void an_earlier_due_time_stays_until_it_has_passed() throws Exception {
        begin(now.plusSeconds(60));

        change(0, now.plusSeconds(1_000));
        assertThat(store().due(ORDERS, 1).untilNext()).isLessThanOrEqualTo(Duration.ofSeconds(60));

        world.execute("update {schema}.saga set due_at = clock_timestamp()");
        change(1, now.plusSeconds(1_000));
        assertThat(store().due(ORDERS, 1).untilNext()).isGreaterThan(Duration.ofSeconds(800));
    }

    @Test
    void the_log_contains_changed_members_of_the_state() throws Exception {
        world.execute("insert into {schema}.saga (id, name, version, key, status, state, progress, correlation_id)"
                + " values (gen_random_uuid(), 'order', 1, 'other', 'RUNNING', '{\"x\": 1}', '{}', 'c')");
        begin(now);

        try (var connection = transaction()) {
            store().change(connection, kept(0, now, "{\"a\": 1, \"b\": 1}"), ENTRY);
            store().change(connection, kept(1, now, "{\"a\": 1, \"b\": 2}"), ENTRY);
            store().change(connection, kept(2, now, "{\"b\": 2, \"a\": 1}"), ENTRY);
            connection.commit();
        }

        assertThat(world.texts(
                        "select coalesce(changed::text, 'nothing') from {schema}.saga_transition order by revision"))
                .containsExactly("{\"a\": 1, \"b\": 1}", "{\"b\": 2}", "nothing");
    }

    @Test
    void large_states_shorten_neither_the_list_nor_the_log() throws Exception {
        world.execute("""
            insert into {schema}.saga (id, name, version, key, status, state, progress, correlation_id)
            select gen_random_uuid(), 'order', 1, n, 'RUNNING', jsonb_build_object('x', repeat('x', 600000)), '{}', 'c'
              from generate_series(1, 4) n""");
        begin(now);
        try (var connection = transaction()) {
            for (int i = 0; i < 3; i++)
                store().change(connection, kept(i, now, "{\"a\": \"" + "x".repeat(600_000) + i + "\"}"), ENTRY);
            connection.commit();
        }

        assertThat(world.store().sagas().list(SagaFilter.ALL, 4)).hasSize(4);
        assertThat(world.store().sagas().log(id)).hasSize(3);
    }

    private void begin(Instant due) throws SQLException {
        try (var connection = transaction()) {
            store().begin(connection, kept(0, due), null, SagaStore.Origin.UNKNOWN);
            connection.commit();
        }
    }

    private void change(long revision, Instant due) throws SQLException {
        try (var connection = transaction()) {
            store().change(connection, kept(revision, due), null);
            connection.commit();
        }
    }

    private Connection transaction() throws SQLException {
        var connection = world.dataSource().getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    private SagaStore store() {
        return requireNonNull(world.store().sagaStore());
    }

    private KeptSaga kept(long revision, Instant due) {
        return kept(revision, due, "{}");
    }

    private KeptSaga kept(long revision, Instant due, String state) {
        return new KeptSaga(
                id, "order", 1, "o1", SagaStatus.RUNNING, state, KeptProgress.NONE, due, "correlation", revision);
    }

    private long changedInPlace(Connection connection) throws SQLException {
        try (var statement = connection.prepareStatement(CHANGED_IN_PLACE)) {
            statement.setString(1, world.schema());
            try (var row = statement.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        }
    }
}
