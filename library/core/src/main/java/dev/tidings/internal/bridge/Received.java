package dev.tidings.internal.bridge;

import dev.tidings.Message;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The unchecked values of a {@link dev.tidings.ForeignMessage}.
 *
 * @param source null if the body must be a CloudEvent
 */
@SuppressWarnings("ArrayRecordComponent") // the body goes to the outbox untouched
public record Received(
        @Nullable String source,
        @Nullable String id,
        @Nullable String type,
        @Nullable String subject,
        @Nullable Instant time,
        Map<String, String> headers,
        byte[] body) {

    boolean hasTime() {
        return time != null && !time.equals(Message.UNKNOWN_TIME);
    }

    Received orAt(Instant now) {
        return hasTime() ? this : new Received(source, id, type, subject, now, headers, body);
    }
}
