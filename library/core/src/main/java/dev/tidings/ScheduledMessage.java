package dev.tidings;

import static java.util.Objects.requireNonNull;

import java.time.Instant;

/**
 * A message that is published later. To {@linkplain Transaction#cancel cancel} it, keep its {@code message().id()}.
 *
 * @param message the message; its time is {@code due}
 * @param due the time when the message is published: never earlier, and usually less than a second later
 */
public record ScheduledMessage<T>(Message<T> message, Instant due) {

    public ScheduledMessage {
        requireNonNull(message, "message");
        requireNonNull(due, "due");
    }
}
