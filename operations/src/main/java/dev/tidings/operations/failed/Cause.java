package dev.tidings.operations.failed;

import dev.tidings.deadletter.DeadLetterGroup;
import dev.tidings.deadletter.UnhandledFilter;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Dead letters of one queue and type that failed for the same reason.
 *
 * @param isExact false if only some letters were read. Then count and times are about those
 * @param sample the failure's text of the letter that arrived last, shortened
 * @param latest the number of that letter
 */
public record Cause(
        String queue,
        @Nullable String type,
        String reason,
        @Nullable String exception,
        long count,
        boolean isExact,
        Instant oldest,
        Instant newest,
        String sample,
        long latest)
        implements DeadLetterGroup {

    /** Returns whether a filter for this cause selects the other one, too. No link asks for a missing or empty value. */
    boolean covers(Cause other) {
        return queue.equals(other.queue)
                && reason.equals(other.reason)
                && (type == null || type.isEmpty() || type.equals(other.type))
                && (exception == null
                        || exception.equals(other.exception)
                        || (!exception.contains(".")
                                && other.exception != null
                                && other.exception.endsWith("." + exception)));
    }

    /** Returns a filter for this cause within another filter. */
    public UnhandledFilter within(UnhandledFilter filter) {
        return filter.queue(queue).type(type).reason(reason).exception(exception);
    }
}
