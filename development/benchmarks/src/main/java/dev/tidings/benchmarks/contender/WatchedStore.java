package dev.tidings.benchmarks.contender;

import dev.tidings.spi.store.Store;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Reports the relay's claims, and each removal from the outbox. It names no part of a store, so that it also runs with the
 * jars of an earlier release.
 */
final class WatchedStore {

    private final Watch watch;

    private WatchedStore(Watch watch) {
        this.watch = watch;
    }

    /** Receives the reports. */
    interface Watch {

        /** The relay claimed rows. */
        default void claimed(long askedAt, long nanos) {}

        /** The relay or the committing instance removed confirmed rows. */
        default void gone(int rows) {}
    }

    static Store of(Store store, Watch watch) {
        return (Store) new WatchedStore(watch).watched(store);
    }

    private Object watched(Object part) {
        return Proxy.newProxyInstance(
                getClass().getClassLoader(),
                ClassUtils.getAllInterfaces(part),
                (self, method, arguments) -> call(part, method, arguments));
    }

    private @Nullable Object call(Object part, Method method, Object[] arguments) throws Throwable {
        long askedAt = System.nanoTime();
        Object result;
        try {
            result = method.invoke(part, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
        long nanos = System.nanoTime() - askedAt;
        switch (method.getName()) {
            case "parts" -> result = watched(result);
            case "outbox" -> result = watchedOutbox(result);
            case "settle" -> watch.gone(((List<?>) arguments[0]).size());
            case "remove" -> watch.gone((Integer) result);
            case "claim" -> {
                var rows = (List<?>) result.getClass().getMethod("rows").invoke(result);
                if (!rows.isEmpty()) watch.claimed(askedAt, nanos);
            }
            default -> {}
        }
        return result;
    }

    /** Copies the record with the parts of the outbox. */
    private Object watchedOutbox(Object parts) throws ReflectiveOperationException {
        var components = parts.getClass().getRecordComponents();
        var values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            var value = components[i].getAccessor().invoke(parts);
            values[i] = List.of("outbox", "records").contains(components[i].getName()) ? watched(value) : value;
        }
        var types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        return parts.getClass().getConstructor(types).newInstance(values);
    }
}
