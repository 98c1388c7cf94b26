package dev.tidings.internal.codec;

import org.jspecify.annotations.Nullable;

/** The cause of a publish whose codec has failed. Not each registry's client tells an outage from a refusal. */
public final class NotEncodedException extends Exception {

    public static final String REASON = "unencodable";

    private static final long serialVersionUID = 1;

    NotEncodedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    public static boolean hasCaused(Throwable failure) {
        return Codecs.causesOf(failure).anyMatch(NotEncodedException.class::isInstance);
    }
}
