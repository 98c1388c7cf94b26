package dev.tidings.spi;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.TidingsException;
import dev.tidings.internal.text.LogText;

/** Thrown if a message has a type without a handler here. Another version of the application may have one. */
public final class UnknownTypeException extends TidingsException {

    private static final long serialVersionUID = 1;

    private final transient Message<?> envelope;

    /** @param envelope the message with an {@link Unread} in place of its data */
    public UnknownTypeException(Message<?> envelope) {
        super("nothing here handles the type " + LogText.of(envelope.type()), null);
        this.envelope = requireNonNull(envelope, "envelope");
    }

    /** Returns the message without its data. */
    public Message<?> envelope() {
        return envelope;
    }

    /** A placeholder for data that were not read. */
    public record Unread() {}
}
