package dev.tidings.internal.store;

import dev.tidings.spi.store.Failure;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The stored events that wait for their predecessors (ADR 56). Each call is a transaction of its own. Thread-safe.
 *
 * <p>A follower can be stored while its predecessor commits. So both sides call {@link #wake} after their commits.
 */
public interface FollowerRecords {

    /** So many followers in one queue slow its consumers down. */
    int CROWD = 100_000;

    /**
     * A linked event that cannot be handled yet.
     *
     * @param predecessor null if only stored messages hold the event up
     * @param patience how long it waits for a predecessor that nobody has
     */
    record Follower(UnhandledMessage message, EventLink.@Nullable Entry predecessor, Duration patience) {}

    /**
     * Stores the followers of one subject, except those that are stored already or have taken effect. A predecessor that
     * is stored blocks its subject from now on.
     *
     * @return whether a message of the subject has become due
     */
    boolean store(List<Follower> followers) throws SQLException;

    /** The header of a message that healing has fetched. Its value is {@link #AGAIN} if its handler has run before. */
    String FETCHED = "tidings-fetched";

    String AGAIN = "again";

    /** The reason of the dead letter for a message whose body the publisher cannot give. A real copy replaces it. */
    String BODY_GONE = "body-gone";

    /** @param parked the reason for a dead letter; null if the message must be handled */
    record Fetched(Follower follower, @Nullable Failure parked) {}

    /**
     * Stores messages of one queue that healing has fetched, as {@link #store} does. Those that block nothing are due at
     * once. A follower that was parked for want of one of them waits for it again.
     */
    void storeFetched(List<Fetched> messages) throws SQLException;

    /** Counts the fetched messages that have not failed, up to a limit. Returns 0 if none of them can run. */
    int fetchedBacklog(String queue, int limit) throws SQLException;

    /** Returns those of the ids that unreadable messages of a queue have on the transport. */
    Set<String> unreadable(String queue, Collection<String> ids) throws SQLException;

    /** Ends the waits of less than a minute, for the events of some publishers that are older than a stamp. */
    void endShortWaits(String queue, Collection<String> publishers, long stamp) throws SQLException;

    /** Makes the followers of these subjects due whose predecessors are done. Returns whether there were any. */
    boolean wake(String queue, Collection<String> subjects) throws SQLException;

    /** Lets the later messages of its subject pass a claimed one. Returns whether one has become due. */
    boolean unblock(Claimed claim) throws SQLException;

    /** Notes for how long an instance has held the oldest delivery of each queue. The note expires. */
    void hold(String instance, Map<String, Duration> held, Duration validity) throws SQLException;

    /**
     * Ends some waits whose patience had run out before the oldest held delivery came. Their events become due in their
     * turn, and their claims are {@linkplain Claimed#isOverdue overdue}.
     *
     * @param brokerBehind the age of the oldest message that the broker may deliver before a predecessor
     * @return the number of ended waits
     */
    int stopWaiting(String queue, Duration brokerBehind) throws SQLException;

    /** Returns whether a queue has a {@link #CROWD} of followers, and is working some off. */
    boolean isCrowded(String queue) throws SQLException;
}
