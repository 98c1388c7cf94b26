package dev.tidings.deadletter;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The last failure of a message. */
public interface LastFailure {

    /** Returns the code of the reason, such as {@code handler-failed}. */
    String reason();

    /** Returns one sentence for people. */
    String detail();

    /** Returns the class of the exception, or null if there was none. */
    @Nullable
    String exception();

    /** Returns when the message first failed. */
    Instant first();

    /** Returns when the message last failed. */
    Instant last();
}
