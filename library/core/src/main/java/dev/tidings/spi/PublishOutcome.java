package dev.tidings.spi;

import java.time.Duration;

/** The broker's verdict on a publish. Each case needs a different reaction, so a switch over it has no default. */
public sealed interface PublishOutcome {

    /** The broker stored the message. */
    record Confirmed() implements PublishOutcome {}

    /** The broker took the message, but no queue was bound. */
    record Unroutable(String exchange, String routingKey) implements PublishOutcome {}

    /**
     * The broker or its client refused this message: a missing right or exchange, a full queue, a body that is too
     * large. A retry may succeed.
     */
    record Refused(String reason) implements PublishOutcome {}

    /**
     * Nothing was sent: no connection, an alarm, or too many publishes in flight. The message is not at fault. Send it
     * again when the broker takes messages.
     */
    record NotSent(String reason) implements PublishOutcome {}

    /**
     * No answer came in time, or the connection was lost. The broker may have the message: send it again with the same
     * id.
     */
    record Unknown(Duration waited) implements PublishOutcome {}
}
