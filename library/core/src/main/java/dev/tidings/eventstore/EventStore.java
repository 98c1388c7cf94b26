package dev.tidings.eventstore;

import dev.tidings.Transaction;
import java.time.Duration;
import java.util.List;

/**
 * Streams of events. A stream holds the history of one thing, such as an order, and its state follows from the events.
 * Events never change. Thread-safe.
 *
 * <p>Events are records with {@link dev.tidings.EventType} that the application has registered. An append publishes
 * nothing: to tell other services, publish the event in the same transaction.
 */
public interface EventStore {

    /**
     * Appends events to a stream, in this order. They get the correlation of the transaction. Until the transaction
     * ends, other appends to this stream wait.
     *
     * @param events 1 to 1,000, each with at most 1,048,576 characters of data
     * @return the version of the stream after the last event
     * @throws StreamConflictException if the stream has another version than expected; nothing was appended
     */
    long append(Transaction tx, StreamId stream, ExpectedVersion expected, List<? extends Record> events);

    /**
     * Appends events to a stream, all or none, and commits them. With PostgreSQL this takes one round trip instead of
     * two, unless an event has personal data. Inside a transaction of Spring, it joins that transaction instead.
     *
     * @param events 1 to 1,000, each with at most 1,048,576 characters of data
     * @return the version of the stream after the last event
     * @throws StreamConflictException if the stream has another version than expected; nothing was appended
     * @throws dev.tidings.UnconfirmedException if the database did not answer, so that the events may be stored. With
     *     an exact version, a second call cannot store them twice
     * @throws dev.tidings.UnavailableException itself if there was no connection; nothing was appended
     * @throws IllegalStateException in a handler, or in other work that has a {@link Transaction}: pass that one
     * @throws UnsupportedOperationException by default; the event store of Tidings supports it
     */
    default long append(StreamId stream, ExpectedVersion expected, List<? extends Record> events) {
        throw new UnsupportedOperationException(getClass().getName() + " appends only in a given transaction");
    }

    /**
     * Appends events as {@link #append(Transaction, StreamId, ExpectedVersion, List) append} does, but only once for
     * each append id. A repeated call stores nothing, and returns the version from the first call.
     *
     * @param appendId 1 to 255 characters, unique in the stream, such as the id of a request
     * @throws IllegalArgumentException if the id is a UUIDv7 from before the retention, which may have deleted it
     */
    long appendOnce(
            String appendId, Transaction tx, StreamId stream, ExpectedVersion expected, List<? extends Record> events);

    /**
     * Appends events to several streams, or to none of them. Every call locks its streams in the same order, which
     * prevents deadlocks.
     *
     * @param appends up to 100, each for another stream
     * @throws StreamConflictException if a stream has another version than expected; nothing was appended
     */
    void appendAll(Transaction tx, List<StreamAppend> appends);

    /**
     * Returns committed events of a stream, ordered by version. Returns fewer than the limit only at the end of the
     * stream, so choose a limit whose events fit into the heap.
     *
     * @param after the last version of the previous page; 0 for the first page
     * @param limit 1 to 10,000
     * @throws dev.tidings.ConfigurationException if the type of an event is not registered
     */
    List<StoredEvent<?>> read(StreamId stream, long after, int limit);

    /**
     * Reads a stream, lets the decider decide on a command, and appends the new events. If another transaction appends
     * to the stream meanwhile, the decider decides again.
     *
     * @return the new events; empty if the decider returns none
     */
    <C, S, E> List<E> handle(Transaction tx, Decider<C, S, E> decider, StreamId stream, C command);

    /**
     * Reads the events of a boundary, lets the decider decide on a command, and appends the new events to a stream. For
     * rules about several things: for example, a course has thirty seats, and a student attends at most five courses.
     *
     * <p>Uses no snapshots. Until the transaction ends, no other transaction can append an event with a tag of the
     * boundary.
     *
     * @param boundary must include the tags of the new events. Otherwise two transactions may block each other, and
     *     PostgreSQL ends one
     * @param stream the stream for the new events
     * @return the new events; empty if the decider returns none
     * @throws IllegalStateException if the transaction is not READ COMMITTED
     */
    <C, S, E> List<E> handle(
            Transaction tx, Decider<C, S, E> decider, Boundary<? extends E> boundary, StreamId stream, C command);

    /**
     * Deletes the key of a person. After the commit, nobody can read the
     * {@linkplain dev.tidings.Personal personal data} that was written about them. Each projection gets a
     * {@link PersonErased}. Later data gets a new key. But if this handler or transaction has read the person's data,
     * all that it writes about them afterwards is erased too.
     *
     * <p>A handler that begins after the erasure gets erased values. Running work keeps the key that it has used, so
     * its writes about the person are erased too. Tidings cannot follow data from another transaction, from your own
     * tables, or from a read beside {@code Tidings.join}.
     *
     * <p>A write throws a {@link dev.tidings.StoreException} with the SQL state 40001 if its work has seen the person
     * both before the erasure and after a new registration. So does a write on a joined connection after an erasure.
     * Tidings repeats a handler; repeat your own transaction yourself.
     *
     * @param person the person's id, as in the records
     * @return false if there is no personal data about this person
     */
    boolean erasePerson(Transaction tx, String person);

    /**
     * Waits until a projection has applied an event, so that you can read your own write. Call it after the commit.
     *
     * @param projection the name with the version, such as {@code customer-orders.v2}
     * @param version the version that {@code append} returned
     * @return false if the projection has not applied the event in time, for example because its stream is parked
     */
    boolean awaitApplied(String projection, StreamId stream, long version, Duration atMost) throws InterruptedException;

    /** Returns the projections, for operators. */
    Projections projections();
}
