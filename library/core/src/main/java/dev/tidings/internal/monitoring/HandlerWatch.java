package dev.tidings.internal.monitoring;

import dev.tidings.Subscription;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds handlers that do not return. It logs the place of each one's thread, and again when its time has doubled. A
 * handler costs one entry in a set, and no timer. Thread-safe.
 */
public final class HandlerWatch {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** A handler is stuck after this time, unless its timeout allows more. */
    private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

    private static final Duration EVERY = Duration.ofSeconds(10);

    /** Describes the handlers of a queue that commit by themselves. */
    public static final String EARLY_COMMIT = "A handler commits its connection itself. If it then fails or its process"
            + " ends, that part takes effect again. Remove the commit. If a repetition does no harm, make the"
            + " subscription atLeastOnce.";

    private final Environment environment;
    private final Set<String> committingEarly = ConcurrentHashMap.newKeySet();
    private final Set<Watched> running = ConcurrentHashMap.newKeySet();
    private final BackgroundTask task;
    private final BackgroundTask carriers;

    public HandlerWatch(Environment environment) {
        this.environment = environment;
        // Handlers in endless loops can occupy all carriers of virtual threads.
        this.task = BackgroundTask.onOwnThread(
                "tidings-handler-watch", environment, new FailurePauses(EVERY, EVERY), this::look);
        this.carriers = BackgroundTask.onOwnThread(
                "tidings-carrier-watch", environment, new FailurePauses(EVERY, EVERY), new CarrierWatch(running));
    }

    public void start() {
        task.start();
        if (environment.equals(Environment.system())) carriers.start(); // a simulation has its own scheduler
    }

    public void stop() {
        task.stop();
        carriers.stop();
    }

    /**
     * Watches the current thread until the result is closed.
     *
     * @param work its text names the work in the log
     * @param timeout null if the handler has none
     */
    public Watched begin(String queue, Object work, @Nullable Duration timeout) {
        var patience = timeout == null || timeout.compareTo(STUCK_AFTER) < 0 ? STUCK_AFTER : timeout.plus(EVERY);
        var watched = new Watched(queue, work, patience.toNanos());
        running.add(watched);
        return watched;
    }

    /** Returns the number of stuck handlers, for each queue that has any. */
    public Map<String, Integer> stuck() {
        var counts = new TreeMap<String, Integer>();
        long now = environment.nanoTime();
        for (var each : running) if (each.isStuck(now)) counts.merge(each.queue, 1, Integer::sum);
        return counts;
    }

    public void committedEarly(String queue) {
        if (committingEarly.add(queue)) log.warn("early commit, queue={}: {}", queue, EARLY_COMMIT);
    }

    /** Returns the queues whose handlers have committed by themselves. */
    public Set<String> committingEarly() {
        return new TreeSet<>(committingEarly);
    }

    /** Returns whether a handler that is not stuck has a connection of the database. */
    public boolean isConnectionInUse() {
        long now = environment.nanoTime();
        return running.stream().anyMatch(each -> each.hasConnection && !each.isStuck(now));
    }

    /** Returns a throwable with the current stack of a thread. */
    public static <T extends Throwable> T atPlaceOf(Thread thread, T throwable) {
        throwable.setStackTrace(thread.getStackTrace());
        return throwable;
    }

    private Duration look() {
        long now = environment.nanoTime();
        for (var each : running) if (each.isStuck(now)) each.warn(now);
        return EVERY;
    }

    /** One running handler. */
    public final class Watched implements AutoCloseable {

        private final Thread thread = Thread.currentThread();
        private final String queue;
        private final long patience;
        private volatile Object work;
        private volatile long since = environment.nanoTime();
        private volatile long loggedAge;
        private volatile boolean isAbandoned;
        private volatile boolean hasConnection;

        private Watched(String queue, Object work, long patience) {
            this.queue = queue;
            this.work = work;
            this.patience = patience;
        }

        Thread thread() {
            return thread;
        }

        boolean isOlderThan(Duration age) {
            return environment.nanoTime() - since > age.toNanos();
        }

        String queue() {
            return queue;
        }

        /** Starts the time again, for the next message of a batch. */
        public void continueWith(Object next) {
            since = environment.nanoTime();
            work = next;
            loggedAge = 0;
        }

        /** Reports that the handler's transaction has taken its connection, or has ended. */
        public void hasConnection(boolean has) {
            hasConnection = has;
        }

        /** Marks a handler as stuck that has ignored the end of its time. */
        public void abandon() {
            isAbandoned = true;
        }

        private boolean isStuck(long now) {
            return isAbandoned || now - since >= patience;
        }

        private void warn(long now) {
            long age = now - since;
            if (age < 2 * loggedAge) return;
            loggedAge = age;
            log.warn(
                    "handler stuck, queue={} running={} s thread={}: {}",
                    queue,
                    Duration.ofNanos(age).toSeconds(),
                    thread.getName(),
                    work,
                    atPlaceOf(thread, new Throwable("the thread is here")));
        }

        @Override
        public void close() {
            running.remove(this);
            if (loggedAge > 0) log.info("stuck handler has ended, queue={}: {}", queue, work);
        }
    }
}
