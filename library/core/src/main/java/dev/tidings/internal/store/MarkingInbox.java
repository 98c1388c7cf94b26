package dev.tidings.internal.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** An inbox that keeps the {@linkplain dev.tidings.internal.run.RunMark marks} of its messages for a repair. */
public interface MarkingInbox extends Inbox {

    /**
     * Does the same as {@link #add}.
     *
     * @param marks by the id of a message
     */
    boolean addMarked(Connection transaction, List<InboxKey> keys, Map<String, String> marks) throws SQLException;
}
