package dev.tidings.internal.transaction;

import dev.tidings.UnavailableException;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the handlers of an instance from taking a whole pool. The relay, the renewal of leases and a handler's second
 * connection then get their turn. If the pool's size is unknown, it limits only how many handlers wait in the pool.
 * Thread-safe.
 */
public final class ConnectionLimiter {

    static final int MOST_WAITING = 16;

    /** After this time a handler goes on to the pool, which has a timeout of its own. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);

    private static final Map<String, String> SIZE_GETTERS = Map.of(
            "com.zaxxer.hikari.HikariDataSource", "getMaximumPoolSize",
            "org.apache.commons.dbcp2.BasicDataSource", "getMaxTotal",
            "org.apache.tomcat.jdbc.pool.DataSource", "getMaxActive");

    private final boolean limitsHolders;
    private final Semaphore permits;
    private final Environment environment;
    private volatile @Nullable UnavailableException lastFailure;

    /** @param poolSize 0 if it is unknown */
    public ConnectionLimiter(int poolSize, int reserved, Environment environment) {
        this.limitsHolders = poolSize > 0;
        this.permits = new Semaphore(limitsHolders ? Math.max(1, poolSize - reserved) : MOST_WAITING, true);
        this.environment = environment;
    }

    /** Returns 0 for an unknown kind of pool. JDBC has no such question. */
    public static int sizeOf(DataSource pool) {
        for (var getter : SIZE_GETTERS.entrySet()) {
            try {
                return Math.max(0, (int) ask(pool, getter.getKey(), getter.getValue()));
            } catch (ReflectiveOperationException | SQLException | RuntimeException e) {
                // It is another kind of pool.
            }
        }
        return 0;
    }

    /** Returns false only for a HikariCP without its detection of leaks. */
    public static boolean mayReportLeaks(DataSource pool) {
        try {
            return (long) ask(pool, "com.zaxxer.hikari.HikariDataSource", "getLeakDetectionThreshold") != 0;
        } catch (ReflectiveOperationException | SQLException | RuntimeException e) {
            return true;
        }
    }

    private static Object ask(DataSource pool, String className, String getter)
            throws ReflectiveOperationException, SQLException {
        var type = Class.forName(className, false, ConnectionLimiter.class.getClassLoader());
        return type.getMethod(getter).invoke(type.isInstance(pool) ? pool : pool.unwrap(type));
    }

    /** Returns whether all threads get equal connections. A wrapper or a subclass may route them by a tenant. */
    public static boolean isPlainPool(@Nullable DataSource pool) {
        var name = pool == null ? "" : pool.getClass().getName();
        return SIZE_GETTERS.containsKey(name) || name.startsWith("org.postgresql.");
    }

    boolean limitsHolders() {
        return limitsHolders;
    }

    /**
     * Waits for a permit. Returns false if the caller goes on without one.
     *
     * @throws UnavailableException if the pool has failed another handler meanwhile. Otherwise all would wait for a dead
     *     database one after another
     */
    @SuppressWarnings("ReferenceEquality") // each failure is a new object
    boolean acquire() {
        if (!permits.hasQueuedThreads() && permits.tryAcquire()) return true;
        var before = lastFailure;
        try {
            if (!environment.tryAcquire(permits, 1, LONGEST_WAIT)) return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the pool must see the interrupt
            return false;
        }
        var failure = lastFailure;
        if (failure == null || failure == before) return true;
        release();
        throw new UnavailableException(String.valueOf(failure.getMessage()), failure);
    }

    void failed(Exception failure) {
        if (DatabaseOutage.asUnavailable(failure) instanceof UnavailableException outage
                && !Thread.currentThread().isInterrupted()) lastFailure = outage;
    }

    void release() {
        permits.release();
    }
}
