package dev.tidings.internal.store;

import dev.tidings.spi.store.Failure;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The storage for messages that a queue delivered and that have not taken effect. A readable message is stored once,
 * even if the broker delivers it again. Each call is a transaction of its own. Thread-safe.
 */
public interface UnhandledMessages {

    /** Stores a failed message, for its next attempt or as a dead letter. Does nothing if it is already here. */
    void store(UnhandledMessage message, Failure failure) throws SQLException;

    /**
     * Stores and claims a message at once, so that its first attempt counts before it begins.
     *
     * @return null if the message is already here
     */
    @Nullable
    Claimed begin(UnhandledMessage message, Duration lease) throws SQLException;

    /**
     * Claims a message that {@link #begin} has stored, and ends the former claim. The former attempt counts, but not as
     * a death.
     *
     * @return null if the message is not here, has taken effect, has failed, or has had a second attempt
     */
    @Nullable
    Claimed takeOver(UnhandledMessage message, Duration lease) throws SQLException;

    /**
     * Stores a message that must wait for an earlier one of its subject.
     *
     * @return false if no earlier one waits any more; the message is not stored then
     */
    boolean waitBehind(UnhandledMessage message) throws SQLException;

    /**
     * Lets a corrected message take its id from a dead or discarded letter whose body could not be read. The letter
     * stays, without an id, and blocks nothing. Nothing changes if the bodies are equal. The other methods do this themselves.
     *
     * @return whether a letter has given up the id
     */
    boolean freeIdFor(UnhandledMessage corrected) throws SQLException;

    /** Returns the stored message with this identity as it came, or null. */
    @Nullable
    UnhandledMessage find(InboxKey key) throws SQLException;
}
