package dev.tidings.deadletter;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Dead letters of one queue and type that failed for the same reason. */
public interface DeadLetterGroup {

    /** Returns the queue of the messages. */
    String queue();

    /** Returns their type, or null if it could not be read. */
    @Nullable
    String type();

    /** Returns the code of the reason, such as {@code handler-failed}. */
    String reason();

    /** Returns the class of the exception, or null if there was none. */
    @Nullable
    String exception();

    /** Returns the number of messages. */
    long count();

    /** Returns the earliest time of their last failures. */
    Instant oldest();

    /** Returns the latest time of their last failures. */
    Instant newest();
}
