package dev.tidings.operations.flow;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The broker's answer about one queue.
 *
 * @param ready the messages that wait for a consumer, without those in delivery
 * @param age of the first ready message; null if there is none, or if the broker does not report it
 */
public record Depth(
        boolean exists, long ready, int consumers, @Nullable Duration age) {

    public static final Depth MISSING = new Depth(false, 0, 0, null);
}
