package dev.tidings.internal.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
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
