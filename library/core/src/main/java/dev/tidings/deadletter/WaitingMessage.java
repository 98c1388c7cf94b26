package dev.tidings.deadletter;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A stored message that comes back to its handler by itself. */
public interface WaitingMessage {

    /** Returns the number in this store. Messages that arrived later have higher numbers. */
    long id();

    /** Returns the attributes and the origin of the message. */
    KeptMessage message();

    /** Returns the reason why it waits. */
    State state();

    /**
     * Returns when the next attempt is due. During an attempt: when another process may take the message over. Null if
     * it waits behind another message.
     */
    @Nullable
    Instant dueAt();

    /** Returns how many attempts have begun. */
    int attempts();

    /** Returns the last failure, or null if there is none. */
    @Nullable
    LastFailure failure();

    /** The reasons why a message waits. */
    enum State {
        /** Its next attempt is not due yet. */
        RETRY,
        /** An attempt is under way. If it has not ended by {@link #dueAt}, the message may have crashed its process. */
        UNDER_WAY,
        /** An earlier message of its subject is not handled yet. */
        BEHIND
    }
}
