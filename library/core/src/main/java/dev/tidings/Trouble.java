package dev.tidings;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Work that waits or sticks at one place, so that a person should look.
 *
 * @param code the kind, such as {@code sagas-stuck}. {@code docs/reference/troubles.md} lists all. Codes stay the same
 *     from release to release, and later releases add more
 * @param name the queue, topic, saga, projection, message type or recurring message; empty if the kind has no names
 * @param count how many messages, sagas, streams or handlers are affected, and 1 for a state. A store counts at most a
 *     thousand of a kind
 * @param age how long the oldest has waited; null if the kind is not about lateness
 * @param reason the cause, without credentials; empty if there is none, or if it is unknown
 */
public record Trouble(
        String code, String name, long count, @Nullable Duration age, String reason) {

    public Trouble {
        requireNonNull(code, "code");
        requireNonNull(name, "name");
        requireNonNull(reason, "reason");
    }
}
