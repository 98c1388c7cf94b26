package dev.tidings;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a {@linkplain Requester request} ends without a readable reply: after its timeout, a lost connection, an
 * interrupt or a close. The command may have taken effect, or may do so later. Repeat it only if a second effect is
 * harmless.
 */
public final class NoReplyException extends TidingsException {

    private static final long serialVersionUID = 1;

    public NoReplyException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
