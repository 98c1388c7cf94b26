package dev.tidings.internal.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The messages that each consumer has handled, to detect duplicates. Thread-safe. */
public interface Inbox {

    /** Returns the state of each message, in a transaction of its own. The answer may soon be outdated. */
    List<DeduplicationResult> look(List<Sought> messages) throws SQLException;

    /**
     * A message to look for.
     *
     * @param subject null if the order does not matter
     * @param predecessor an event that must have taken effect; only {@code LinkedInbox} looks for it
     */
    record Sought(
            InboxKey key,
            @Nullable String subject,
            @Nullable InboxKey predecessor) {

        public Sought(InboxKey key, @Nullable String subject) {
            this(key, subject, null);
        }

        /** Returns a search for a message whose order does not matter. */
        public static Sought of(InboxKey key) {
            return new Sought(key, null);
        }
    }

    /**
     * What the inbox keeps beside a key.
     *
     * @param mark the text of the message's {@code RunMark}
     * @param content a hash of its type and its data
     * @param isUntimed whether its time is only that of its arrival. The inbox then remembers it for {@link #UNTIMED_LASTS}
     */
    record Note(@Nullable String mark, @Nullable Long content, boolean isUntimed) {

        public static final Note NONE = new Note(null, null, false);

        /** The header of such a message. */
        public static final String UNTIMED = "tidings-untimed";

        public static final Duration UNTIMED_LASTS = Duration.ofDays(365);

        public static String nameOf(InboxKey key) {
            return key.source() + " " + key.id();
        }

        public static Note of(InboxKey key, Map<String, Note> notes) {
            return notes.getOrDefault(nameOf(key), NONE);
        }
    }

    /**
     * Remembers messages in the transaction that handled them. Waits for another transaction that adds the same.
     *
     * @param notes by {@link Note#nameOf}; a key may have none
     * @return false if one of them was known; the transaction must be rolled back
     */
    boolean add(Connection transaction, List<InboxKey> keys, Map<String, Note> notes) throws SQLException;

    /** Adds the keys that it lacks. A known key does not keep the transaction from its commit. */
    default void addReceipts(Connection transaction, List<InboxKey> keys, Map<String, Note> notes) throws SQLException {
        add(transaction, keys, notes);
    }

    /** @param mark the text of its {@code RunMark} */
    record Marked(String source, String id, String mark) {}

    /** Returns the entries of a consumer whose marks have one of these origins. A message may have several. */
    List<Marked> markedWith(String consumer, Collection<String> origins) throws SQLException;

    /** Returns whether a consumer has an entry whose mark names a run. */
    boolean hasNamedRuns(String consumer) throws SQLException;

    /** Returns the {@linkplain Note#content contents} of all noted copies of a message. */
    List<Long> contentsOf(InboxKey key) throws SQLException;

    /**
     * Notes the progress of consumers, prepares the next days, and deletes entries that no consumer needs. If several
     * instances call this, one does the work.
     *
     * @param progress the newest time of a message that each consumer has handled
     * @param retention for how long duplicates are detected, counted back from the newest message of the slowest
     *     consumer. Before the first message it counts from the first call
     */
    void keep(Map<String, Instant> progress, Duration retention) throws SQLException;
}
