package dev.tidings.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.postgres.fixtures.DeadRows;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Mover;
import dev.tidings.postgres.fixtures.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The cost of a long open transaction for the relay. */
@Tag("faults")
class OldSnapshotTest {

    @RegisterExtension
    final World world = new World();

    @Test
    void h18_the_relay_skips_deleted_rows_despite_an_old_snapshot() throws Exception {
        world.refuseReservations();
        // A relay that loses its lease may begin at the lowest id again.
        var patient = World.BRISK.lease(Duration.ofMinutes(10));
        // With new statistics, this test's own count of the rows would read the index.
        world.execute("alter table {schema}.outbox set (autovacuum_enabled = false)");
        var tidings = world.start(application -> application.types(Moved.class).relay(patient));
        await().until(() -> world.count("select count(*) from {schema}.outbox_lane where owner is not null") == 64);
        try (var old = world.dataSource().getConnection()) {
            old.setAutoCommit(false);
            try (var statement = old.createStatement()) {
                // With a transaction id, so that it also affects the limits of other snapshots.
                statement.execute("select pg_current_xact_id(), count(*) from " + world.schema() + ".outbox");
            }
            int dead = 20_000;
            for (int batch = 0; batch < dead / 500; batch++) {
                var moves = moves(batch);
                tidings.inTransaction(tx -> tx.publishAll(moves));
            }
            await().atMost(Duration.ofMinutes(10)).until(() -> world.outboxDepth() == 0);
            long before = entriesRead();

            for (int number = 0; number < 50; number++) {
                var moved = new Moved("late", number);
                tidings.inTransaction(tx -> tx.publish(moved));
                await().pollInterval(Duration.ofMillis(5)).until(() -> world.outboxDepth() == 0);
            }

            // Without a position, each of the 50 claims reads all deleted rows. Its check reads one lane a second.
            assertThat(entriesRead() - before).isLessThan(10L * dead);
            old.rollback();
        }
    }

    @Test
    void h18_a_new_relay_skips_deleted_rows_despite_an_old_snapshot() throws Exception {
        world.refuseReservations();
        world.execute("alter table {schema}.outbox set (autovacuum_enabled = false)"); // its reads would count
        int inEachLane = 1_000;
        long all = 64L * inEachLane;
        var dead = new DeadRows(world, inEachLane);
        try (dead) {
            // For this relay the deleted rows are a gap, as after a rollback. The old transaction must not keep it
            // open.
            var first = world.start(application -> application.types(Moved.class));
            await().until(() -> {
                if (world.count("select count(*) from {schema}.outbox_floor where id > " + inEachLane) == 64)
                    return true;
                // A slow relay may lose its lease before it stores the floors. Its new cursors then need new rows.
                if (world.outboxDepth() == 0) world.execute(DeadRows.insert(1));
                return false;
            });
            first.close();

            // Its check reads one lane a second.
            assertThat(pagesOfNewRelay()).isLessThan(all / 2);

            world.execute("delete from {schema}.outbox_floor");
            assertThat(pagesOfNewRelay()).isGreaterThan(all / 2);
        }
    }

    private long pagesOfNewRelay() {
        var pages = "select pg_stat_get_blocks_fetched('{schema}.outbox'::regclass)"
                + " + pg_stat_get_blocks_fetched('{schema}.outbox_pkey'::regclass)";
        long before = reported(pages);
        try (var mover = new Mover(world.store(), builder -> builder.owner("urn:tidings:test"))) {
            mover.publish(1, 10);
            await().until(() -> mover.heard().size() == 10);
        }
        return reported(pages) - before;
    }

    private long entriesRead() {
        return reported("select idx_tup_read from pg_stat_user_indexes"
                + " where schemaname = '{schema}' and indexrelname = 'outbox_pkey'");
    }

    /** Sessions report their reads with a delay of up to ten seconds, or when they end. So this ends them. */
    private long reported(String count) {
        var now = world.text("select clock_timestamp()::text");
        await().until(() -> {
            world.leaveConnections(); // each time, because the pool may be opening a connection
            return world.count("select count(*) from pg_stat_activity where datname = current_database()"
                            + " and state <> 'idle in transaction' and query not ilike 'listen%' and backend_start < '"
                            + now + "'")
                    == 0;
        });
        return world.count(count);
    }

    private static List<Moved> moves(int batch) {
        var moves = new ArrayList<Moved>();
        for (int number = 0; number < 500; number++) moves.add(new Moved("thing" + number, batch));
        return moves;
    }
}
