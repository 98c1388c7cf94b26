package dev.tidings.internal.store;

import static java.util.Objects.requireNonNull;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The position of each {@linkplain dev.tidings.Recurring recurring message}, by source and name. Thread-safe. */
public interface Recurrences {

    /** Returns the committed position and the database's time. Waits for no transaction. */
    Reading read(URI source, String name) throws SQLException;

    /**
     * Replaces the position in this transaction. Waits for another transaction that replaces it.
     *
     * @param expected null if there is no position yet
     * @return false if the position is not the expected one; nothing changes
     */
    boolean replace(Connection transaction, URI source, String name, @Nullable Position expected, Position position)
            throws SQLException;

    /**
     * How far a recurring message has come, in whole seconds.
     *
     * @param last the last tick that was published; before the first one, the time of the first start
     * @param next the earliest tick that an instance waits for
     */
    record Position(Instant last, Instant next) {

        public Position {
            requireNonNull(last, "last");
            requireNonNull(next, "next");
        }
    }

    /**
     * A position at a time.
     *
     * @param position null if there is none yet
     */
    record Reading(@Nullable Position position, Instant now) {}
}
