package dev.tidings.testkit.internal.simulation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.Executor;

/**
 * Virtual threads that run on a given executor, as do the threads that they start. The JDK does not export this feature
 * (java.lang.ThreadBuilders).
 */
final class SchedulableThreads {

    private static final String REMEDY =
            "Start the JVM with --add-opens java.base/java.lang=ALL-UNNAMED (with Maven: the argLine of Surefire).";

    private static final Method NEW_THREAD = method();

    private SchedulableThreads() {}

    private static Method method() {
        // Otherwise, the JVM keeps the blocked threads of dead processes for thread dumps. It reads this property when
        // the first thread starts.
        if (System.getProperty("jdk.trackAllThreads") == null) System.setProperty("jdk.trackAllThreads", "false");
        startPollers();
        try {
            var method = Class.forName("java.lang.ThreadBuilders")
                    .getDeclaredMethod("newVirtualThread", Executor.class, String.class, int.class, Runnable.class);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalStateException("A simulation cannot run its threads on this JVM. " + REMEDY, e);
        }
    }

    /**
     * The JDK starts the virtual threads that watch all sockets when the first virtual thread waits for one. If that is
     * a simulated thread, they end with its simulation, and no virtual thread of this JVM gets an answer any more.
     */
    private static void startPollers() {
        try {
            Class.forName("sun.nio.ch.Poller");
        } catch (ClassNotFoundException e) {
            // This JDK watches sockets in another way.
        }
    }

    static Thread start(Executor scheduler, String name, Runnable work) {
        try {
            var thread = (Thread) NEW_THREAD.invoke(null, scheduler, name, 0, work);
            thread.start();
            return thread;
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(REMEDY, e);
        }
    }
}
