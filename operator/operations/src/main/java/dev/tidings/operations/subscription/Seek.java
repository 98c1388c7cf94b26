package dev.tidings.operations.subscription;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.internal.store.EventLink;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.audit.QueueAudit;
import dev.tidings.operations.audit.Since;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Moves the start of a queue: back for its history or for a second run, or to the present to give up what it lacks. */
public final class Seek extends CursorChange {

    /** By then, each instance has read the new start, and no longer trusts its memory of handled events. */
    private static final Duration INSTANCES_KNOW = Duration.ofSeconds(5);

    /** The time of a message comes from the clock of its publisher. */
    private static final Duration CLOCKS_DIFFER = Duration.ofMinutes(1);

    /** The stamp always changes, because that tells the instances. */
    private static final String START_EARLIER =
            "update {schema}.queue_start set oldest = least(oldest, ?) - 1 where queue = ? and since > 0";

    private static final String START_NOW =
            "update {schema}.queue_start s set since = n.stamp, oldest = n.stamp from (select ?::bigint) n (stamp) where queue = ? and since > 0";

    /** The sweep of the retries then frees these followers. */
    private static final String END_WAITS = """
        update {schema}.unhandled set waits_until = null, predecessor_id = null
         where queue = ? and state = 'BEHIND' and waits_until is not null""";

    private static final String PASSED = "select count(*) from {schema}.queue_passed where queue = ?";
    private static final String FORGET_PASSED = "delete from {schema}.queue_passed where queue = ?";

    /** A queue shares its entries with the queues that it has replaced. */
    private static final String HANDLED = """
        with consumers as (select ?::text as name union select l.former from {schema}.service_link l
                            where l.queue = ? and not exists (select from {schema}.service_binding b where b.queue = l.former)),
        handled as (select distinct consumer, source, id from {schema}.inbox
                     where consumer in (select name from consumers) and source = ? and time >= ? and handled_at >= ?)
        """;

    private static final String COUNT_HANDLED = HANDLED + "select count(distinct id) from handled";

    private static final String FORGET_HANDLED = HANDLED
            + "delete from {schema}.inbox i using handled h where (i.consumer, i.source, i.id) = (h.consumer, h.source, h.id)";

    private final @Nullable Instant to;
    private final boolean again;

    /** @param to null for the present */
    public Seek(Service service, String queue, @Nullable Instant to, boolean again) {
        super(service, queue);
        if (to == null && again) throw new Refusal("A second run needs a time in the past, such as 3d.");
        this.to = to;
        this.again = again;
    }

    /** @throws IllegalArgumentException unless the text is {@code now}, an age, or a past time */
    public static @Nullable Instant parse(String text, Instant now) {
        return text.equals("now") ? null : Since.parse(text, now);
    }

    @Override
    List<String> plan(QueueCursors state, Instant now) throws SQLException {
        if (to == null)
            return List.of(
                    queue
                            + " gives up each message from before now that it lacks. Later events no longer wait for them.",
                    "Messages that wait on the broker or in its store are still handled.");
        requireSafe(state);
        var plan = new ArrayList<>(
                List.of(queue + " gets the events since " + QueueAudit.text(to) + " that it has not handled."));
        long handled = 0;
        for (var each : reachOf(state, to).entrySet()) {
            if (each.getValue().isAfter(to))
                plan.add("The archive of " + each.getKey() + " begins only at " + QueueAudit.text(each.getValue())
                        + ".");
            if (again)
                handled += service.query(COUNT_HANDLED, row -> row.getLong(1), argumentsOf(each))
                        .getFirst();
        }
        long passed =
                again ? 0 : service.query(PASSED, row -> row.getLong(1), queue).getFirst();
        if (again)
            plan.add("Its handlers run again for " + Sentences.count(handled, "message")
                    + ", in order. They repeat their"
                    + " changes and their calls to other systems. Other services do not handle their messages twice.");
        else if (passed > 0)
            plan.add("Newer events of " + Sentences.count(passed, "subject")
                    + " have gone first, so their earlier events"
                    + " become dead letters. A second run would handle all of them in order.");
        return plan;
    }

    private void requireSafe(QueueCursors state) {
        if (again && state.role().saga() != null)
            throw new Refusal(queue + " belongs to a saga, whose steps cannot run again.");
        if (again && state.past().hasRandomIds())
            throw new Refusal("A handler of " + queue + " has published without stable ids, as from a list or with"
                    + " REQUIRES_NEW. A second run would let other services handle such messages twice.");
    }

    /** Returns for each publisher the time from which its archive can bring the messages. */
    private static Map<String, Instant> reachOf(QueueCursors state, Instant from) {
        var reach = new TreeMap<String, Instant>();
        state.bound().forEach(cursor -> {
            var begins = Collections.max(List.of(from, cursor.heard().archiveBegins()));
            for (var each : cursor.publishers())
                reach.merge(each, begins, BinaryOperator.maxBy(Comparator.naturalOrder()));
        });
        return reach;
    }

    private Object[] argumentsOf(Map.Entry<String, Instant> publisher) {
        return new Object[] {queue, queue, publisher.getKey(), publisher.getValue(), publisher.getValue()};
    }

    @Override
    Action action(String who, String why) {
        var about = "queue " + queue + " to " + (to == null ? "now" : QueueAudit.text(to)) + (again ? ", again" : "");
        return new Action(who, "subscriptions seek", about, why);
    }

    @Override
    QueueCursors apply(Service bound, QueueCursors state, Instant now) throws SQLException {
        var starts = new ArrayList<>(state.starts());
        if (to == null) {
            starts.replaceAll(each -> each.isUnbound() ? each : each.from(now, null));
            bound.update(START_NOW, EventLink.stampOf(now), queue);
            bound.update(END_WAITS, queue);
            return state.withStarts(starts).with(new QueueCursors.Consent(now, false), ANY_TIME);
        }
        requireSafe(state);
        starts.replaceAll(each ->
                each.isUnbound() ? each : (each.since() == null ? each.from(now, null) : each).withEventsSince(to));
        var earliest = reachOf(state, to).values().stream().min(Comparator.naturalOrder());
        bound.update(START_EARLIER, EventLink.stampOf(earliest.orElse(to)), queue);
        if (again) forgetHandled(bound, state, to);
        return state.withStarts(starts).with(new QueueCursors.Consent(now, again), to.minus(CLOCKS_DIFFER));
    }

    private void forgetHandled(Service bound, QueueCursors state, Instant from) throws SQLException {
        for (var each : reachOf(state, from).entrySet()) bound.update(FORGET_HANDLED, argumentsOf(each));
        bound.update(FORGET_PASSED, queue);
    }

    /** An event may pass before the instances know of a second run. It must then run again too, after its predecessors. */
    @Override
    public void run(String who, String why) throws SQLException {
        super.run(who, why);
        if (!again || to == null) return;
        try {
            Thread.sleep(INSTANCES_KNOW);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        forgetHandled(
                service,
                requireNonNull(service.store().cursors().read().of(queue)).state(),
                to);
    }
}
