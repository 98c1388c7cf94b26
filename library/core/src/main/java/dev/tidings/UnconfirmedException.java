package dev.tidings;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a publish or a commit got no answer, so that it may have taken effect. Publish the message again with the
 * same {@linkplain PublishOptions#id(String) id}, so that subscribers detect the duplicate. Repeat a transaction
 * only with a unique key, because its commit may still be under way.
 */
public final class UnconfirmedException extends UnavailableException {

    private static final long serialVersionUID = 1;

    public UnconfirmedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
