package dev.tidings.operations.audit;

import dev.tidings.operations.text.Ages;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;

/** The start of an audit or a seek, as people write it. */
public final class Since {

    private Since() {}

    /** @throws IllegalArgumentException unless the text is an age, or a past time with its offset */
    public static Instant parse(String text, Instant now) {
        Instant time;
        try {
            time = text.contains("-") ? OffsetDateTime.parse(text).toInstant() : now.minus(Ages.parse(text));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "it is neither an age such as 2h or 7d, nor a time such as 2026-01-31T12:00:00Z", e);
        }
        if (time.isAfter(now)) throw new IllegalArgumentException("it is in the future");
        return time.isBefore(Instant.EPOCH) ? Instant.EPOCH : time.truncatedTo(ChronoUnit.MILLIS);
    }
}
