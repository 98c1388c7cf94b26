package dev.tidings.internal.inbox;

import dev.tidings.Message;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.spi.Environment;
import dev.tidings.spi.store.Inbox;
import dev.tidings.spi.store.InboxKey;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Reports the progress of the consumers to the inbox, which then forgets old messages. Thread-safe; {@link #start} and
 * {@link #close} are idempotent.
 */
public final class InboxKeeper {

    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);

    private final Inbox inbox;
    private final Duration retention;
    private final Map<String, Instant> newest = new ConcurrentHashMap<>();
    private final UnaryOperator<Map<String, Instant>> progress;
    private final BackgroundTask task;

    public InboxKeeper(Inbox inbox, Duration retention, Environment environment) {
        this(inbox, retention, UnaryOperator.identity(), environment);
    }

    /** @param progress turns the time of each consumer's newest message into the time that it has passed */
    public InboxKeeper(
            Inbox inbox, Duration retention, UnaryOperator<Map<String, Instant>> progress, Environment environment) {
        this.progress = progress;
        this.inbox = inbox;
        this.retention = retention;
        this.task = BackgroundTask.of(
                "tidings-inbox-keeper", environment, new FailurePauses(AFTER_FAILURE, PERIOD), this::keep);
    }

    /** Notes the progress of a consumer. */
    public void handled(InboxKey key) {
        if (key.time().equals(Message.UNKNOWN_TIME)) return; // it says nothing about the progress
        var known = newest.get(key.consumer());
        if (known == null || known.isBefore(key.time()))
            newest.merge(key.consumer(), key.time(), (a, b) -> a.isAfter(b) ? a : b);
    }

    public void start() {
        task.start();
    }

    public void close() {
        task.stop();
    }

    private Duration keep() throws SQLException {
        inbox.keep(progress.apply(new HashMap<>(newest)), retention);
        return PERIOD;
    }
}
