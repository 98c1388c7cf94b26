package dev.tidings.internal.consumer.failure;

import dev.tidings.NotPublishedException;
import dev.tidings.OutboxFullException;
import dev.tidings.StoreException;
import dev.tidings.UnavailableException;
import dev.tidings.UnconfirmedException;
import dev.tidings.internal.consumer.pipeline.HandlerTimeoutException;
import dev.tidings.spi.DatabaseOutage;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A kind of failure that may have its cause outside the handler. The less a check can tell about that cause, the more
 * often the failure must repeat before it counts. The waits between the calls grow to 10 s.
 */
enum Symptom {

    /** The handler's time ran out in a statement. One connection may have gone silent. */
    SILENCE(2),

    /** Any other outage: three seconds. A pool may hand out several dead connections after a failover. */
    OUTAGE(5),

    /** A deadlock or a serialization failure: a minute. A busy row makes good handlers lose often. */
    CONFLICT(15),

    /** An hour. The small row of the check may pass where a handler's work does not, for example on a full disk. */
    HIDDEN_OUTAGE(360),

    /** An hour. A connected broker may still have a queue that is full or has no leader. */
    PUBLISH(360),

    /** Never counts, because this limit exists to make publishers wait. */
    FULL_OUTBOX(Integer.MAX_VALUE);

    private static final int DEEPEST_CAUSE = 20;

    /** The number of failures that make one attempt. */
    final int repeats;

    Symptom(int repeats) {
        this.repeats = repeats;
    }

    /**
     * Looks at the causes too, because a handler may have wrapped the exception.
     *
     * @param hasStore false if the check of the database cannot write
     * @return null if the failure is the handler's own
     */
    static @Nullable Symptom of(Throwable failure, boolean hasStore) {
        if (failure instanceof HandlerTimeoutException timeout) return timeout.wasInDatabase() ? SILENCE : null;
        var causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(DEEPEST_CAUSE)
                .toList();
        boolean isRefused = has(causes, StoreException.class);
        if (DatabaseOutage.isConflict(failure)) return CONFLICT;
        if (!isRefused && !has(causes, UnavailableException.class)) return null;
        if (has(causes, OutboxFullException.class)) return FULL_OUTBOX;
        if (has(causes, NotPublishedException.class)) return PUBLISH;
        if (has(causes, UnconfirmedException.class) && !has(causes, SQLException.class)) return PUBLISH;
        boolean isDiskFull = hasState(causes, "53100");
        boolean lacksTableOrRight = isRefused && hasState(causes, "42|3F");
        boolean isReadOnly = !hasStore && hasState(causes, "25006");
        return isDiskFull || lacksTableOrRight || isReadOnly ? HIDDEN_OUTAGE : OUTAGE;
    }

    private static boolean has(List<Throwable> causes, Class<? extends Throwable> type) {
        return causes.stream().anyMatch(type::isInstance);
    }

    private static boolean hasState(List<Throwable> causes, String beginning) {
        return causes.stream()
                .anyMatch(cause -> cause instanceof SQLException e
                        && e.getSQLState() != null
                        && e.getSQLState().matches("(" + beginning + ").*"));
    }
}
