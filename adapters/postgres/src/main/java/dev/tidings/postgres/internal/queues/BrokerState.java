package dev.tidings.postgres.internal.queues;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.UnavailableException;
import dev.tidings.internal.text.LogText;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.spi.DatabaseOutage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The session, the status and the conditions that the threads of one client share. Thread-safe. */
final class BrokerState {

    private static final Logger log = LoggerFactory.getLogger(PostgresBroker.class);

    private final Map<String, BrokerCondition> conditions = new ConcurrentSkipListMap<>();
    private volatile @Nullable BrokerSession session;
    private volatile BrokerStatus status = new BrokerStatus.Stopped();
    private boolean isClosed; // guarded by this

    /** Returns the newest session, which may have ended. */
    @Nullable
    BrokerSession session() {
        return session;
    }

    void session(BrokerSession begun) {
        session = begun;
    }

    /** Returns null unless the client is connected. */
    @Nullable
    BrokerSession connected() {
        return status() instanceof BrokerStatus.Connected ? session : null;
    }

    BrokerStatus status() {
        var known = status;
        var current = session;
        return known instanceof BrokerStatus.Connected && current != null && !current.isOpen()
                ? new BrokerStatus.Disconnected("the session in the database has ended")
                : known;
    }

    synchronized void status(BrokerStatus next) {
        if (!isClosed) status = next;
    }

    synchronized void start() {
        if (status instanceof BrokerStatus.Stopped) status(new BrokerStatus.Disconnected("not connected yet"));
    }

    /** Returns false if it was closed before. */
    synchronized boolean close() {
        boolean wasOpen = !isClosed;
        status(new BrokerStatus.Stopped());
        isClosed = true;
        return wasOpen;
    }

    void report(String about, String reason, String remedy) {
        var condition = new BrokerCondition(about, reason, remedy);
        if (!condition.equals(conditions.put(about, condition))) log.error("the broker refuses {}", condition);
    }

    void resolve(String about) {
        conditions.remove(about);
    }

    List<BrokerCondition> conditions() {
        return status instanceof BrokerStatus.Stopped ? List.of() : List.copyOf(conditions.values());
    }

    static boolean isOutage(Exception failure) {
        return DatabaseOutage.asUnavailable(failure) instanceof UnavailableException;
    }

    /** Omits the further lines of the server's message, which may quote a row. */
    static String reasonOf(Throwable failure) {
        return LogText.of(
                String.valueOf(failure.getMessage()).lines().findFirst().orElse(""));
    }
}
