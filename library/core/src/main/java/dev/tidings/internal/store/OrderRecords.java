package dev.tidings.internal.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the instances of a service share about the order of their queues: since when a queue gets events, and who has its
 * turn (ADR 56). Each call without a connection is a transaction of its own. Thread-safe.
 */
public interface OrderRecords {

    /** @param exchange empty for events that go straight to the queue */
    record Binding(String exchange, String pattern) {}

    /**
     * @param since the stamp at which the first instance with this binding started; 0 while it is only announced
     * @param oldest the stamp of the oldest event that the queue is known to be owed
     * @param isUsed whether a running instance has the binding
     */
    record Start(Binding binding, long since, long oldest, boolean isUsed) {}

    /** @param hasOldBlockers whether a stored message may block a subject although no new link names it */
    record Starts(List<Start> all, boolean hasOldBlockers) {

        /** Returns the oldest stamps in rising order. They change with each change of a start. */
        public long[] oldest() {
            return all.stream().mapToLong(Start::oldest).sorted().toArray();
        }
    }

    /**
     * Adds the bindings that are new, and forgets those that no running instance has.
     *
     * @param doubted for a new queue, the exchanges that may bring events without a link; null if it takes no turns
     */
    void begin(String queue, Set<Binding> bindings, @Nullable Set<String> doubted) throws SQLException;

    /**
     * Adds bindings that the broker is about to get, if other instances read the queue. No event of such a binding is owed
     * until {@link #begin} gives it a start.
     *
     * @return whether it has added one
     */
    boolean announce(String queue, Set<Binding> bindings) throws SQLException;

    Starts startsOf(String queue) throws SQLException;

    /** Notes that a binding has brought an event with this stamp. */
    void received(String queue, Binding binding, long stamp) throws SQLException;

    /** A linked event in one queue. */
    record Event(String queue, String subject, String publisher, long stamp, String id) {}

    /**
     * Notes that an event goes on without a predecessor from before the start of its binding, unless a stored message
     * holds it up.
     *
     * @return false, without a note, if the starts have changed since they were read
     */
    boolean pass(Event event, Starts read) throws SQLException;

    /** Returns whether a newer event has {@linkplain #pass passed} this one, unless a person has replayed this one. */
    boolean isOvertaken(Event event) throws SQLException;

    /** Identifies one run of one server. It is never 0. */
    long server() throws SQLException;

    /** Fails like a lost connection if the transaction runs on another {@link #server}. It may be a held write. */
    void requireServer(Connection transaction, long server) throws SQLException;

    /**
     * @param wants whether the instance can read the queue now
     * @param isAsked whether the subscription asks for turns, whatever its events are
     * @param proven exchanges that have brought a message which needs no turn
     * @param unlinked exchanges that have brought an event without a link
     * @param neededFor how long such events make the queue take turns; zero if none has come
     */
    record Wish(
            String queue,
            boolean wants,
            boolean isAsked,
            Set<String> proven,
            Set<String> unlinked,
            Duration neededFor) {}

    /**
     * @param unproven while there are any, the queue has one reader
     * @param isNeeded whether events without a link have come lately
     * @param isHeld whether the caller has the turn
     * @param hasLapsed whether a lease has ended lately without a release. Its holder may still have deliveries
     * @param wasShared whether such an event has lately come while several instances read
     */
    record Turn(
            String queue,
            Set<String> unproven,
            boolean isNeeded,
            boolean isHeld,
            boolean hasLapsed,
            boolean wasShared) {}

    /**
     * Takes or renews each turn that is wanted, needed and free, and releases the caller's other ones.
     *
     * @param transport each has its own queue of a name, and so its own turn
     */
    List<Turn> takeTurns(String instance, String transport, List<Wish> wishes, Duration lease) throws SQLException;

    /** Deletes some expired links, and notes of {@link #pass}. Returns whether there were any. */
    boolean forgetLinks() throws SQLException;
}
