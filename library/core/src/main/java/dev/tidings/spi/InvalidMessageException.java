package dev.tidings.spi;

import dev.tidings.Limits;
import dev.tidings.TidingsException;
import org.jspecify.annotations.Nullable;

/** Thrown if a message can never be handled, by any instance. It becomes a dead letter. */
public final class InvalidMessageException extends TidingsException {

    private static final long serialVersionUID = 1;

    private final Reason reason;

    public InvalidMessageException(Reason reason, String message) {
        this(reason, message, null);
    }

    public InvalidMessageException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** The defects of a message. Dead letters carry the {@link #code()}. */
    public enum Reason {
        /** The body is larger than {@link Limits#maxBytes()}. */
        TOO_LARGE,
        /** The body nests deeper than {@link Limits#maxDepth()}. */
        TOO_DEEP,
        /** The body is not what its content type says. */
        MALFORMED,
        /** A required attribute is missing or wrong. */
        INVALID_ENVELOPE,
        /** The data does not fit the type's record. */
        INVALID_DATA,
        /** The database can never store the message. */
        UNSTORABLE;

        /** Returns the reason for headers and logs, such as {@code too-large}. */
        public String code() {
            return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
        }
    }
}
