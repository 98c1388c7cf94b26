package dev.tidings.testkit.crash;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.background.SimulatedTime;
import dev.tidings.testkit.internal.simulation.NotedCommit;
import dev.tidings.testkit.internal.simulation.Simulation;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLNonTransientConnectionException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** A database connection for simulated threads. Calls to the server run {@link Outside}. */
public final class OutsideConnection implements InvocationHandler {

    private final Session session;
    private final Simulation simulation;
    private final Outside outside;
    private final Closing closing;
    private boolean closed;

    private OutsideConnection(Session session, Simulation simulation, Outside outside, Closing closing) {
        this.session = session;
        this.simulation = simulation;
        this.outside = outside;
        this.closing = closing;
    }

    /** @param closing returns the session to its owner */
    static Connection to(Session session, Simulation simulation, Outside outside, Closing closing) {
        return (Connection) Proxy.newProxyInstance(
                OutsideConnection.class.getClassLoader(),
                new Class<?>[] {Connection.class, NotedCommit.class},
                new OutsideConnection(session, simulation, outside, closing));
    }

    interface Closing {
        void of(Session session) throws Exception;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // of two proxies
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        return switch (method.getName()) {
            case "close" -> close();
            case "isClosed" -> closed;
            case "equals" -> arguments != null && proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> onOpen((Connection) proxy, method, arguments);
        };
    }

    private @Nullable Object close() throws Exception {
        if (closed) return null;
        closed = true;
        closing.of(session);
        return null;
    }

    private @Nullable Object onOpen(Connection proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (closed) throw new SQLNonTransientConnectionException("the connection is closed", "08003");
        if (method.getName().equals("isWrapperFor") && SimulatedTime.class.equals(requireNonNull(arguments)[0]))
            return true;
        var connection = session.connection();
        if (Statement.class.isAssignableFrom(method.getReturnType())) {
            var statement = requireNonNull(call(connection, method, arguments));
            return Proxy.newProxyInstance(
                    Statement.class.getClassLoader(),
                    new Class<?>[] {method.getReturnType()},
                    (self, called, with) -> onStatement(proxy, statement, called, with));
        }
        return switch (method.getName()) {
            case "commit" -> commit(arguments == null ? () -> {} : (Runnable) arguments[0]);
            case "rollback" -> {
                session.forgets();
                yield outside.call(null, () -> call(connection, method, arguments));
            }
            default -> outside.call(null, () -> call(connection, method, arguments));
        };
    }

    private @Nullable Object commit(Runnable note) throws Exception {
        return outside.call(
                session.id(),
                () -> session.work(() -> {
                    session.connection().commit();
                    return null;
                }),
                note);
    }

    private @Nullable Object onStatement(
            Connection proxy, Object statement, Method method, Object @Nullable [] arguments) throws Exception {
        var name = method.getName();
        if (name.startsWith("execute")) {
            var now = simulation.instant();
            return outside.call(
                    session.id(),
                    () -> session.work(() -> {
                        session.tell(now);
                        return call(statement, method, arguments);
                    }));
        }
        if (name.equals("getConnection")) return proxy;
        // All rows come at once, so that no later call goes to the server.
        return name.equals("setFetchSize") ? null : call(statement, method, arguments);
    }

    private static @Nullable Object call(Object on, Method method, Object @Nullable [] arguments) throws Exception {
        try {
            return method.invoke(on, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Exception cause) throw cause;
            throw e;
        }
    }
}
