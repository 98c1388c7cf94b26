package dev.tidings.internal.consumer.intake;

import static dev.tidings.internal.consumer.intake.UnhandledCopies.fromStore;
import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.EventLink;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import org.jspecify.annotations.Nullable;

/** Builds the question to the inbox for each message of one queue, and knows when it needs none. Thread-safe. */
final class InboxQuestions {

    private final String queue;
    private final InboxMemory memory;
    private final QueueOrder order;
    private final JustHandled handled = new JustHandled();

    InboxQuestions(String queue, InboxMemory memory, QueueOrder order) {
        this.queue = queue;
        this.memory = memory;
        this.order = order;
    }

    /** Returns the question for a decoded message. It may first tell the store of events from before the start. */
    Inbox.Sought about(InboundMessage inbound, Message<?> message) throws InterruptedException {
        var key = memory.keyOf(queue, message);
        if (order.placeOf(inbound) == null) return Inbox.Sought.of(key);
        var link = order.linkOf(inbound);
        if (link == null) return new Inbox.Sought(key, message.subject());
        return fromStore(() -> {
            var predecessors = requireNonNull(order.predecessors());
            predecessors.received(link.own());
            predecessors.notePassing(inbound, link, message.source());
            var predecessor = predecessors.of(inbound, link);
            var server = memory.server();
            var mark = new CurrentServer.Mark(predecessor == null ? server.last() : server.ask(), predecessor != null);
            inbound.serverMark(mark);
            return about(key, link, predecessor, mark.server());
        });
    }

    /** Returns the question for a delivery that nobody has decoded. It lacks a subject that only the body has. */
    Inbox.Sought beforeDecoding(InboundMessage inbound, InboxKey key) {
        var link = order.linkOf(inbound);
        if (link == null) return Inbox.Sought.of(key);
        return about(
                key,
                link,
                requireNonNull(order.predecessors()).of(inbound, link),
                memory.server().last());
    }

    private Inbox.Sought about(
            InboxKey key, EventLink link, Predecessors.@Nullable Predecessor predecessor, long server) {
        if (predecessor == null) return new Inbox.Sought(key, link.subject());
        boolean isDone = handled.has(
                link.subject(), key.source().toString(), predecessor.entry().id(), versionOn(server));
        return new Inbox.Sought(
                key, link.subject(), isDone ? null : predecessor.keyIn(memory.inbox(), queue, key.source()));
    }

    private long versionOn(long server) {
        return requireNonNull(order.predecessors()).version()
                + server * 0x9e3779b97f4a7c15L; // small changes must not cancel out
    }

    /** Returns whether this instance knows that no earlier message holds up the sought one. */
    boolean isNext(InboundMessage inbound, Inbox.Sought sought) {
        if (sought.subject() == null) return true;
        var link = order.linkOf(inbound);
        if (link == null || order.isAsked() || sought.predecessor() != null) return false;
        var predecessors = requireNonNull(order.predecessors());
        return predecessors.of(inbound, link) != null || predecessors.isFirstOfAll(link);
    }

    boolean isOvertaken(InboundMessage inbound, Message<?> message) throws InterruptedException {
        var link = order.linkOf(inbound);
        if (link == null || order.placeOf(inbound) == null) return false;
        return fromStore(() -> requireNonNull(order.predecessors()).isOvertaken(link, message.source()));
    }

    void committed(InboundMessage inbound, Message<?> message) {
        if (order.predecessors() != null)
            handled.add(message, versionOn(inbound.serverMark().server()));
    }

    /** Lets an event go on without its predecessor, unless the queue is owed that one or has just got it. */
    Admission admitOverdue(InboundMessage inbound, Message<?> message) throws InterruptedException {
        var link = order.linkOf(inbound);
        if (link == null) return Admission.HANDLE;
        var predecessors = requireNonNull(order.predecessors());
        var predecessor = predecessors.of(inbound, link);
        return fromStore(() -> {
            if (predecessor == null) {
                predecessors.noteGivenUp(link, message.source());
                return Admission.HANDLE;
            }
            var sought = Inbox.Sought.of(predecessor.keyIn(memory.inbox(), queue, message.source()));
            var known = memory.looks().look(sought);
            if (known == DeduplicationResult.UNSEEN) {
                if (predecessor.isOwed()) return new Admission.PredecessorMissing(predecessor.entry(), false);
                predecessors.noteGivenUp(link, message.source());
                known = memory.looks().look(sought); // one that has come before the note does not find it
            }
            return known == DeduplicationResult.WAITING
                    ? new Admission.PredecessorMissing(predecessor.entry(), true)
                    : Admission.HANDLE;
        });
    }
}
