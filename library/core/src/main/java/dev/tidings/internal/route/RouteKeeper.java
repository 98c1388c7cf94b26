package dev.tidings.internal.route;

import dev.tidings.Publisher;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import dev.tidings.spi.PublishOutcome;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the news of the {@link RouteWatch}, and the unrouted events that bypass the outbox. Their publisher must not wait
 * for a connection: it may hold one itself, or work without the database. Thread-safe.
 */
public final class RouteKeeper implements Chore {

    private static final Logger log = LoggerFactory.getLogger(Publisher.class);
    private static final Duration EVERY = Duration.ofSeconds(5);
    private static final Duration UPKEEP_EVERY = Duration.ofHours(1);
    private static final long MOST_BYTES = 32 << 20;
    private static final int BYTES_BESIDE_BODY = 500;
    private static final int PAGE = 200;

    private final RouteWatch routes;
    private final Environment environment;
    private final Queue<PendingMessage> direct = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private volatile Runnable wake = () -> {};
    private long upkeepAt;

    public RouteKeeper(RouteWatch routes, Environment environment) {
        this.routes = routes;
        this.environment = environment;
        this.upkeepAt = environment.nanoTime();
    }

    public void addTo(Housekeeper housekeeper) {
        if (routes.records() == null) return;
        wake = housekeeper.add("routes", this);
        routes.whenNews(wake);
    }

    /** Notes the verdict on an event that has bypassed the outbox. It never blocks. */
    public void sentDirectly(PendingMessage message, PublishOutcome outcome) {
        if (!routes.isUnrouted(message, outcome)) return;
        if (bytes.get() > MOST_BYTES) {
            dropped.incrementAndGet();
            return;
        }
        bytes.addAndGet(sizeOf(message));
        direct.add(message);
        wake.run();
    }

    private static long sizeOf(PendingMessage pending) {
        return (long) pending.message().body().length + BYTES_BESIDE_BODY;
    }

    @Override
    public Duration run() throws SQLException {
        try {
            return store() || keepUp() ? Duration.ZERO : EVERY;
        } catch (SQLException e) {
            if (!(DatabaseOutage.asUnavailable(e) instanceof UnavailableException)) throw e;
            log.debug("routes not recorded yet: {}", e.toString()); // other parts report the outage
            return EVERY;
        }
    }

    /** Returns whether more events wait. */
    private boolean store() throws SQLException {
        warnOf(dropped.getAndSet(0), "the database is too slow or down");
        var page = direct.stream().limit(PAGE).toList();
        routes.keep(page);
        for (int i = 0; i < page.size(); i++) bytes.addAndGet(-sizeOf(direct.remove()));
        routes.report(Set.of());
        return !direct.isEmpty();
    }

    /** Returns whether more events may have expired. */
    private boolean keepUp() throws SQLException {
        var records = routes.records();
        if (records == null || environment.nanoTime() - upkeepAt < 0) return false;
        int expired = records.upkeep();
        if (expired > 0) {
            log.warn("events that reached no queue have expired, count={}; see tidings unrouted list", expired);
            return true;
        }
        routes.renew();
        upkeepAt = environment.nanoTime() + UPKEEP_EVERY.toNanos();
        return false;
    }

    @Override
    public void end() {
        try {
            while (store()) {}
        } catch (SQLException e) {
            warnOf(direct.size(), LogText.of(e.toString()));
        }
    }

    private static void warnOf(long count, String cause) {
        if (count > 0)
            log.warn("events without a transaction reached no queue, and are not kept, count={}; {}", count, cause);
    }
}
