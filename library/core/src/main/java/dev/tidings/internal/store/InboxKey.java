package dev.tidings.internal.store;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A message for one consumer. Keys with equal consumer, source and id belong to copies of one message.
 *
 * @param time the time of this copy, from which the retention counts; {@link Message#UNKNOWN_TIME} if it has none
 */
public record InboxKey(String consumer, URI source, String id, Instant time) {

    public InboxKey {
        requireNonNull(consumer, "consumer");
        requireNonNull(source, "source");
        requireNonNull(id, "id");
        requireNonNull(time, "time");
        time = time.truncatedTo(ChronoUnit.MICROS); // the precision of databases
    }

    /** Returns the key of a message for a consumer. */
    public static InboxKey of(String consumer, Message<?> message) {
        return new InboxKey(consumer, message.source(), message.id(), message.time());
    }
}
