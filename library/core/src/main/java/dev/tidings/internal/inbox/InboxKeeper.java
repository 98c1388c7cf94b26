package dev.tidings.internal.inbox;

import dev.tidings.Message;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Reports the progress of the consumers to the inbox, which then forgets old messages. Thread-safe.
 */
public final class InboxKeeper implements Chore {

    private static final Duration PERIOD = Duration.ofMinutes(1);

    private final Inbox inbox;
    private final Duration retention;
    private final Map<String, Instant> newest = new ConcurrentHashMap<>();
    private final UnaryOperator<Map<String, Instant>> progress;

    public InboxKeeper(Inbox inbox, Duration retention) {
        this(inbox, retention, UnaryOperator.identity());
    }

    /** @param progress turns the time of each consumer's newest message into the time that it has passed */
    public InboxKeeper(Inbox inbox, Duration retention, UnaryOperator<Map<String, Instant>> progress) {
        this.progress = progress;
        this.inbox = inbox;
        this.retention = retention;
    }

    /** Notes the progress of a consumer. */
    public void handled(InboxKey key) {
        if (key.time().equals(Message.UNKNOWN_TIME)) return; // it says nothing about the progress
        var known = newest.get(key.consumer());
        if (known == null || known.isBefore(key.time()))
            newest.merge(key.consumer(), key.time(), (a, b) -> a.isAfter(b) ? a : b);
    }

    @Override
    public Duration run() throws SQLException {
        inbox.keep(progress.apply(new HashMap<>(newest)), retention);
        return PERIOD;
    }
}
