package dev.tidings.internal.transaction;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A statement, a result set or the metadata of a {@link TrackedConnection}. It reports the SQL that it runs, and leads
 * back to the tracked connection instead of the driver's. Not thread-safe.
 */
final class TrackedObject implements InvocationHandler {
    /** A proxy keeps the driver's own interfaces, because applications cast to them. */
    private static final ClassValue<Class<?>[]> INTERFACES = new ClassValue<>() {
        @Override
        protected Class<?>[] computeValue(Class<?> type) {
            var all = new LinkedHashSet<Class<?>>();
            if (type.isInterface() && Modifier.isPublic(type.getModifiers()) && !type.isSealed()) all.add(type);
            else for (var each : type.getInterfaces()) all.addAll(List.of(get(each)));
            if (type.getSuperclass() != null) all.addAll(List.of(get(type.getSuperclass())));
            return all.toArray(Class<?>[]::new);
        }
    };

    private final TrackedConnection connection;
    private final Object target;
    private final @Nullable String prepared;
    private final @Nullable Object parent;
    private final List<String> batch = new ArrayList<>();
    private boolean isBatching;

    private TrackedObject(
            TrackedConnection connection, Object target, @Nullable String prepared, @Nullable Object parent) {
        this.connection = connection;
        this.target = target;
        this.prepared = prepared;
        this.parent = parent;
    }

    /** @param prepared null unless the target is a prepared statement */
    static <T> T of(Class<T> type, T target, @Nullable String prepared, TrackedConnection connection) {
        Object inner = Proxy.isProxyClass(target.getClass())
                        && Proxy.getInvocationHandler(target) instanceof TrackedObject tracked
                        && Objects.equals(tracked.connection.likelyOwner(), connection.likelyOwner())
                ? tracked.target
                : target;
        return type.cast(new TrackedObject(connection, inner, prepared, null).proxy());
    }

    private Object proxy() {
        return Proxy.newProxyInstance(target.getClass().getClassLoader(), INTERFACES.get(target.getClass()), this);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    public @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments) throws SQLException {
        var first = arguments == null ? null : arguments[0];
        var result = switch (method.getName()) {
            case "equals" -> self == first;
            case "execute", "executeQuery", "executeUpdate", "executeLargeUpdate" ->
                connection.execute(first instanceof String sql ? sql : prepared, () -> forward(method, arguments));
            case "executeBatch", "executeLargeBatch" -> {
                var sql = prepared != null ? prepared : String.join(";\n", batch);
                setBatching(false);
                yield connection.execute(sql, () -> forward(method, arguments));
            }
            case "addBatch", "clearBatch", "close" -> {
                if (first instanceof String sql) batch.add(sql);
                setBatching(method.getName().equals("addBatch"));
                yield forward(method, arguments);
            }
            case "unwrap" -> {
                if (first instanceof Class<?> type) connection.unwraps(type);
                yield forward(method, arguments);
            }
            default -> forward(method, arguments);
        };
        if (result instanceof Number rows
                && rows.longValue() > 0
                && method.getName().startsWith("execute")) connection.changedRows();
        var type = method.getReturnType();
        if (type == Connection.class) return connection;
        if (result == null || (type != ResultSet.class && type != Statement.class)) return result;
        return type == Statement.class && parent instanceof Statement
                ? parent
                : new TrackedObject(connection, result, null, self).proxy();
    }

    private void setBatching(boolean isOpen) {
        if (isOpen == isBatching) return;
        isBatching = isOpen;
        if (!isOpen) batch.clear();
        var owner = connection.likelyOwner();
        if (owner != null) owner.watch().setOpenBatch(this, isOpen);
    }

    private @Nullable Object forward(Method method, Object @Nullable [] arguments) throws SQLException {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof SQLException failure) throw failure;
            if (e.getCause() instanceof RuntimeException failure) throw failure;
            if (e.getCause() instanceof Error error) throw error;
            throw new SQLException("cannot call " + method, e);
        }
    }
}
