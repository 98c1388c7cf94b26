package dev.tidings.operations.audit;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The state of a message for one queue. */
public enum Fate {
    HANDLED(Column.HANDLED, ""),
    PARKED(Column.PARKED, ""),
    DISCARDED(Column.DISCARDED, ""),
    /** It waits in the subscriber's store, or in the publisher's outbox. */
    STORED(Column.UNDER_WAY, ""),
    /** The queue is being read, and has not got that far. */
    ON_BROKER(Column.UNDER_WAY, ""),
    MISSING(Column.MISSING, ""),
    UNREAD(
            Column.UNKNOWN,
            "on the broker or lost; the queue is paused, stopped, or read by a consumer without the archive's setting"),
    QUEUE_LOST(Column.UNKNOWN, "probably lost, because the broker has lost the queue since. Audit again in a minute"),
    FORGOTTEN(
            Column.UNKNOWN,
            "older than the inbox remembers. Audit with --since, or raise tidings.store.inbox-retention"),
    UNWATCHED(
            Column.UNKNOWN,
            "sent while the subscriber did not have the archive's setting, or while the queue was being bound or renamed"),
    NO_INBOX(Column.UNKNOWN, "the queue is at-least-once, always-bare or shared, so its inbox proves nothing"),
    NO_ARCHIVE(
            Column.UNKNOWN,
            "handled, but from a publisher or a time without an archive here, so others may be missing"),
    UNRECORDED(
            Column.UNKNOWN,
            "the queue may have been bound earlier than its database says, as after a restore from before that deployment. If so, repair it with --since and the time of the deployment. If not, run: tidings archive settle --new-handlers"),
    UNKNOWN_BROKER(
            Column.UNKNOWN,
            "nothing shows that their publisher and this queue have the same broker. Start both services once with this release, the subscriber with its queue paused. If another database has a queue of this name on that broker, leave it out"),
    UNKNOWN_BINDING(
            Column.UNKNOWN,
            "Tidings is not known to have made the binding, and no earlier message with this routing key has arrived, or they have stopped arriving. If the broker's binding is narrower, declare the same routing keys. If only an earlier release has run, start the subscriber once with this one, with its queue paused"),
    /** The queue did not exist yet, or had no binding for it. No column counts it. */
    BEFORE_BINDING(null, "");

    public enum Column {
        HANDLED,
        PARKED,
        DISCARDED,
        UNDER_WAY,
        MISSING,
        UNKNOWN;

        public String title() {
            return name().charAt(0)
                    + name().substring(1).toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private final @Nullable Column column;
    private final String reason;

    Fate(@Nullable Column column, String reason) {
        this.column = column;
        this.reason = reason;
    }

    boolean isIn(Column other) {
        return column == other;
    }

    String word() {
        if (column == null) return "from before its binding";
        return this == PARKED ? "dead letter" : column.title().toLowerCase(Locale.ROOT);
    }

    /** Returns why the state is unknown; empty for a known one. */
    String reason() {
        return reason;
    }
}
