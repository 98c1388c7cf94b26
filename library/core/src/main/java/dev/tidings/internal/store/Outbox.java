package dev.tidings.internal.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The writing side of the outbox. Thread-safe. */
public interface Outbox {

    /**
     * Stores messages in this transaction, in one round trip. Within a lane, their ids rise in the given order. The
     * transaction gets its id before the rows do, so that a relay can tell which ids may still appear.
     */
    void add(Connection transaction, List<PendingMessage> messages) throws SQLException;
}
