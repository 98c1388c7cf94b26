package dev.tidings.simulation;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** A replacement for the answers of a port. */
@FunctionalInterface
public interface PortStub {

    @Nullable
    Object answer(String method, Real real) throws Exception;

    /** The original call. */
    interface Real {

        /** Passes the call on. */
        @Nullable
        Object call() throws Exception;

        default <T> T answer(Class<T> type) throws Exception {
            return requireNonNull(type.cast(call()));
        }

        /** Returns the arguments. Changes in the array take effect in {@link #call}. */
        Object[] arguments();

        default <T> T argument(int number, Class<T> type) {
            return type.cast(arguments()[number]);
        }
    }

    static <T> T of(Class<T> port, T sound, PortStub instead) {
        return port.cast(Proxy.newProxyInstance(
                port.getClassLoader(), new Class<?>[] {port}, (proxy, method, arguments) -> {
                    var real = new Real() {
                        @Override
                        public @Nullable Object call() throws Exception {
                            try {
                                return method.invoke(sound, arguments);
                            } catch (InvocationTargetException e) {
                                if (e.getCause() instanceof Exception cause) throw cause;
                                throw e;
                            }
                        }

                        @Override
                        public Object[] arguments() {
                            return arguments;
                        }
                    };
                    return instead.answer(method.getName(), real);
                }));
    }
}
