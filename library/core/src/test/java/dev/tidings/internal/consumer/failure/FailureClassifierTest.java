package dev.tidings.internal.consumer.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.StoreException;
import dev.tidings.UnavailableException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Failures that a circuit breaker must not count. */
class FailureClassifierTest {

    @Test
    void an_outage_of_broker_or_database_is_nobodys_fault() {
        assertThat(isNobodysFault(new UnavailableException("the broker does not answer")))
                .isTrue();
        assertThat(isNobodysFault(wrapped(new UnavailableException("the broker does not answer"), 18)))
                .isTrue();
        assertThat(isNobodysFault(new StoreException("the inbox does not do what it is asked", new SQLException())))
                .isTrue();
        assertThat(isNobodysFault(new SQLTransientConnectionException("no connection", "08001")))
                .isTrue();
    }

    @Test
    void a_conflict_of_transactions_is_nobodys_fault() {
        assertThat(isNobodysFault(new SQLException("two wait for each other", "40P01")))
                .isTrue();
        assertThat(isNobodysFault(wrapped(new SQLException("could not serialize", "40001"), 3)))
                .isTrue();
    }

    @Test
    void any_other_failure_is_the_handlers_fault() {
        assertThat(isNobodysFault(new IllegalStateException("the bell is broken")))
                .isFalse();
        assertThat(isNobodysFault(new SQLException("no such table", "42P01"))).isFalse();
        assertThat(isNobodysFault(new LinkageError("no such class"))).isFalse();
        assertThat(isNobodysFault(wrapped(new IllegalStateException("the bell is broken"), 30)))
                .isFalse();
    }

    @Test
    @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // an endless loop ignores interrupts
    void circular_causes_do_not_cause_an_endless_loop() {
        var one = new IllegalStateException("one");
        one.initCause(new IllegalStateException("the other", one));

        assertThat(isNobodysFault(one)).isFalse();
    }

    private static boolean isNobodysFault(Throwable failure) {
        return FailureClassifier.isOwnOutage(failure);
    }

    private static Throwable wrapped(Throwable failure, int times) {
        var wrapped = failure;
        for (int i = 0; i < times; i++) wrapped = new IllegalStateException("wrapped", wrapped);
        return wrapped;
    }
}
