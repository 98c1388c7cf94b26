package dev.tidings.internal.store;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.ProjectionLog.Shard;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stored events of all streams. Thread-safe.
 *
 * <p>Each read returns one page. A page ends at its limit, or with the event that brings its data to
 * {@link #PAGE_BYTES}. So a short page need not be the last one: ask {@link #isLast}.
 */
public interface EventLog {

    /** The size at which a page ends: 1 MiB of data, in UTF-8 and without compression. */
    int PAGE_BYTES = 1 << 20;

    /**
     * Returns true if a page is too small to have ended early, so that no further read is needed. After false, the next
     * page may be empty.
     *
     * @param limit the limit with which the page was read
     */
    static boolean isLast(List<EventRecord> page, int limit) {
        if (page.size() >= limit) return false;
        long characters = 0;
        for (var event : page) characters += event.content().data().length();
        return 4 * characters < PAGE_BYTES; // no encoding of a database needs more bytes for a character
    }

    /**
     * Appends events in this transaction. Locks the stream until the transaction ends. Positions are drawn under this
     * lock, so they rise with the versions of the stream.
     */
    Appended append(Connection transaction, Append append) throws SQLException;

    /**
     * Appends events as {@link #append} does, in a transaction of their own.
     *
     * @throws dev.tidings.UnconfirmedException if the events may be stored
     */
    Appended appendAndCommit(Append append);

    /**
     * Returns a page of a stream by version, as this connection sees them.
     *
     * @param after a version; 0 for the first page
     */
    List<EventRecord> read(Connection connection, StreamId stream, long after, int limit) throws SQLException;

    /**
     * Returns a page of the committed events of a stream, by version.
     *
     * @param after a version; 0 for the first page
     */
    List<EventRecord> read(StreamId stream, long after, int limit);

    /**
     * Locks a stream until the transaction ends, so that nobody else can append to it. Does nothing if the stream has
     * no events.
     */
    void lock(Connection transaction, StreamId stream) throws SQLException;

    /**
     * Returns a page of events with certain tags, by position. Waits for other transactions that have appended such
     * events, and prevents further ones until this transaction ends.
     *
     * @param after a position; 0 for the first page
     * @throws IllegalStateException if the transaction is not READ COMMITTED: it would not see the events of the others
     */
    List<EventRecord> readTagged(Connection transaction, TagQuery query, long after, int limit) throws SQLException;

    /**
     * Notes the marks with which this version tags events.
     *
     * @param marks by the name of the type
     */
    void beginTagging(Map<String, String> marks);

    /** Returns those of these marks whose tags some events may lack. */
    List<Tagging> openTaggings(Map<String, String> marks);

    /**
     * Adds the tags that events lack, and stores the progress.
     *
     * @param tags by the position of the event
     * @param isLast whether no further events are stored. A day after its beginning, that ends the tagging
     */
    void addTags(Tagging reached, Map<Long, List<String>> tags, boolean isLast);

    /** The position up to which the events of a type have the tags of some marks. */
    record Tagging(String type, String marks, long position) {}

    /** Returns the snapshot of a stream, or null if there is none of this shape. */
    @Nullable
    StreamState state(Connection transaction, StreamId stream, String shape) throws SQLException;

    /** Stores the snapshot of a stream, and replaces the one before. */
    void keep(Connection transaction, StreamId stream, StreamState state) throws SQLException;

    /**
     * Returns the next events of some types by position. The page ends before the first position at which an open
     * transaction may still commit an event. So a reader that continues after {@link Page#upTo} misses no event.
     *
     * @param after a position; 0 for the first page
     * @param types names on the wire
     * @param shard selects the streams; each shard also gets every {@link dev.tidings.eventstore.PersonErased}
     */
    Page next(long after, Collection<String> types, Shard shard, int limit);

    /** Returns the next events of all streams. See {@link #next(long, Collection, Shard, int)}. */
    default Page next(long after, Collection<String> types, int limit) {
        return next(after, types, Shard.WHOLE, limit);
    }

    /**
     * Returns the same page as {@link #next(long, Collection, Shard, int) next} with a limit of one, but may leave the
     * data of the event empty. A projection can then park an event whose data it cannot read.
     */
    Page peek(long after, Collection<String> types, Shard shard);

    /**
     * Events to append.
     *
     * @param id identifies a repeated append; null if there can be none
     */
    record Append(@Nullable String id, StreamId stream, ExpectedVersion expected, List<EventContent> events) {}

    /** The result of an append. */
    sealed interface Appended {

        /**
         * The events are stored.
         *
         * @param version the version of the stream after them
         */
        record Stored(long version) implements Appended {}

        /**
         * The stream has another version. Nothing was changed.
         *
         * @param version the actual version of the stream
         */
        record Conflict(long version) implements Appended {}
    }

    /**
     * A search for events that have all tags of one of these sets.
     *
     * @param types names on the wire
     */
    record TagQuery(Collection<String> types, List<? extends Collection<String>> anyOf) {}

    /**
     * A snapshot: the state of a stream after an event.
     *
     * @param version the version of that event
     * @param shape a fingerprint of the state's type. With another one, the text cannot be read
     * @param text the state as the format writes it
     * @param probe tells whether the state still follows from the events; empty if an earlier release has stored it
     */
    record StreamState(long version, String shape, String text, String probe) {}

    /**
     * The content of an event.
     *
     * @param dataschema the URI of the contract, which ends in the version
     * @param data the data as the format writes it
     * @param tags the tags to store; empty if the event was read
     */
    record EventContent(
            String id,
            String source,
            String type,
            String dataschema,
            Instant time,
            String correlationId,
            @Nullable String causationId,
            String data,
            List<String> tags) {

        /** Creates an event without tags. */
        public EventContent(
                String id,
                String source,
                String type,
                String dataschema,
                Instant time,
                String correlationId,
                @Nullable String causationId,
                String data) {
            this(id, source, type, dataschema, time, correlationId, causationId, data, List.of());
        }
    }

    /**
     * A stored event.
     *
     * @param version its number in the stream, 1 for the first
     * @param position its place among the events of all streams
     */
    record EventRecord(StreamId stream, long version, long position, EventContent content) {}

    /**
     * Events, ordered by position.
     *
     * @param upTo the position after which the next page begins
     */
    record Page(List<EventRecord> events, long upTo) {}
}
