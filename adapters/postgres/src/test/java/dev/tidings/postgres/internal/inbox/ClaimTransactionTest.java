package dev.tidings.postgres.internal.inbox;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords.Limit;
import dev.tidings.internal.store.OutboxRecords.Position;
import dev.tidings.internal.store.OutboxRecords.Sweep;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.DeadRows;
import dev.tidings.postgres.fixtures.Mover;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.jdbc.BoundedCalls;
import dev.tidings.postgres.internal.jdbc.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** If the pool has a stricter isolation level, all statements of a claim share one transaction. */
class ClaimTransactionTest {

    @RegisterExtension
    final World world = new World();

    private final AtomicReference<Database.@Nullable Work<Boolean>> beforeNextClaim = new AtomicReference<>();
    private boolean hasRestarted;

    @ParameterizedTest
    @ValueSource(strings = {"TRANSACTION_READ_COMMITTED", "TRANSACTION_SERIALIZABLE"})
    void a_writer_that_begins_between_the_look_and_the_claim_keeps_its_gap_open(String level) throws SQLException {
        var pool = world.pool(settings -> settings.setTransactionIsolation(level));
        var outbox = PostgresStore.of(intercepted(pool), world.schema()).parts().outbox();
        long epoch = requireNonNull(
                outbox.lanes().take("me", Lane.COUNT, Mover.LEASE).get(0));
        var searching = List.of(new Position(0, epoch, 1, List.of(), new Sweep(0, 1)));
        var limit = new Limit(10, 1_000);
        try (var early = world.dataSource().getConnection();
                var late = world.dataSource().getConnection()) {
            write(early);
            outbox.records().claim("me", searching, limit);
            beforeNextClaim.set(unused -> {
                write(late);
                world.execute(DeadRows.insert(1));
                return true;
            });

            var showsGap = outbox.records().claim("me", searching, limit);
            early.rollback();
            var next = outbox.records().claim("me", searching, limit);

            assertThat(showsGap.rows()).extracting(OutboxRecord::id).containsExactly(3L);
            assertThat(next.xmin()).isLessThan(showsGap.xmax());
            late.rollback();
        }
    }

    @Test
    void the_oldest_of_two_writers_keeps_its_gap_open() throws SQLException {
        var outbox = world.store().outbox();
        long epoch = requireNonNull(
                outbox.lanes().take("me", Lane.COUNT, Mover.LEASE).get(0));
        var searching = List.of(new Position(0, epoch, 1, List.of(), new Sweep(0, 1)));
        var limit = new Limit(10, 1_000);
        try (var early = world.dataSource().getConnection();
                var late = world.dataSource().getConnection()) {
            write(early);
            world.execute(DeadRows.insert(1));
            var showsGap = outbox.records().claim("me", searching, limit);
            write(late);

            var next = outbox.records().claim("me", searching, limit);

            assertThat(next.xmin()).isLessThan(showsGap.xmax());
            early.rollback();
            late.rollback();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRANSACTION_READ_COMMITTED", "TRANSACTION_SERIALIZABLE"})
    void a_claim_on_another_server_ends_the_leases(String level) throws SQLException {
        var pool = world.pool(settings -> settings.setTransactionIsolation(level));
        var outbox = PostgresStore.of(intercepted(pool), world.schema()).parts().outbox();
        outbox.lanes().take("me", Lane.COUNT, Mover.LEASE);
        var limit = new Limit(10, 1_000);
        outbox.records().claim("me", List.of(), limit);
        hasRestarted = true;

        assertThatThrownBy(() -> outbox.records().claim("me", List.of(), limit)).hasMessageContaining("another server");

        assertThat(outbox.lanes().renew("me", Mover.LEASE, true).held().size()).isZero();
    }

    private void write(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        try (var statement = connection.createStatement()) {
            statement.execute("select pg_current_xact_id()");
            statement.execute(DeadRows.insert(1).replace("{schema}", world.schema()));
        }
    }

    private DataSource intercepted(DataSource pool) {
        return BoundedCalls.proxy(DataSource.class, (method, arguments) -> {
            var result = BoundedCalls.invoke(pool, method, arguments);
            return result instanceof Connection connection ? intercepted(connection) : result;
        });
    }

    private Connection intercepted(Connection connection) {
        return BoundedCalls.proxy(Connection.class, (method, arguments) -> {
            boolean isClaim = arguments != null && arguments[0] instanceof String sql && sql.contains("outbox_claim");
            var work = isClaim ? beforeNextClaim.getAndSet(null) : null;
            if (work != null) work.with(connection);
            if (hasRestarted && arguments != null && arguments[0] instanceof String sql)
                arguments[0] = sql.replace("pg_postmaster_start_time()", "now()");
            return BoundedCalls.invoke(connection, method, arguments);
        });
    }
}
