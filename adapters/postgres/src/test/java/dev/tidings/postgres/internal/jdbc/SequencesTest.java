package dev.tidings.postgres.internal.jdbc;

import static dev.tidings.postgres.fixtures.Mover.numbers;
import static dev.tidings.postgres.internal.jdbc.FailoverTest.FORGET_SEQUENCES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.RelaySettings;
import dev.tidings.Tidings;
import dev.tidings.eventstore.Projection;
import dev.tidings.internal.store.ProjectionLog.Registration;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Mover;
import dev.tidings.postgres.fixtures.OneSession;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.postgres.fixtures.Statements;
import dev.tidings.postgres.fixtures.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The sequences disagree with the tables, as on a standby, or after a move that copies only rows. */
@Tag("faults")
class SequencesTest {

    @RegisterExtension
    final World world = new World();

    private final List<Long> applied = new CopyOnWriteArrayList<>();

    @Test
    void new_events_come_after_the_stored_ones() throws Exception {
        world.execute("select setval('{schema}.event_position', 1000)");
        try (var mover = new Mover(world.store(), this::projecting)) {
            mover.append(1, 3);
            await().until(() -> world.count("select sum(position)::bigint from {schema}.event_projection") == 1_003);
        }
        world.execute(FORGET_SEQUENCES);

        try (var mover = new Mover(world.store(), this::projecting)) {
            mover.append(4, 6);

            await().untilAsserted(() -> assertThat(applied).isEqualTo(numbers(1, 6)));
        }
    }

    @Test
    void new_events_come_after_a_position_that_an_earlier_release_has_stored_without_an_event() throws Exception {
        try (var mover = new Mover(world.store(), this::projecting)) {
            mover.append(1, 3);
            await().until(() -> applied.size() == 3);
        }
        world.execute("update {schema}.event_projection set position = 33");

        try (var mover = new Mover(world.store(), this::projecting)) {
            mover.append(4, 43);

            await().untilAsserted(() -> assertThat(applied).isEqualTo(numbers(1, 43)));
        }
    }

    @Test
    void a_projection_stores_no_position_without_an_event_and_shows_no_lag_for_one() throws Exception {
        try (var mover = new Mover(world.store(), this::projecting)) {
            mover.append(1, 3);
            world.execute("select setval('{schema}.event_position', 1000)");

            await().until(() -> applied.size() == 3 && mover.status().behind() == 0);

            assertThat(mover.status().position()).isEqualTo(world.count("select max(position) from {schema}.event"));
        }
    }

    @Test
    void a_version_can_reach_a_halt_that_has_no_event() throws Exception {
        var store = world.store();
        store.projectionLog().register(new Registration("moves", "moves", 1, true, false, Map.of()));
        world.execute("select setval('{schema}.event_position', 1000)");

        world.execute("update {schema}.event_projection set halts_at = 33");

        assertThat(store.events().next(0, List.of("thing.moved"), 10).upTo()).isEqualTo(33);
    }

    @Test
    void new_messages_come_after_those_that_wait() throws Exception {
        var statements = new Statements(world.dataSource(), world.schema());
        statements.chain("chair", 3);
        statements.scheduleNow("moved");
        statements.move();
        statements.scheduleNow("scheduled");
        world.execute(FORGET_SEQUENCES);

        world.store().verify();
        statements.chain("table", 1);
        statements.scheduleNow("new");
        statements.move();

        assertThat(world.texts("select subject from {schema}.unhandled order by id"))
                .containsExactly("chair", "chair", "chair", "table");
        assertThat(world.texts("select message_id from {schema}.outbox order by id"))
                .containsExactly("moved", "scheduled", "new");
        assertThat(world.count("select pg_sequence_last_value('{schema}.scheduled_seq_seq')"))
                .isEqualTo(3);
    }

    @Test
    void a_sequence_that_a_person_has_restarted_further_ahead_stays_there() throws Exception {
        try (var mover = new Mover(world.store(), this::projecting)) {
            mover.append(1, 3);
        }
        world.execute("alter sequence {schema}.event_position restart with 1000000");

        world.store().verify();

        assertThat(world.count("select nextval('{schema}.event_position')")).isGreaterThanOrEqualTo(1_000_000);
    }

    @Test
    void a_service_starts_and_publishes_while_the_events_are_locked() throws Exception {
        try (var maintenance = world.dataSource().getConnection();
                var statement = maintenance.createStatement()) {
            maintenance.setAutoCommit(false);
            statement.execute("lock table " + world.schema() + ".event");

            try (var mover = new Mover(world.store(), builder -> builder)) {
                mover.publish(1, 1);

                await().until(() -> mover.heard().contains(1L));
            }
        }
    }

    @Test
    void a_running_service_follows_a_move_to_another_database_of_the_same_server() throws Exception {
        world.execute("create database {schema}");
        try (var moved = SharedDatabase.pool()) {
            moved.setJdbcUrl(moved.getJdbcUrl().replaceFirst("[^/]*$", world.schema()));
            try (var copy = new Mover(PostgresStore.of(moved, world.schema()).migrate(), builder -> builder)) {
                copy.append(1, 3);
            }
            var tables = OwnSchema.named(moved, moved, moved);
            tables.execute(FORGET_SEQUENCES.replace("{schema}", world.schema()));
            var current = new AtomicReference<>(world.dataSource());
            var pool = OneSession.proxy(
                    DataSource.class, (self, method, arguments) -> current.get().getConnection());
            var store = PostgresStore.of(pool, world.schema());
            try (var mover = new Mover(store, builder -> builder)) {
                current.set(moved);
                mover.append(4, 4);
            }

            assertThat(tables.text("select max(version) from " + world.schema() + ".event where position > 4"))
                    .isEqualTo("4");
        } finally {
            world.execute("drop database {schema} with (force)");
        }
    }

    @Test
    void a_running_relay_finds_rows_below_its_position() throws Exception {
        world.refuseReservations();
        var often = RelaySettings.DEFAULT.lease(Mover.LEASE).poll(Duration.ofMillis(10), Duration.ofMillis(20));
        try (var mover = new Mover(world.store(), builder -> builder.relay(often))) {
            mover.publish(1, 50);
            await().until(() -> world.outboxDepth() == 0);
            world.execute(FORGET_SEQUENCES);

            mover.publish(51, 60);

            await().untilAsserted(() -> assertThat(mover.heard()).isEqualTo(numbers(1, 60)));
        }
    }

    private Tidings.Builder projecting(Tidings.Builder builder) {
        return builder.project(Projection.named("moves")
                .on(Moved.class, (event, tx) -> applied.add(event.data().number())));
    }
}
