package dev.tidings.testkit.internal.simulation;

import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.spi.DatabaseOutage;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A proxy for the calls of a simulated process to its broker or store. Before and after each call, another thread may
 * run and {@link Mishaps} may happen.
 */
public final class PortCalls implements InvocationHandler {

    private static final Map<Method, Call> CALLS = new ConcurrentHashMap<>();

    private final SimulatedProcess process;
    private final Mishaps mishaps;
    private final Object delegate;

    private PortCalls(SimulatedProcess process, Mishaps mishaps, Object delegate) {
        this.process = process;
        this.mishaps = mishaps;
        this.delegate = delegate;
    }

    public interface Mishaps {

        Mishaps NONE = new Mishaps() {};

        /**
         * Runs before a call. May {@linkplain SimulatedProcess#die kill the process} or throw an exception that the
         * call declares.
         */
        default void before(SimulatedProcess process, Call call) throws Exception {}

        /** Runs after a call, before the caller gets the answer. */
        default void after(SimulatedProcess process, Call call) throws Exception {}
    }

    /**
     * @param mayFail whether the call can fail with a {@link SQLException}, or with an unchecked exception in its place
     */
    public record Call(String port, String method, boolean mayFail) {

        private static final Set<Class<?>> UNCHECKED =
                Set.of(EventLog.class, ProjectionLog.class, ChangeRecords.class, ArchiveRecords.class);

        private static Call of(Method method) {
            var port = method.getDeclaringClass();
            return new Call(
                    port.getSimpleName(),
                    method.getName(),
                    method.getExceptionTypes().length > 0 || UNCHECKED.contains(port));
        }

        @Override
        public String toString() {
            return port + "." + method;
        }
    }

    public static <T> T of(Class<T> type, T delegate, SimulatedProcess process, Mishaps mishaps) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, new PortCalls(process, mishaps, delegate)));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) return call(method, arguments);
        var call = CALLS.get(method);
        if (call == null) {
            call = Call.of(method);
            CALLS.put(method, call);
        }
        try {
            around(process, mishaps, call, true);
            var result = call(method, arguments);
            around(process, mishaps, call, false);
            return result;
        } catch (SQLException e) {
            if (method.getExceptionTypes().length > 0) throw e;
            return DatabaseOutage.ask(() -> {
                throw e;
            });
        }
    }

    static void around(SimulatedProcess process, Mishaps mishaps, Call call, boolean before) throws Exception {
        if (process.world().hasOthersReady()) letOthersRun();
        process.countCall();
        if (before) mishaps.before(process, call);
        else mishaps.after(process, call);
    }

    @SuppressWarnings("ThreadPriorityCheck") // the simulation schedules the threads
    public static void letOthersRun() {
        Thread.yield();
    }

    private @Nullable Object call(Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(delegate, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
