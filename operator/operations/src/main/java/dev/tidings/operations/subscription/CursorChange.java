package dev.tidings.operations.subscription;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.cursor.CursorRecords.Snapshot;
import dev.tidings.internal.cursor.CursorRecords.Stored;
import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.audit.Archive;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** A person's change to the cursors of one queue. It needs only the queue's own database, and no running instance. */
public abstract sealed class CursorChange permits Repair, Seek {

    static final Instant ANY_TIME = Instant.parse("9999-01-01T00:00:00Z");

    /** Each failed write means that an instance has just written. */
    private static final int MOST_WRITES = 100;

    private static final String END_PAUSE =
            "delete from {schema}.subscription_pause where queue = ? and starts_with(why, ?)";

    final Service service;
    final String queue;

    /** The change is impossible or unsafe. The message says what to do. */
    public static final class Refusal extends RuntimeException {

        private static final long serialVersionUID = 1L;

        public Refusal(String message) {
            super(message);
        }
    }

    CursorChange(Service service, String queue) {
        this.service = service;
        this.queue = queue;
    }

    /** Returns whether a service has the queue. */
    public static boolean knows(Service service, String queue) throws SQLException {
        return Archive.mayRead(service, "queue_cursor")
                && service.store().cursors().read().of(queue) != null;
    }

    /** Returns what {@link #run} would do, in sentences. */
    public final List<String> plan() throws SQLException {
        var store = read(service);
        return plan(stateIn(store), store.now());
    }

    abstract List<String> plan(QueueCursors state, Instant now) throws SQLException;

    abstract Action action(String who, String why);

    /** Changes other tables in the same transaction, and returns the next state. */
    abstract QueueCursors apply(Service bound, QueueCursors state, Instant now) throws SQLException;

    /** Carries the plan out. A queue that has paused itself goes on. */
    public void run(String who, String why) throws SQLException {
        service.act(action(who, why), bound -> {
            for (int writes = 0; writes < MOST_WRITES; writes++) {
                var store = read(bound);
                var next = apply(bound, stateIn(store), store.now());
                var stored = new Stored(
                        next,
                        ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE),
                        next.holdsTimersUntil(store.now()));
                if (!bound.store()
                        .cursors()
                        .write(stored, requireNonNull(store.of(queue)).revision(), store.server())) continue;
                bound.update(END_PAUSE, queue, QueueCursors.REPEATS);
                return 1;
            }
            throw new Refusal("The instances keep changing the cursors of " + queue + ". Try again.");
        });
    }

    private Snapshot read(Service from) throws SQLException {
        if (!knows(from, queue))
            throw new Refusal("The service " + service.name() + " has no cursors of " + queue
                    + ". Check the name and the" + " database. For a new queue, pause it, and start its service once.");
        return from.store().cursors().read();
    }

    private QueueCursors stateIn(Snapshot store) {
        var state = requireNonNull(store.of(queue)).state();
        if (!state.heals())
            throw new Refusal(queue + " does not heal, because " + state.role().whyNot() + ".");
        return state;
    }
}
