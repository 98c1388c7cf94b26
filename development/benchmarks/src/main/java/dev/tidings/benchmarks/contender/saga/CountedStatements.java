package dev.tidings.benchmarks.contender.saga;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;
import org.postgresql.core.BaseConnection;

/** Counts the statements that run on the connections of a pool, without the pool's own checks. Thread-safe. */
final class CountedStatements {

    private final LongAdder count = new LongAdder();

    DataSource on(DataSource pool) {
        return (DataSource) counting(DataSource.class, pool);
    }

    long count() {
        return count.sum();
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private Object counting(Class<?> type, Object target) {
        return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
            if (method.getName().equals("equals")) return self == arguments[0];
            if (method.getName().startsWith("execute")) count.increment();
            try {
                var owner = method.getDeclaringClass();
                var result = method.invoke(
                        owner.isInstance(target) ? target : ((Connection) target).unwrap(owner), arguments);
                var returned = method.getReturnType();
                // Behind an unknown wrapper, Tidings would send each commit alone and prove it with a query.
                if (returned == Connection.class) return counting(BaseConnection.class, result);
                return Statement.class.isAssignableFrom(returned) ? counting(returned, result) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }
}
