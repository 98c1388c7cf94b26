package dev.tidings.internal.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;

/** One question for all idle loops of an instance, which asks it once a second. Thread-safe. */
@FunctionalInterface
public interface DueWork {

    /** Returns the places that have work, now or within the given time. The answer may name more places. */
    Found find(Set<String> queues, Set<SagaStore.Definition> sagas, Duration within) throws SQLException;

    /**
     * The places that may have work.
     *
     * @param queues as from {@link Returns#dueQueues}
     * @param sagas whether a saga of the given definitions is due
     * @param schedule whether a scheduled message is due
     * @param outbox whether the outbox has any row
     * @param inTurns the queues that only one instance may read
     * @param starts a number that changes with the {@linkplain OrderRecords#startsOf starts} of the queues
     */
    record Found(
            Set<String> queues, boolean sagas, boolean schedule, boolean outbox, Set<String> inTurns, long starts) {

        public Found(Set<String> queues, boolean sagas, boolean schedule, boolean outbox) {
            this(queues, sagas, schedule, outbox, Set.of(), 0);
        }

        public Found {
            queues = Set.copyOf(queues);
        }
    }
}
