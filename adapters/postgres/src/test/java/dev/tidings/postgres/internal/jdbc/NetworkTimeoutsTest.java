package dev.tidings.postgres.internal.jdbc;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.OneSession;
import dev.tidings.postgres.fixtures.SharedSchema;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The timeout that each call of Tidings has, and what it leaves on the connection. */
class NetworkTimeoutsTest {

    private static final Duration FIRST = Duration.ofSeconds(10);

    @RegisterExtension
    static final SharedSchema shared = new SharedSchema();

    @AutoClose
    private final OneSession session = new OneSession();

    private final Connection connection = session.connection();
    private final NetworkTimeouts timeouts = new NetworkTimeouts(new AbandonedSessions());

    NetworkTimeoutsTest() throws SQLException {}

    @ParameterizedTest
    @CsvSource({"0, PT10S, 10000", "5000, PT10S, 5000", "300000, PT10S, 10000", "3600000, PT10M, 3600000"})
    void a_quick_call_has_the_shorter_timeout_and_a_patient_one_that_of_the_pool(int own, Duration first, int expected)
            throws SQLException {
        connection.setNetworkTimeout(Runnable::run, own);

        assertThat(timeouts.around("any", first, connection, Connection::getNetworkTimeout))
                .isEqualTo(expected);

        assertThat(connection.getNetworkTimeout()).isEqualTo(own);
    }

    @Test
    void a_timeout_doubles_the_next_ones_of_its_kind_although_some_calls_are_quick() throws SQLException {
        assertThatThrownBy(() -> timeouts.around("slow", FIRST, connection, open -> {
                    throw new SQLException("no answer", "08006", new SocketTimeoutException());
                }))
                .hasMessage("no answer");

        assertThat(List.of(timeoutOf("slow"), timeoutOf("slow"), timeoutOf("other")))
                .containsExactly(20_000, 20_000, 10_000);
    }

    @Test
    void only_a_commit_that_is_safe_to_repeat_has_a_short_timeout() throws Exception {
        var atCommit = new ArrayList<Integer>();
        session.answer("isWrapperFor", () -> false); // without the driver's connection, the socket has the timeout
        session.answer("commit", () -> {
            atCommit.add(connection.getNetworkTimeout());
            connection.commit();
            return null;
        });
        var store = PostgresStore.of(session.pool(), shared.get().name());
        var key = new InboxKey("moves.queue", URI.create("/any"), "x", Instant.now());

        store.parts().transactions().call(tx -> store.parts().inbox().add(tx.get(), List.of(key), Map.of()));
        store.parts().transactions().call(tx -> tx.get().getAutoCommit());

        assertThat(atCommit).containsExactly(20_000, 600_000);
    }

    /** The pool's own timeout stays in force only if that of Tidings is the longest one. */
    @Test
    void held_writes_do_not_shorten_a_commit_that_is_not_safe_to_repeat() throws Exception {
        connection.setNetworkTimeout(Runnable::run, 300_000);
        var atCommit = new ArrayList<Integer>();
        session.answer("commit", () -> {
            atCommit.add(connection.getNetworkTimeout());
            connection.commit();
            return null;
        });
        var lent = new HeldWrites(session.pool().getConnection(), timeouts, LastWrites::failure);
        lent.setAutoCommit(false);
        LastWrites.held(lent, () -> {
            requireNonNull(HeldWrites.of(lent)).add("select 1", (statement, before) -> before, () -> "any");
            session.answer("isWrapperFor", () -> false); // without the driver's connection, the socket has the timeout
            return true;
        });

        lent.commit();

        assertThat(atCommit).containsExactly(300_000);
    }

    @Test
    void a_whole_call_without_an_answer_closes_its_connection_and_doubles_the_next_timeout() throws SQLException {
        try (var silent = new OneSession()) {
            assertThatThrownBy(() -> timeouts.within("slow", Duration.ofSeconds(1), silent.connection(), open -> {
                        try (var statement = open.createStatement()) {
                            statement.execute("set client_connection_check_interval = '100ms'");
                            return statement.execute("select pg_sleep(600)");
                        }
                    }))
                    .isInstanceOfSatisfying(
                            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("08006"))
                    .hasMessage("no answer from the database within 1000 ms");

            assertThat(silent.connection().isClosed()).isTrue();
        }
        assertThat(timeoutOf("slow")).isEqualTo(2_000);
    }

    @Test
    void an_answer_that_comes_with_the_timeout_counts_as_none() throws SQLException {
        try (var late = new OneSession()) {
            assertThatThrownBy(() -> timeouts.within("late", Duration.ZERO, late.connection(), open -> {
                        await().until(open::isClosed);
                        return "answer";
                    }))
                    .hasMessageStartingWith("no answer");
        }
    }

    @Test
    void a_whole_call_sets_no_timer_on_the_socket() throws SQLException {
        assertThat(timeouts.within("any", FIRST, connection, Connection::getNetworkTimeout))
                .isZero();
    }

    @Test
    void a_call_in_simulated_time_has_no_real_deadline() throws SQLException {
        session.answer("isWrapperFor", () -> true);

        assertThat(timeouts.around("any", FIRST, session.pool().getConnection(), Connection::getNetworkTimeout))
                .isZero();
    }

    private int timeoutOf(String kind) throws SQLException {
        return timeouts.around(kind, FIRST, connection, Connection::getNetworkTimeout);
    }
}
