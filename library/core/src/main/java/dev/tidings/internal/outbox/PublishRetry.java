package dev.tidings.internal.outbox;

import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.text.OrderKey;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * Decides how long a row is held in the database after a failed publish. Only a row with an obstacle of its own is
 * held, so that others need not wait for it. If the broker is away, all rows wait in the relay.
 */
final class PublishRetry {

    static final String BEHIND = "behind an earlier message of its subject";

    private static final Duration FIRST = Duration.ofSeconds(1);
    /** After this time without an answer on a working connection, the cause is the queue of the row. */
    private static final Duration LONG = Duration.ofSeconds(4);

    private static final Duration LONGEST = Duration.ofSeconds(60);

    /** A stalled connection ends sooner, and the bytes on their way with it. */
    static final Duration LATE_COPY = Duration.ofSeconds(30);

    private PublishRetry() {}

    /**
     * Returns whether a copy of a message may arrive after later messages of its subject, if another instance sends those.
     * A connection that has ended soon after the publish has not stalled.
     */
    static boolean mayStillArrive(PendingMessage message, PublishOutcome outcome, boolean connected) {
        return outcome instanceof PublishOutcome.Unknown(var waited)
                && waited.isPositive()
                && (connected || waited.compareTo(LONG) > 0)
                && OrderKey.realSubject(message.subject()) != null;
    }

    /** Returns the rows that must stay, because an earlier row of their subject is held and not among these. */
    static List<OutboxRecord> behindOthers(List<OutboxRecord> rows) {
        var here = new HashSet<OutboxRecord.Key>();
        var behind = new ArrayList<OutboxRecord>();
        for (var row : rows) { // rows of one subject come in the order of their ids
            var before = OrderKey.realSubject(row.pending().subject()) == null ? null : row.behind();
            if (before == null || here.contains(new OutboxRecord.Key(row.lane(), before))) here.add(row.key());
            else behind.add(row);
        }
        return behind;
    }

    static OutboxRecord.Held behind(OutboxRecord row) {
        return new OutboxRecord.Held(row.key(), new OutboxRecord.Wait.Behind(), BEHIND);
    }

    /**
     * Returns how to hold a row, or empty if the relay retries it as soon as the broker accepts messages.
     *
     * @param patience the age at which a reply without a queue is given up
     */
    static Optional<OutboxRecord.Held> after(
            OutboxRecord row, PublishOutcome outcome, boolean connected, Duration patience) {
        return switch (outcome) {
            case PublishOutcome.Confirmed() -> Optional.empty();
            case PublishOutcome.NotSent(var reason) -> Optional.empty();
            case PublishOutcome.Unknown(var waited) -> {
                var reason = "no answer within " + waited.toSeconds() + " s";
                if (connected) yield waited.compareTo(LONG) > 0 ? Optional.of(held(row, reason)) : Optional.empty();
                // The lane goes to another instance now.
                yield mayStillArrive(row.pending(), outcome, false)
                        ? Optional.of(new OutboxRecord.Held(row.key(), new OutboxRecord.Wait.For(LATE_COPY), reason))
                        : Optional.empty();
            }
            case PublishOutcome.Unroutable(var exchange, var key) ->
                Optional.of(
                        isReplyToSaga(exchange, key) && row.age().compareTo(patience) > 0
                                ? givenUp(row, key, patience)
                                : held(row, unroutable(exchange, key)));
            case PublishOutcome.Refused(var reason) -> Optional.of(held(row, reason));
        };
    }

    /** An event or a command for a queue keeps waiting, and keeps its place in the order. */
    private static boolean isReplyToSaga(String exchange, String queue) {
        return exchange.isEmpty() && queue.startsWith("saga.") && queue.endsWith(".replies");
    }

    private static String unroutable(String exchange, String key) {
        return exchange.isEmpty()
                ? "there is no queue " + key
                : "no queue is bound to exchange " + exchange + " for routing key " + key;
    }

    /** Gives up a reply whose queue has been missing for long, so that it does not hold up others. */
    private static OutboxRecord.Held givenUp(OutboxRecord row, String queue, Duration patience) {
        return new OutboxRecord.Held(
                row.key(),
                new OutboxRecord.Wait.ForAPerson(),
                "given up after " + inWords(patience) + ": there is no queue " + queue);
    }

    private static String inWords(Duration time) {
        if (time.toMinutes() == 0) return time.toSeconds() + " s";
        return time.toHours() == 0 || time.toMinutesPart() > 0 ? time.toMinutes() + " min" : time.toHours() + " h";
    }

    private static OutboxRecord.Held held(OutboxRecord row, String reason) {
        var grown = FIRST.multipliedBy(1L << Math.min(row.attempts(), 10));
        var delay = grown.compareTo(LONGEST) < 0 ? grown : LONGEST;
        return new OutboxRecord.Held(row.key(), new OutboxRecord.Wait.For(delay), reason);
    }
}
