package dev.tidings.postgres.internal.outbox;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.MessageProperties;
import dev.tidings.UnavailableException;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Mover;
import dev.tidings.postgres.fixtures.ReplicatedPostgres;
import dev.tidings.postgres.internal.jdbc.FailoverTest;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.store.Failure;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Work that began on a primary ends on a promoted standby, which has given its ids to other rows. */
@Tag("faults")
class ReusedIdsTest {

    private static final String ME = "me";

    @TempDir
    Path directory;

    private ReplicatedPostgres servers;
    private HikariDataSource pool;
    private PostgresStore store;

    @BeforeEach
    void startServers() throws Exception {
        servers = new ReplicatedPostgres(directory);
        pool = servers.pool(FailoverTest.TO_PRIMARY);
        store = PostgresStore.of(pool);
    }

    @AfterEach
    void stopServers() {
        if (servers != null) servers.close();
    }

    @Test
    void the_verdict_on_a_lost_row_of_the_outbox_leaves_its_successor_alone() throws Exception {
        var records = store.parts().outbox().records();
        int lane = Lane.of("chair", "");
        long epoch = requireNonNull(
                store.parts().outbox().lanes().take(ME, Lane.COUNT, Mover.LEASE).get(lane));
        servers.cutOffStandby();
        publish("lost");
        var start = new OutboxRecords.Position(lane, epoch, 0, List.of(), OutboxRecords.Sweep.NONE);
        var lost = records.claim(ME, List.of(start), new OutboxRecords.Limit(10, 1_000))
                .rows()
                .getFirst();
        failOver();
        publish("new");
        assertThat(servers.onPrimary("select id from tidings.outbox")).containsExactly("" + lost.id());

        records.hold(ME, List.of(new OutboxRecord.Held(lost.key(), new OutboxRecord.Wait.ForAPerson(), "refused")));
        records.remove(ME, List.of(new OutboxRecords.Settled(lost, epoch)));
        records.storeFloors(ME, List.of(new OutboxRecords.Floor(lane, epoch, lost.id())));

        assertThat(servers.onPrimary("select id from tidings.outbox_floor")).isEmpty();
        assertThat(servers.onPrimary("select message_id from tidings.outbox where held_until is null"))
                .containsExactly("new");
    }

    @Test
    void the_claim_of_a_lost_retry_leaves_its_successor_alone() throws Exception {
        var returns = store.parts().unhandled().returns();
        servers.cutOffStandby();
        var lost = begin("lost");
        failOver();
        assertThat(begin("new").id()).isEqualTo(lost.id());

        assertThat(returns.failed(lost, new Failure(1, "handler-failed", "no", null, null, null)))
                .isFalse();
        boolean isSettled = store.parts().transactions().call(tx -> returns.settle(tx.get(), lost));

        assertThat(isSettled).isFalse();
        assertThat(servers.onPrimary("select state from tidings.unhandled")).containsExactly("RETRY");
    }

    @Test
    void a_batch_that_a_projection_has_read_on_the_former_primary_cannot_begin() throws Exception {
        var log = store.parts().projectionLog();
        var types = Set.of("thing.moved");
        store.parts().transactions().call(tx -> {
            log.define(tx.get(), "moves", types);
            return true;
        });
        log.register(new ProjectionLog.Registration("moves", "moves", 1, true, false, Map.of()));
        var lease = requireNonNull(
                log.claim(new ProjectionLog.Shard("moves", 0, 1), new ProjectionLog.Owner(ME, types), Mover.LEASE));
        servers.cutOffStandby();

        failOver();

        assertThatThrownBy(() -> store.parts().transactions().call(tx -> log.hold(tx.get(), lease)))
                .isInstanceOf(UnavailableException.class)
                .hasMessageContaining("another server");
    }

    private void failOver() throws SQLException {
        servers.failOver();
        pool.getHikariPoolMXBean().softEvictConnections();
    }

    private void publish(String id) throws Exception {
        var message = new OutgoingMessage("things", "thing.moved", properties(id), new byte[0]);
        store.parts().transactions().call(tx -> {
            store.parts().outbox().outbox().add(tx.get(), List.of(new PendingMessage(message, "chair", true)));
            return true;
        });
    }

    private Claimed begin(String id) throws SQLException {
        var incoming = new IncomingMessage("moves.queue", "things", "thing.moved", properties(id), new byte[0]);
        return requireNonNull(
                store.parts().unhandled().messages().begin(UnhandledMessage.unreadable(incoming), Mover.LEASE));
    }

    private static MessageProperties properties(String id) {
        return new MessageProperties(
                "text/plain", null, id, "c", null, "thing.moved", "urn:tidings:test", Instant.now(), Map.of());
    }
}
