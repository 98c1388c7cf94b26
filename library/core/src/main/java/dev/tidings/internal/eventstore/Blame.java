package dev.tidings.internal.eventstore;

import dev.tidings.UnavailableException;
import dev.tidings.spi.DatabaseOutage;
import java.sql.SQLException;
import java.util.Optional;

/** Tells the failures that an event has caused from those of the database. For one thread. */
final class Blame {

    /**
     * Deadlocks and locks that are not granted are rarely an event's fault. With the pauses, this number takes a
     * quarter of an hour.
     */
    private static final int MOST_CONFLICTS = 100;

    /**
     * After an outage, the next batch succeeds. If the connection ends at the same event each time, its handler is
     * probably silent for longer than the database or the network allows.
     */
    private static final int MOST_CUT_OFFS = 3;

    private static final int DEEPEST_CAUSE = 20;

    private String subject = "";
    private int conflicts;
    private int cutOffs;

    /** Returns why a read has failed, if the data of an event may be the cause. */
    static Optional<Throwable> ofRead(Throwable failure) {
        var cause = failure;
        for (int depth = 0; cause != null && depth < DEEPEST_CAUSE; depth++, cause = cause.getCause())
            if (cause instanceof OutOfMemoryError || (cause instanceof SQLException e && isAboutData(e)))
                return Optional.of(cause);
        return Optional.empty();
    }

    /** Class XX includes damaged data. The driver reports its limit for results as a lost connection. */
    private static boolean isAboutData(SQLException failure) {
        return String.valueOf(failure.getSQLState()).startsWith("XX")
                || DatabaseOutage.isUnstorable(failure)
                || String.valueOf(failure.getMessage()).contains("maxResultBuffer");
    }

    /**
     * Returns if the failure counts for the events of the batch, and otherwise throws it.
     *
     * @param start identifies the start of the batch; the counts begin again at another start
     */
    void require(String start, TimedBatches.FailedException failed) throws Exception {
        if (!start.equals(subject)) {
            subject = start;
            conflicts = 0;
            cutOffs = 0;
        }
        if (!(failed.failure() instanceof Exception failure)) return;
        if (failed.isCutOff()) {
            if (++cutOffs < MOST_CUT_OFFS) throw failure;
            return;
        }
        if (DatabaseOutage.asUnavailable(failure) instanceof UnavailableException unavailable) throw unavailable;
        boolean isConflict = DatabaseOutage.isConflict(failure) || DatabaseOutage.isLockTimeout(failure);
        if (isConflict && ++conflicts < MOST_CONFLICTS) throw failure;
    }
}
