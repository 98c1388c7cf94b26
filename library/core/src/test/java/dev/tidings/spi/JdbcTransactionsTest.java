package dev.tidings.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tidings.UnavailableException;
import dev.tidings.UnconfirmedException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** Uses a fake connection that can fail at any step, which a real database cannot. */
class JdbcTransactionsTest {

    private final List<String> calls = new ArrayList<>();
    private boolean autoCommit = true; // the initial state of a connection
    private final Error error = new StackOverflowError();
    private boolean failsByError;

    @Test
    void a_failed_rollback_does_not_hide_the_first_failure() {
        var failure = new IllegalStateException("the work's own");

        var thrown = catchThrowable(() -> transactions("rollback", "close").call(connection -> {
            connection.get().setSchema("shop");
            throw failure;
        }));

        assertThat(thrown).isSameAs(failure);
        assertThat(thrown.getSuppressed()).extracting(Throwable::getMessage).containsExactly("rollback", "close");
        assertThat(calls).containsExactly("setAutoCommit false", "setSchema shop", "rollback", "close");
    }

    @Test
    void a_commit_without_an_answer_is_unconfirmed() {
        assertThatThrownBy(() -> transactions("commit", "rollback").call(connection -> {
                    connection.get().setSchema("shop");
                    return "done";
                }))
                .isInstanceOf(UnconfirmedException.class)
                .hasRootCauseMessage("commit");
        assertThat(calls).containsExactly("setAutoCommit false", "setSchema shop", "commit", "rollback", "close");
    }

    @Test
    void a_failure_after_the_commit_is_ignored() throws Exception {
        String result = transactions("setAutoCommit true", "close").call(connection -> {
            connection.get().setSchema("shop");
            return "done";
        });

        assertThat(result).isEqualTo("done");
        assertThat(calls)
                .containsExactly("setAutoCommit false", "setSchema shop", "commit", "setAutoCommit true", "close");
    }

    @Test
    void a_connection_that_cannot_begin_is_closed() {
        assertThatThrownBy(() -> transactions("setAutoCommit false").call(connection -> connection.get()))
                .isExactlyInstanceOf(UnavailableException.class);
        assertThat(calls).containsExactly("setAutoCommit false", "close");
    }

    @Test
    void an_error_at_any_step_leaves_no_connection_open() throws Exception {
        failsByError = true;
        assertThatThrownBy(() -> transactions("setAutoCommit false").call(connection -> connection.get()))
                .isInstanceOf(StackOverflowError.class);
        assertThat(calls).containsExactly("setAutoCommit false", "close");
        calls.clear();

        assertThatThrownBy(() -> transactions("rollback", "close").call(connection -> {
                    connection.get().setSchema("shop");
                    throw new IllegalStateException("the work's own");
                }))
                .hasMessage("the work's own");
        assertThat(calls).endsWith("rollback", "close");

        assertThat(transactions("setAutoCommit true").<String>call(connection -> {
                    connection.get().setSchema("shop");
                    return "done";
                }))
                .isEqualTo("done");
        assertThat(calls).endsWith("commit", "setAutoCommit true", "close");
    }

    /** A JVM without memory throws the same error object each time. */
    @Test
    void the_same_error_at_the_rollback_is_thrown() {
        failsByError = true;
        assertThatThrownBy(() -> transactions("rollback", "close").call(connection -> {
                    connection.get().setSchema("shop");
                    throw error;
                }))
                .isSameAs(error);
        assertThat(calls).endsWith("rollback", "close");
    }

    @Test
    void a_connection_is_given_back_as_it_came() throws Exception {
        transactions().call(connection -> {
            connection.get().setSchema("shop");
            connection.get().setSchema("mail");
            return "done";
        });

        assertThat(calls)
                .containsExactly(
                        "setAutoCommit false",
                        "setSchema shop",
                        "setSchema mail",
                        "commit",
                        "setAutoCommit true",
                        "close");
    }

    @Test
    void a_connection_without_auto_commit_stays_like_that() throws Exception {
        autoCommit = false;
        transactions().call(connection -> {
            connection.get().setSchema("shop");
            return "done";
        });
        assertThat(calls).endsWith("commit", "setAutoCommit false", "close");
        calls.clear();

        assertThatThrownBy(() -> transactions().call(connection -> {
                    connection.get().setSchema("shop");
                    throw new IllegalStateException("no");
                }))
                .hasMessage("no");
        assertThat(calls).endsWith("rollback", "setAutoCommit false", "close");
    }

    private Transactions transactions(String... failing) {
        var connection = proxy(Connection.class, Set.of(failing));
        return Transactions.jdbc((DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (self, method, arguments) -> connection));
    }

    private Object proxy(Class<?> type, Set<String> failing) {
        return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
            if (method.getName().equals("getTransactionIsolation")) return Connection.TRANSACTION_READ_COMMITTED;
            if (method.getName().equals("getAutoCommit")) return autoCommit;
            var call = method.getName() + (arguments == null ? "" : " " + arguments[0]);
            calls.add(call);
            if (failing.contains(call) && failsByError) throw error;
            if (failing.contains(call)) throw new SQLException(call, "08006");
            return null;
        });
    }
}
