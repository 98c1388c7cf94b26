package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.Append;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.SharedDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PostgreSQL has room for only some thousand locks in all sessions together. */
@Tag("faults")
class AppendLocksTest {

    private static long locks(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(
                        "select count(*) from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()")) {
            row.next();
            return row.getLong(1);
        }
    }

    @Test
    void many_appends_in_a_transaction_take_one_lock() throws SQLException {
        var server = SharedDatabase.server();
        try (HikariDataSource pool = OwnSchema.pool(server.jdbcUrl(), server.user(), server.password());
                var schema = OwnSchema.in(pool);
                var connection = pool.getConnection()) {
            var events = schema.store().events();
            connection.setAutoCommit(false);
            for (int i = 0; i < 100; i++) {
                var event = new EventContent(
                        "id-" + i, "urn:test", "thing.moved", "x:1.0.0", Instant.EPOCH, "story", null, "{}");
                events.append(
                        connection,
                        new Append(null, StreamId.of("thing", i), ExpectedVersion.noStream(), List.of(event)));
            }

            assertThat(locks(connection)).isOne();
            connection.rollback();
            assertThat(locks(connection)).isZero();
        }
    }
}
