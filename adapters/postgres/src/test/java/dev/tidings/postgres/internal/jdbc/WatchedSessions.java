package dev.tidings.postgres.internal.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** A pool that compares the state of each session before and after its use. */
final class WatchedSessions {

    /** The changed settings, the channels, the locks and the temporary tables of a session. */
    private static final String STATE = """
        select coalesce((select string_agg(name || '=' || setting, ', ' order by name) from pg_settings
                          where setting is distinct from reset_val and context in ('user', 'superuser')
                            and name not like 'transaction%'), 'no setting'),
               (select count(*) from pg_listening_channels()),
               (select count(*) from pg_locks where pid = pg_backend_pid() and locktype = 'advisory'),
               (select count(*) from pg_class where relnamespace = pg_my_temp_schema())""";

    private final DataSource pool;
    private final ConcurrentLinkedQueue<String> changed = new ConcurrentLinkedQueue<>();

    WatchedSessions(DataSource pool) {
        this.pool = pool;
    }

    /** Returns the differences since the last call. */
    List<String> changed() {
        var since = new ArrayList<String>();
        for (var one = changed.poll(); one != null; one = changed.poll()) since.add(one);
        return since;
    }

    DataSource dataSource() {
        return (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (self, method, arguments) -> {
                    var result = call(pool, method, arguments);
                    return result instanceof Connection connection ? watched(connection) : result;
                });
    }

    private Connection watched(Connection connection) throws SQLException {
        var before = state(connection);
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (self, method, arguments) -> {
                    if (method.getName().equals("close")) compare(before, connection);
                    return call(connection, method, arguments);
                });
    }

    private void compare(String before, Connection connection) {
        try {
            if (connection.isClosed()) return;
            var after = state(connection);
            if (!after.equals(before)) changed.add(before + " → " + after);
        } catch (SQLException gone) { // the session has ended
            return;
        }
    }

    private static String state(Connection connection) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(STATE)) {
            row.next();
            return "autoCommit=" + autoCommit + ", isolation=" + connection.getTransactionIsolation() + ", readOnly="
                    + connection.isReadOnly() + ", " + row.getString(1) + ", listens to " + row.getInt(2) + ", "
                    + row.getInt(3) + " locks, " + row.getInt(4) + " temporary tables";
        } finally {
            if (!autoCommit) connection.rollback();
        }
    }

    private static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
