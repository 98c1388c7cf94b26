package dev.tidings.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.postgres.fixtures.DeadRows;
import dev.tidings.postgres.fixtures.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A batch reads only its own rows, although the planner takes a table with a backlog for empty (H56). */
@Tag("faults")
class StaleStatisticsTest {

    private static final String OUTBOX_ROWS = DeadRows.insert(100);

    private static final String DEAD_LETTERS = """
        insert into {schema}.unhandled
               (queue, state, source, message_id, time, type, blocks, attempts, ended, last_failure, exchange, routing_key,
                properties, body)
        select 'moves.queue', 'DEAD', 'urn:tidings:test', 'm' || i, now(), 'thing.moved', false, 1, 1, now(), 'thing.events',
               'thing.moved', '{}', ''
          from generate_series(1, 6400) i""";

    /** Less than one lane of the backlog. */
    private static final long FEW_ROWS = 50;

    @RegisterExtension
    final World world = new World();

    /** Has one session, which reports its reads on request. */
    private HikariDataSource single = new HikariDataSource();

    @BeforeEach
    void takeLanes() throws SQLException {
        single = world.pool(pool -> pool.setMaximumPoolSize(1));
        execute("update {schema}.outbox_lane set owner = 'me', epoch = 1");
    }

    private boolean execute(String sql) throws SQLException {
        try (var connection = single.getConnection();
                var statement = connection.createStatement()) {
            return statement.execute(sql.replace("{schema}", world.schema()));
        }
    }

    /** Leaves the statistics of a table that was used, and was empty when autovacuum came. */
    private void fillAfterAnalyze(String table, String insert) throws SQLException {
        execute("alter table {schema}." + table + " set (autovacuum_enabled = false)");
        execute(insert);
        execute("delete from {schema}." + table);
        execute("analyze {schema}." + table);
        execute(insert);
    }

    private long rowsRead(String table, Callable<?> work) throws Exception {
        var read = "select seq_tup_read + idx_tup_fetch from pg_stat_all_tables where relid = '{schema}." + table
                + "'::regclass";
        reportReads();
        long before = world.count(read);
        work.call();
        reportReads();
        return world.count(read) - before;
    }

    /** The session reports before it answers. */
    private void reportReads() throws SQLException {
        execute("select pg_stat_force_next_flush()");
    }

    private void assertReadsFewRows(String call) throws Exception {
        assertThat(rowsRead("outbox", () -> execute("select {schema}." + call))).isBetween(1L, FEW_ROWS);
    }

    @Test
    void the_relay_removes_rows_by_their_keys() throws Exception {
        fillAfterAnalyze("outbox", OUTBOX_ROWS);

        assertReadsFewRows("outbox_remove('me', '{1, 2}', '{101, 102}', '{1, 1}')");

        assertThat(world.texts("select lane || '/' || id from {schema}.outbox where lane in (1, 2) and id <= 102"))
                .containsExactlyInAnyOrder("1/102", "2/101");
    }

    @Test
    void the_relay_holds_rows_by_their_keys() throws Exception {
        fillAfterAnalyze("outbox", OUTBOX_ROWS);

        assertReadsFewRows("outbox_hold('me', '{1, 2}', '{101, 102}', '{1000, 1000}', '{f, f}', '{full, full}')");

        assertThat(world.texts("select lane || '/' || id from {schema}.outbox where held_until is not null"))
                .containsExactlyInAnyOrder("1/101", "2/102");
    }

    @Test
    void the_relay_frees_rows_by_their_keys() throws Exception {
        fillAfterAnalyze("outbox", OUTBOX_ROWS);
        execute("update {schema}.outbox set subject = 'piano', held_until = 'infinity' where lane = 1");

        assertReadsFewRows("outbox_free('{1}', '{piano}', '{0}')");

        assertThat(world.longs("select id from {schema}.outbox where held_until <= now()"))
                .containsExactlyInAnyOrder(101L, 102L);
    }

    @Test
    void a_relay_takes_only_its_share_of_restored_lanes() throws Exception {
        execute("delete from {schema}.outbox_lane");
        fillAfterAnalyze("outbox_lane", "insert into {schema}.outbox_lane (lane) select generate_series(0, 63)");

        assertThat(world.store().outbox().lanes().take("me", 8, Duration.ofMinutes(10)))
                .hasSize(8);
    }

    @Test
    void dead_letters_are_discarded_by_their_keys() throws Exception {
        fillAfterAnalyze("unhandled", DEAD_LETTERS);
        var letters = PostgresStore.of(single, world.schema()).parts().deadLetters();
        var two = UnhandledFilter.ALL.ids(Set.of(6401L, 6402L));

        assertThat(rowsRead("unhandled", () -> letters.discard(two, "obsolete")))
                .isBetween(1L, FEW_ROWS);

        assertThat(world.longs("select id from {schema}.unhandled where state = 'DISCARDED'"))
                .containsExactlyInAnyOrder(6401L, 6402L);
    }
}
