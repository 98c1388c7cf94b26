package dev.tidings.internal.transaction;

import dev.tidings.UnavailableException;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the handlers of an instance from taking a whole pool. The relay, the renewal of leases and a handler's second
 * connection then get their turn. If the pool's size is unknown, it limits only how many handlers wait in the pool.
 * Thread-safe.
 */
public final class ConnectionLimiter {

    static final int MOST_WAITING = 16;

    private static final Map<String, String> SIZE_GETTERS = Map.of(
            "com.zaxxer.hikari.HikariDataSource", "getMaximumPoolSize",
            "org.apache.commons.dbcp2.BasicDataSource", "getMaxTotal",
            "org.apache.tomcat.jdbc.pool.DataSource", "getMaxActive");

    private final int poolSize;
    private final boolean limitsHolders;
    private final PoolPermits permits;
    private final List<PoolShare> shares = new CopyOnWriteArrayList<>();
    private final Environment environment;
    private volatile @Nullable UnavailableException lastFailure;
    private volatile BooleanSupplier isTidingsWaiting = () -> false;

    /** @param poolSize 0 if it is unknown */
    public ConnectionLimiter(int poolSize, int reserved, Environment environment) {
        this.poolSize = poolSize;
        this.limitsHolders = poolSize > 0;
        this.permits = new PoolPermits(limitsHolders ? Math.max(1, poolSize - reserved) : MOST_WAITING);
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

    /** Adds a queue. Call it before any handler runs. */
    public PoolShare shareOf(String queue) {
        var share = new PoolShare(queue, permits, this, environment);
        shares.add(share);
        return share;
    }

    /** Returns 0 if it is unknown. */
    int poolSize() {
        return poolSize;
    }

    boolean limitsHolders() {
        return limitsHolders;
    }

    @Nullable
    UnavailableException lastFailure() {
        return lastFailure;
    }

    void failed(Exception failure) {
        if (DatabaseOutage.asUnavailable(failure) instanceof UnavailableException outage
                && !Thread.currentThread().isInterrupted()) lastFailure = outage;
    }

    /** @param isWaiting whether Tidings' own statements go unanswered. Handlers may have all of a pool of unknown size */
    public void watch(BooleanSupplier isWaiting) {
        if (!limitsHolders) isTidingsWaiting = isWaiting;
    }

    /** Blames the queues with slow handlers, if another queue or Tidings itself gets no connection at all. */
    void look() {
        var shutOut = shares.stream()
                .filter(PoolShare::isShutOut)
                .map(PoolShare::queue)
                .toList();
        var waiting = shutOut.isEmpty() && isTidingsWaiting.getAsBoolean() ? List.of("Tidings itself") : shutOut;
        if (!waiting.isEmpty()) shares.forEach(each -> each.blameIfSlow(waiting));
    }

    /** Returns the queues whose handlers have lately kept another queue from the pool. */
    public List<Blame> blamed() {
        look();
        return shares.stream().flatMap(each -> each.blame().stream()).toList();
    }

    /** @param waiting those that got no connection */
    public record Blame(String queue, int connections, List<String> waiting) {

        public String reason() {
            return "its handlers hold " + connections + " of the pool's connections for long, and " + waiting.getFirst()
                    + (waiting.size() > 1 ? " and " + (waiting.size() - 1) + " more get none" : " gets none");
        }
    }
}
