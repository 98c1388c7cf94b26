package dev.tidings.postgres;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;

/** A pool of one session that resets nothing. So a test sees what a borrower has left behind. */
final class OneSession implements AutoCloseable {

    private final Connection session;
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final Map<String, Callable<?>> answers = new ConcurrentHashMap<>();

    OneSession() throws SQLException {
        var server = SharedDatabase.server();
        session = DriverManager.getConnection(server.jdbcUrl(), server.user(), server.password());
        answer("close", () -> null);
    }

    /** Replaces a method of the lent connection. */
    void answer(String method, Callable<?> answer) {
        answers.put(method, answer);
    }

    /** Returns how often borrowers have called this method. */
    int calls(String method) {
        return Collections.frequency(calls, method);
    }

    Connection connection() {
        return session;
    }

    DataSource pool() {
        var lent = proxy(Connection.class, (self, method, arguments) -> {
            calls.add(method.getName());
            var answer = answers.get(method.getName());
            try {
                return answer != null ? answer.call() : method.invoke(session, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
        return proxy(DataSource.class, (self, method, arguments) -> lent);
    }

    @Override
    public void close() throws SQLException {
        session.close();
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(OneSession.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
