package dev.tidings.internal.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** An inbox that tells the times of the messages that it knows. */
public interface TimedInbox extends MarkingInbox {

    /** Returns the keys whose messages it knows only with times that are further away than the tolerance. */
    List<InboxKey> knownFromAnotherTime(List<InboxKey> keys, Duration tolerance) throws SQLException;
}
