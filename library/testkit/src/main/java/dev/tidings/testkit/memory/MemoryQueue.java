package dev.tidings.testkit.memory;

import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.QueueDepth;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * A queue with its readers, which take turns. Returned messages come first, in the order of their return, as in
 * RabbitMQ's quorum queues. If a message returns alone and the same reader gets it again, it comes after that reader's
 * other messages when the reader leaves. Guarded by itself.
 */
final class MemoryQueue {

    private final String name;
    private final boolean oneAtATime;
    private final Deque<Stored> returned = new ArrayDeque<>();
    private final Deque<Stored> fresh = new ArrayDeque<>();
    private final Deque<MemoryReader> readers = new ArrayDeque<>();
    private final Map<MemoryReader, BooleanSupplier> standingBy = new LinkedHashMap<>();
    private long next;

    /** @param oneAtATime whether only the first reader gets messages */
    MemoryQueue(String name, boolean oneAtATime) {
        this.name = name;
        this.oneAtATime = oneAtATime;
    }

    /** A message. It keeps its number when it returns. */
    record Stored(long number, IncomingMessage message, boolean redelivered) {}

    synchronized int waiting() {
        return returned.size() + fresh.size();
    }

    synchronized int purge() {
        int count = waiting();
        returned.clear();
        fresh.clear();
        return count;
    }

    synchronized QueueDepth depth() {
        return new QueueDepth(waiting(), readers.size());
    }

    synchronized void add(OutgoingMessage message) {
        var incoming = new IncomingMessage(
                name, message.exchange(), message.routingKey(), message.properties(), message.body());
        fresh.add(new Stored(next++, incoming, false));
        handOut();
    }

    /** @param isAlone whether the reader waits until the others have left */
    synchronized void join(MemoryReader reader, BooleanSupplier isAlone) {
        standingBy.put(reader, isAlone);
        handOut();
    }

    synchronized void leave(MemoryReader reader) {
        readers.remove(reader);
        standingBy.remove(reader);
        handOut();
    }

    /** Removes a reader. First returns its unsettled messages in delivery order, then delivers to the other readers. */
    synchronized void leave(MemoryReader reader, Collection<Stored> unsettled) {
        readers.remove(reader);
        standingBy.remove(reader);
        for (var stored : unsettled) returned.add(again(stored));
        handOut();
    }

    synchronized void giveBack(Stored stored) {
        returned.add(again(stored));
        handOut();
    }

    private static Stored again(Stored stored) {
        return new Stored(stored.number(), stored.message(), true);
    }

    /** Delivers waiting messages to readers with room, in turn. */
    synchronized void handOut() {
        for (var each = standingBy.entrySet().iterator(); each.hasNext(); ) {
            var waiting = each.next();
            if (!readers.isEmpty() && waiting.getValue().getAsBoolean()) continue;
            readers.add(waiting.getKey());
            each.remove();
        }
        if (oneAtATime) {
            var active = readers.peekFirst();
            if (active != null) while (offerNext(active)) {}
            return;
        }
        List<MemoryReader> full = new ArrayList<>();
        while (waiting() > 0 && !readers.isEmpty()) {
            var reader = readers.removeFirst();
            if (offerNext(reader)) readers.addLast(reader);
            else full.add(reader);
        }
        readers.addAll(full);
    }

    private boolean offerNext(MemoryReader reader) {
        var line = returned.isEmpty() ? fresh : returned;
        var next = line.peekFirst();
        if (next == null || !reader.offer(next)) return false;
        line.removeFirst();
        return true;
    }
}
