package dev.tidings.internal.consumer.intake;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.internal.personal.Fingerprints;
import dev.tidings.spi.UnknownTypeException;
import org.jspecify.annotations.Nullable;

/**
 * The part of a message that could be read.
 *
 * @param message without its data if there is a failure; null if not even the envelope could be read
 * @param failure null if all of the message could be read
 * @param personal null unless the message has decrypted data, which an erasure outdates
 */
public record Content(
        @Nullable Message<?> message,
        @Nullable Throwable failure,
        @Nullable Fingerprints personal) {

    Content(@Nullable Message<?> message, @Nullable Throwable failure) {
        this(message, failure, null);
    }

    boolean isPersonal() {
        return personal != null;
    }

    /** Returns whether the attributes are read, and the body still waits for its codec. */
    boolean awaitsCodec() {
        return failure == null && message != null && message.data() instanceof UnknownTypeException.Unread;
    }

    /** Returns at least the envelope, or throws the failure. */
    public Message<?> requireEnvelope() throws Exception {
        if (message == null) throw thrown();
        return message;
    }

    /** Returns the failure for the caller to throw. */
    public Exception thrown() {
        if (failure instanceof Error error) throw error;
        return (Exception) requireNonNull(failure);
    }
}
