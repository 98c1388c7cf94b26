package dev.tidings.spi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.UnavailableException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseOutageTest {

    @ParameterizedTest
    @ValueSource(strings = {"08000", "08001", "08003", "08006", "08007", "57P01", "57P02", "57P03"})
    void a_wrapped_connection_failure_is_an_outage(String sqlState) {
        var failure = new IllegalStateException("wrapped", new RuntimeException(new SQLException("gone", sqlState)));

        assertThat(DatabaseOutage.asUnavailable(failure))
                .isInstanceOf(UnavailableException.class)
                .hasCause(failure);
    }

    @ParameterizedTest
    @ValueSource(strings = {"23505", "40001", "42P01", "57014", "25P02"})
    void a_refused_statement_is_not_an_outage(String sqlState) {
        var failure = new SQLException("no", sqlState);

        assertThat(DatabaseOutage.asUnavailable(failure)).isSameAs(failure);
    }

    @Test
    void a_pool_without_a_connection_is_an_outage() {
        assertThat(DatabaseOutage.asUnavailable(new SQLTransientConnectionException("timed out")))
                .isInstanceOf(UnavailableException.class);
        assertThat(DatabaseOutage.asUnavailable(new SQLException("no state"))).isInstanceOf(SQLException.class);
    }

    @Test
    void only_an_interrupted_wait_for_the_pool_counts() {
        var forThePool = new SQLException("interrupted during connection acquisition", new InterruptedException());
        var ofItsOwn = new IllegalStateException("took too long", new InterruptedException());

        assertThat(DatabaseOutage.asUnavailable(new IllegalStateException("wrapped", forThePool)))
                .isInstanceOf(UnavailableException.class);
        assertThat(DatabaseOutage.asUnavailable(ofItsOwn)).isSameAs(ofItsOwn);
    }

    @Test
    void known_outages_and_interrupts_are_not_wrapped() {
        var unavailable = new IllegalStateException(new UnavailableException("no confirm"));
        var interrupt = new InterruptedException();

        assertThat(DatabaseOutage.asUnavailable(unavailable)).isSameAs(unavailable);
        assertThat(DatabaseOutage.asUnavailable(interrupt, cause -> true)).isSameAs(interrupt);
    }
}
