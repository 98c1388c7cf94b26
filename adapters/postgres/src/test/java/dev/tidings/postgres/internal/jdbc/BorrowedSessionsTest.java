package dev.tidings.postgres.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Subscription;
import dev.tidings.fixtures.store.StoreContract;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.testkit.crash.TidingsTest;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every session returns to its pool with the settings that it had, even those that a pool does not reset.
 *
 * <p>The driver writes parameters into the text of each statement here, as some poolers require. So only the SQL
 * determines their types.
 */
@Tag("release-contracts")
class BorrowedSessionsTest implements StoreContract {

    private static WatchedSessions sessions;
    private static HikariDataSource watched;
    private static HikariDataSource pool;
    private static OwnSchema schema;

    @BeforeAll
    static void makeTables() throws SQLException {
        var server = SharedDatabase.server();
        pool = OwnSchema.pool(server.jdbcUrl(), server.user(), server.password());
        watched = OwnSchema.pool(
                server.jdbcUrl() + "?preferQueryMode=simple&options=-c%20default_transaction_isolation=serializable",
                server.user(),
                server.password());
        watched.setAutoCommit(false);
        watched.setConnectionInitSql("set search_path to contract_shop"); // as a pool may do for each new connection
        watched.setIsolateInternalQueries(true);
        sessions = new WatchedSessions(watched);
        schema = OwnSchema.in(pool, sessions.dataSource(), pool);
    }

    @AfterAll
    static void dropTables() throws SQLException {
        schema.close();
        watched.close();
        pool.close();
    }

    @AfterEach
    void every_session_went_back_as_it_came() {
        assertThat(sessions.changed()).isEmpty();
    }

    @Test
    void a_crash_matrix_returns_its_sessions_unchanged() throws Exception {
        TidingsTest.on(sessions.dataSource(), pool -> PostgresStore.of(pool, schema.name()))
                .lots(0)
                .check(schedule -> schedule.service(tidings ->
                                tidings.subscribe(Subscription.of("moves.queue").on(Moved.class, (message, tx) -> {})))
                        .arrives(new Moved("chair", 1)));
    }

    @AfterEach
    void emptyTables() throws SQLException {
        schema.empty();
    }

    @Override
    public StoreFixture fixture() {
        return schema;
    }
}
