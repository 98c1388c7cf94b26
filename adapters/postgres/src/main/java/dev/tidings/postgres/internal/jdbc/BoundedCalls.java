package dev.tidings.postgres.internal.jdbc;

import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.spi.DatabaseOutage;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * {@linkplain NetworkTimeouts Timeouts} for Tidings' own calls in a transaction of the application. The application's
 * statements keep the settings of its pool. Thread-safe.
 */
public final class BoundedCalls {

    /** Longer than for a single statement, because a timeout costs the application its transaction. */
    static final Duration QUICK = Duration.ofSeconds(20);

    private final Database database;
    private final HeldWrites.Failures failures;

    public BoundedCalls(Database database, HeldWrites.Failures failures) {
        this.failures = failures;
        this.database = database;
    }

    /** Returns the port with a timeout for each method that takes a connection. */
    public <P> P quick(Class<P> port, P adapter) {
        return bounded(port, adapter, QUICK, false);
    }

    /** Returns the same for a port that waits for other transactions of the application, however long they work. */
    public <P> P patient(Class<P> port, P adapter) {
        return bounded(port, adapter, NetworkTimeouts.LONGEST, false);
    }

    /**
     * Returns a quick port whose transactions Tidings repeats without a double effect. Only their commit has a short
     * timeout: a slow commit takes effect although its caller has given up.
     */
    public <P> P repeatable(Class<P> port, P adapter) {
        return bounded(port, adapter, QUICK, true);
    }

    private <P> P bounded(Class<P> port, P adapter, Duration timeout, boolean isRepeatable) {
        return proxy(port, (method, arguments) -> {
            if (arguments == null || !(arguments[0] instanceof Connection connection))
                return invoke(adapter, method, arguments);
            if (LastWrites.of(connection) instanceof LastWrites.Host host)
                HeldWrites.putBelow(host, database.timeouts(), failures);
            var held = isRepeatable ? HeldWrites.behind(connection) : null;
            if (held != null) held.markRepeatable();
            database.home().require(connection);
            try {
                return database.timeouts()
                        .within(method, timeout, connection, open -> invoke(adapter, method, arguments));
            } catch (SQLException e) {
                if (!isRepeatable) refuseIfMarkedReadOnly(connection, e);
                throw e;
            }
        });
    }

    /** A standby refuses a write with the same state, which counts as an outage. So the failure is no cause. */
    private static void refuseIfMarkedReadOnly(Connection transaction, SQLException failure) throws SQLException {
        if (DatabaseOutage.isReadOnly(failure) && !transaction.isClosed() && transaction.isReadOnly())
            throw new IllegalStateException(
                    "The transaction is read-only, so Tidings can store nothing in it: " + failure.getMessage());
    }

    public interface Calls {
        @Nullable
        Object answer(Method method, Object @Nullable [] arguments) throws SQLException;
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    public static <T> T proxy(Class<T> type, Calls calls) {
        return type.cast(Proxy.newProxyInstance(
                BoundedCalls.class.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) ->
                        method.getName().equals("equals") ? self == arguments[0] : calls.answer(method, arguments)));
    }

    public static @Nullable Object invoke(Object target, Method method, Object @Nullable [] arguments)
            throws SQLException {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            switch (e.getCause()) {
                case SQLException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case Error failure -> throw failure;
                case null, default -> throw new UndeclaredThrowableException(e);
            }
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot call " + method, e);
        }
    }
}
