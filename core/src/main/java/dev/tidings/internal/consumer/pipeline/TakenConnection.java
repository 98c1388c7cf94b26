package dev.tidings.internal.consumer.pipeline;

import dev.tidings.Subscription;
import java.sql.Connection;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection of a handler whose time has run out, for the thread that ends its transaction. */
record TakenConnection(Connection connection) {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /**
     * Ends the session, so that the database rolls back and frees the locks.
     *
     * <p>PostgreSQL does not notice a closed socket while it runs a statement, and <a
     * href="https://github.com/pgjdbc/pgjdbc/issues/3254">abort cancels nothing</a>. JDBC can cancel only a known
     * statement, and frameworks create theirs out of sight. So this asks the driver, twice: a pooler passes on only the
     * request of a connected client, and the handler may begin another statement until the abort.
     */
    void abort() {
        var refusing = LateConnection.refuse(); // a lazy connection would wait for the pool, only to be aborted
        try (refusing) {
            cancelAndAbort();
        }
    }

    private void cancelAndAbort() {
        var driver = attempt(() -> connection.unwrap(driverType("core.BaseConnection")));
        var executor = call(driver, "core.BaseConnection", "getQueryExecutor");
        call(driver, "PGConnection", "cancelQuery");
        attempt(() -> {
            connection.abort(Runnable::run);
            return connection;
        });
        call(executor, "core.QueryExecutor", "sendQueryCancel"); // cancelQuery refuses a closed connection
    }

    /** Frees the connection's place in its pool. A pool does not notice an abort. */
    void giveBack() {
        attempt(() -> {
            connection.close();
            return connection;
        });
    }

    private @Nullable Object call(@Nullable Object target, String type, String method) {
        return target == null
                ? null
                : attempt(() -> driverType(type).getMethod(method).invoke(target));
    }

    private Class<?> driverType(String name) throws ClassNotFoundException {
        return Class.forName(
                "org.postgresql." + name, false, connection.getClass().getClassLoader());
    }

    /** Each step may fail, for example with another driver. The transaction cannot commit in any case. */
    private static @Nullable Object attempt(Callable<@Nullable Object> step) {
        try {
            return step.call();
        } catch (Exception e) {
            log.debug("a step failed while ending the transaction of a handler: {}", e.toString());
            return null;
        }
    }
}
