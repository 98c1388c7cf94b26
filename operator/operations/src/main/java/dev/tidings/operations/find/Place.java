package dev.tidings.operations.find;

import java.util.Locale;

/** A place where a search looks, in the order of the results. */
public enum Place {
    QUEUES("queues"),
    TYPES("types"),
    FAILED("failed messages"),
    OUTBOX("messages in the outbox"),
    SCHEDULED("scheduled messages"),
    SAGAS("sagas"),
    HISTORY("messages in the history"),
    STREAMS("streams"),
    ARCHIVE("archived messages");

    private final String things;

    Place(String things) {
        this.things = things;
    }

    /** Returns the plural noun for its rows. */
    public String things() {
        return things;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the columns of its table {@code t} that each role may see. {@link Hit} reads them in this order. */
    String columns() {
        return switch (this) {
            case FAILED -> """
                t.id, t.message_id, t.correlation_id, t.subject, t.type, t.queue, t.state, coalesce(t.last_failure, t.came_at),
                concat(concat_ws(': ', t.reason, t.detail), ' (' || t.exception || ')')""";
            case OUTBOX ->
                "null, t.message_id, t.correlation_id, t.subject, t.type, null, null, t.created_at, t.reason";
            case ARCHIVE -> "null, t.message_id, t.correlation_id, t.subject, t.type, null, null, t.sent_at, null";
            case SCHEDULED -> "null, t.message_id, t.correlation_id, t.subject, t.type, null, null, t.time, null";
            case SAGAS -> """
                null, t.id::text, t.correlation_id, t.key, t.name, null, t.status, t.changed_at, concat_ws(': ', t.reason, t.failure)""";
            case HISTORY -> "null, t.message_id, t.correlation_id, t.subject, t.type, null, null, t.at, null";
            case STREAMS -> "null, t.type || '/' || t.id, null, t.id, t.type, null, null, null::timestamptz, null";
            case QUEUES -> "null, null, null, null, null, t.queue, null, null::timestamptz, null";
            case TYPES -> "null, null, null, null, t.type, null, null, null::timestamptz, null";
        };
    }
}
