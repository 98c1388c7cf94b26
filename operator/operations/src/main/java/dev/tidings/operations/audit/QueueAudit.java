package dev.tidings.operations.audit;

import dev.tidings.internal.cursor.Cursor;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.text.Tool;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of an audit for one queue: a view of its cursors.
 *
 * @param completeUntil it has each message that it is owed up to this time; null if no publisher has answered
 * @param missing the messages that healing may not or cannot bring
 * @param remarks sentences for people
 */
public record QueueAudit(
        String service,
        String queue,
        State state,
        @Nullable Instant completeUntil,
        long missing,
        List<String> remarks,
        LostChanges changes) {

    private static final String WITHOUT_BODY =
            "select count(*) from {schema}.unhandled where state = 'DEAD' and queue = ? and reason = '"
                    + FollowerRecords.BODY_GONE + "'";

    public enum State {
        RUNNING,
        PAUSED,
        STOPPED,
        /** It has paused itself, and needs a repair. */
        RESTORED,
        NOT_HEALED;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    static QueueAudit of(Subscriber subscriber, boolean isPaused, LostChanges changes) throws SQLException {
        var cursors = subscriber.state();
        var service = subscriber.service();
        long withoutBody = service.query(WITHOUT_BODY, row -> row.getLong(1), subscriber.queue())
                .getFirst();
        var remarks = remarksOn(subscriber);
        if (withoutBody > 0)
            remarks.add(Sentences.count(withoutBody, "lost message") + " without a body in the archive. See: "
                    + Tool.COMMAND + " dlq list --reason " + FollowerRecords.BODY_GONE);
        if (changes.settled() > 0)
            remarks.add(Sentences.count(changes.settled(), "message")
                    + " that their publisher has lost: settled by a person.");
        return new QueueAudit(
                service.name(),
                subscriber.queue(),
                stateOf(subscriber, isPaused),
                cursors.bound()
                        .map(Cursor::completeUntil)
                        .min(Comparator.naturalOrder())
                        .orElse(null),
                cursors.missing() + withoutBody,
                remarks,
                changes);
    }

    private static State stateOf(Subscriber subscriber, boolean isPaused) {
        if (!subscriber.state().heals()) return State.NOT_HEALED;
        if (subscriber.state().lacking() > 0) return State.RESTORED;
        if (isPaused) return State.PAUSED;
        return subscriber.isRunning() ? State.RUNNING : State.STOPPED;
    }

    private static List<String> remarksOn(Subscriber subscriber) {
        var state = subscriber.state();
        var remarks = new ArrayList<String>();
        if (!state.heals())
            remarks.add("It is not checked, because " + state.role().whyNot() + ".");
        else if (state.starts().stream().anyMatch(each -> each.since() == null && !each.isUnbound()))
            remarks.add("Healing begins when no other program reads the queue.");
        if (state.lacking() > 0)
            remarks.add((state.past().returnedAt() == null
                            ? "Its database has gone back in time, and "
                            : "Its database has gone back in time, or another program has read it. ")
                    + Sentences.count(state.lacking(), "message")
                    + " would run again. See: " + Tool.COMMAND + " repair " + state.queue());
        var vanishedAt = state.past().vanishedAt();
        if (vanishedAt != null && vanishedAt.plus(Duration.ofDays(7)).isAfter(subscriber.now()))
            remarks.add("The broker lacked the queue at " + text(vanishedAt)
                    + ". Waiting messages of publishers without an archive are gone.");
        state.bound().flatMap(each -> remarksOn(subscriber, each)).distinct().forEach(remarks::add);
        return remarks;
    }

    private static Stream<String> remarksOn(Subscriber subscriber, Cursor cursor) {
        var publisher = String.join(", ", cursor.publishers());
        var remarks = Stream.<String>builder();
        if (subscriber.isRunning() && !subscriber.hears(cursor))
            remarks.add(
                    publisher + " has not answered since " + text(cursor.heard().at()) + ".");
        var gap = cursor.heard().gap();
        if (gap != null)
            remarks.add("The archive of " + publisher + " has deleted the time from " + text(gap.from()) + " to "
                    + text(gap.until()) + " before the queue has checked it. "
                    + (gap.isLoss()
                            ? "The queue has also gone back or vanished then. Correct the data by hand, and run: "
                                    + Tool.COMMAND + " repair " + subscriber.queue() + " --yes"
                            : "Nothing points to a loss."));
        return remarks.build();
    }

    public static String text(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Returns the number of messages that their publishers have lost or changed. */
    public long changed() {
        return changes.lostCount() + changes.differingCount();
    }

    ObjectNode json() {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("service", service)
                .put("queue", queue)
                .put("state", state.word())
                .put("completeUntil", completeUntil == null ? null : completeUntil.toString())
                .put("missing", missing);
        remarks.forEach(json.putArray("remarks")::add);
        changes.addTo(json);
        return json;
    }
}
