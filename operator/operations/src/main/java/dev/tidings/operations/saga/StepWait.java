package dev.tidings.operations.saga;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The wait of one step that a saga has reached.
 *
 * @param types the events that end the wait; empty if the step waits only for a time
 * @param key the key that an event must have; null if the step waits only for a time
 * @param until the end of an open wait; null if it has no limit
 * @param hasEvent whether an event has ended the wait
 */
public record StepWait(
        String step,
        List<String> types,
        @Nullable String key,
        Instant since,
        @Nullable Instant until,
        boolean isOpen,
        boolean hasEvent) {

    /** The waits of the saga {@code id} as a JSON object, by step. Times are microseconds since 1970. */
    static final String OF_SAGA = """
        (select coalesce(jsonb_object_agg(w.step, jsonb_build_object(
                    'types', w.types, 'key', w.key, 'is_open', w.is_open, 'has_event', w.counted is not null,
                    'since', (extract(epoch from w.since) * 1000000)::bigint,
                    'until', (extract(epoch from w.until) * 1000000)::bigint)), '{}')
           from {schema}.saga_wait w where w.saga = id)""";

    /** The function {@code troubles} uses the same time. */
    private static final Duration OVERDUE_AFTER = Duration.ofMinutes(5);

    /** The function {@code saga_wait_close} ends the log entry of a late event with this text. */
    private static final String LATE = ": no longer waiting";

    /** @param progress the step in the saga's progress. It has no wake_at if a deployment has removed its timeout */
    static StepWait read(JsonNode row, JsonNode progress) {
        return new StepWait(
                progress.path("name").asString(),
                row.path("types").valueStream().map(JsonNode::asString).toList(),
                row.hasNonNull("key") ? row.path("key").asString() : null,
                time(row.path("since")),
                row.hasNonNull("until") && progress.hasNonNull("wake_at") ? time(row.path("until")) : null,
                row.path("is_open").asBoolean(),
                row.path("has_event").asBoolean());
    }

    private static Instant time(JsonNode micros) {
        return Instant.EPOCH.plus(micros.asLong(), ChronoUnit.MICROS);
    }

    /** Returns the awaited events in words, such as {@code review.approved or review.refused}. */
    public String awaited() {
        return types.isEmpty() ? "a time" : String.join(" or ", types);
    }

    public boolean isOverdue(Instant now) {
        return isOpen && until != null && until.isBefore(now.minus(OVERDUE_AFTER));
    }

    /** Returns the steps of a log entry, with an explanation if the entry is about a late event. */
    public static String explainLate(String steps) {
        return steps.endsWith(LATE) ? steps + ", so this step ignored the event" : steps;
    }
}
