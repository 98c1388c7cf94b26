package dev.tidings.internal.consumer.intake;

import dev.tidings.Correlation;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Asks the inbox about the deliveries that wait for a thread, in a query that runs anyway (ADR 30). It takes their keys
 * from the transport, because only their own thread may decode them. An answer counts only if the decoded message has
 * that key, if the answer is young, and if this instance has not handled a copy since. Thread-safe.
 */
final class LookAhead implements SharedInboxQuery.Followers {

    /** Within this time, a copy may take effect in another instance, and the handler still runs and rolls back. */
    static final Duration LONGEST_AGE = Duration.ofMillis(100);

    private static final int SLOTS = 1_024;

    private final String queue;
    private final InboxMemory memory;
    private final InboxQuestions questions;
    private final IntFunction<List<InboundMessage>> waiting;
    /** Counts the ended turns by the hash of their id. A collision costs a query. */
    private final AtomicIntegerArray turns = new AtomicIntegerArray(SLOTS);

    /** @param waiting returns the first waiting deliveries, up to a number */
    LookAhead(String queue, InboxMemory memory, InboxQuestions questions, IntFunction<List<InboundMessage>> waiting) {
        this.queue = queue;
        this.memory = memory;
        this.questions = questions;
        this.waiting = waiting;
    }

    /** The question about a delivery, with the time, the ended turns and the server from before its query. */
    record Early(SharedInboxQuery.Asked asked, long at, int turns, long server) {}

    @Override
    public void addTo(List<SharedInboxQuery.Asked> query, int most) {
        long now = memory.environment().nanoTime();
        for (var inbound : waiting.apply(most)) {
            if (query.size() >= most) return;
            var key =
                    inbound.early() != null || inbound.redelivered() || inbound.claim() != null ? null : keyOf(inbound);
            if (key == null) continue;
            var asked = new SharedInboxQuery.Asked(questions.beforeDecoding(inbound, key), null);
            inbound.early(new Early(
                    asked, now, turns.get(slotOf(key.id())), memory.server().last()));
            query.add(asked);
        }
    }

    /** Accepts only plain values, because one that the database refuses would fail the query of all. */
    private @Nullable InboxKey keyOf(InboundMessage inbound) {
        var properties = inbound.incoming().properties();
        var id = properties.messageId();
        var source = properties.appId();
        if (id == null || source == null || !Correlation.isValidId(id) || !Correlation.isValidId(source)) return null;
        var born = TimeOrderedIds.timeOf(id);
        var time = born == null ? properties.timestamp() : born;
        if (time == null || !time.isAfter(Instant.EPOCH) || time.getEpochSecond() > Integer.MAX_VALUE * 2L) return null;
        try {
            return new InboxKey(memory.inbox().consumerOf(queue, properties.type()), new URI(source), id, time);
        } catch (URISyntaxException e) {
            return null;
        }
    }

    /** Returns whether an earlier query has found the message new. Call it in the message's turn. */
    boolean isUnseen(InboundMessage inbound, Inbox.Sought sought) throws InterruptedException {
        var early = inbound.early();
        var key = sought.key();
        if (early == null || !covers(early.asked().message(), sought)) return false;
        if (sought.predecessor() != null
                && early.server() != inbound.serverMark().server()) return false;
        return memory.looks().answerOf(early.asked()) == DeduplicationResult.UNSEEN
                && turns.get(slotOf(key.id())) == early.turns()
                && memory.environment().nanoTime() - early.at() <= LONGEST_AGE.toNanos();
    }

    private static boolean covers(Inbox.Sought asked, Inbox.Sought sought) {
        return covers(asked.key(), sought.key())
                && (sought.subject() == null || sought.subject().equals(asked.subject()))
                && (sought.predecessor() == null || sought.predecessor().equals(asked.predecessor()));
    }

    /** A timestamp is cut to seconds. An earlier time is forgotten sooner, so its answer also holds for the later one. */
    private static boolean covers(InboxKey asked, InboxKey key) {
        if (!asked.id().equals(key.id())
                || !asked.consumer().equals(key.consumer())
                || !asked.source().toString().equals(key.source().toString())) return false;
        return asked.time().equals(key.time())
                || (TimeOrderedIds.timeOf(key.id()) == null && asked.time().isBefore(key.time()));
    }

    /** Notes that a message may have taken effect, before a copy of it gets its turn. */
    void turnEnded(String id) {
        turns.incrementAndGet(slotOf(id));
    }

    private static int slotOf(String id) {
        return Math.floorMod(id.hashCode(), SLOTS);
    }
}
