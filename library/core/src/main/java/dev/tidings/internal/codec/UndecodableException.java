package dev.tidings.internal.codec;

import dev.tidings.TidingsException;
import org.jspecify.annotations.Nullable;

/** Thrown if a codec has failed to read a body. A cut body and the outage of a registry look the same. */
public final class UndecodableException extends TidingsException {

    public static final String REASON = "undecodable";

    private static final long serialVersionUID = 1;

    UndecodableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
