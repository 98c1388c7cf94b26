package dev.tidings.internal.handler;

import static java.util.Objects.requireNonNull;

import dev.tidings.TidingsException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if only another version of this application may be able to handle a message, because of its type or of stored
 * data. The message comes back for an hour, and no attempt is counted.
 */
public final class OtherVersionException extends TidingsException {

    /** The reason if no handler here knows the type. */
    public static final String UNKNOWN_TYPE = "unknown-type";

    /** The reason if the stored state of a saga does not fit its record. */
    public static final String SAGA_STATE = "saga-state";

    /** The reason if the stored answer to a command does not fit its record. */
    public static final String KEPT_ANSWER = "kept-answer";

    private static final long serialVersionUID = 1;

    private final String reason;

    /** @param reason one of the codes above */
    public OtherVersionException(String reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = requireNonNull(reason, "reason");
    }

    public String reason() {
        return reason;
    }
}
