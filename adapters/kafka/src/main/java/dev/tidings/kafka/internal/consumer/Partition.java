package dev.tidings.kafka.internal.consumer;

import dev.tidings.kafka.internal.client.Checkpoint;
import dev.tidings.kafka.internal.client.Topic;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The fetched records of one partition, for as long as this instance owns it. A record waits, is delivered, and is then
 * settled or returned. The lock of {@link Dispatcher} guards it, except for {@link #isOpen}.
 */
final class Partition {
    private enum State {
        OWNED,
        /** Delivers no more, and waits for the last acks. */
        LEAVING,
        CLOSED
    }

    private final Topic topic;
    private final int number;
    private final ArrayDeque<Fetched> waiting = new ArrayDeque<>();
    private final NavigableMap<Long, Fetched> returned = new TreeMap<>();
    private final Set<Long> unsettled = new LinkedHashSet<>(); // delivered or returned, in ascending order
    private final NavigableMap<Long, Long> settledBefore = new TreeMap<>(); // ranges of the former owner
    private volatile State state = State.OWNED;
    private long waitingBytes;
    private long fetchedTo;

    /** Records below it may have been delivered, here or by a former owner. */
    private long deliveredTo;

    /** The committed mark. */
    private long mark;

    private long fence = Long.MAX_VALUE;

    Partition(Topic topic, int number, Checkpoint start) {
        this.topic = topic;
        this.number = number;
        this.fetchedTo = start.offset();
        this.deliveredTo = start.mark();
        this.mark = start.mark();
        for (var range : start.settled()) settledBefore.put(range.from(), range.to());
    }

    Topic topic() {
        return topic;
    }

    TopicPartition id() {
        return new TopicPartition(topic.name(), number);
    }

    /**
     * Takes the records that the queue wants.
     *
     * @param to the offset of the next fetch. Offsets below it without a record count as settled
     */
    void fetched(List<Fetched> records, long to) {
        for (var record : records) {
            var range = settledBefore.floorEntry(record.offset());
            if (record.offset() < fetchedTo || (range != null && record.offset() < range.getValue())) continue;
            waiting.add(record);
            waitingBytes += record.bytes();
        }
        fetchedTo = Math.max(fetchedTo, to);
    }

    int waiting() {
        return waiting.size();
    }

    long waitingBytes() {
        return waitingBytes;
    }

    long fetchedTo() {
        return fetchedTo;
    }

    /** Returns the first offset that this owner has neither delivered nor passed. */
    long next() {
        return waiting.isEmpty() ? fetchedTo : waiting.getFirst().offset();
    }

    /** A record that leaves for a consumer. */
    record Taken(Fetched record, boolean isRedelivered) {}

    /** Returns null if no record may be delivered now. */
    @Nullable
    Taken take() {
        if (state != State.OWNED) return null;
        var again = returned.pollFirstEntry();
        if (again != null) return new Taken(again.getValue(), true);
        if (waiting.isEmpty() || next() >= mark || isFenced()) return null;
        var record = waiting.removeFirst();
        waitingBytes -= record.bytes();
        unsettled.add(record.offset());
        var taken = new Taken(record, record.offset() < deliveredTo);
        deliveredTo = Math.max(deliveredTo, record.offset() + 1);
        return taken;
    }

    void settle(long offset) {
        unsettled.remove(offset);
    }

    void giveBack(Fetched record) {
        returned.put(record.offset(), record);
    }

    /** Returns whether consumers hold records. */
    boolean isBusy() {
        return unsettled.size() > returned.size();
    }

    long mark() {
        return mark;
    }

    void marked(long committed) {
        mark = committed;
    }

    /** Returns whether deliveries wait for the next commit. */
    boolean isAtMark() {
        return !isLeaving() && !waiting.isEmpty() && next() >= mark;
    }

    /** Returns whether the mark of a former owner lies beyond the fetched records. */
    boolean suspectsUnfetched() {
        return deliveredTo > fetchedTo;
    }

    /** No former owner can have delivered a record that is not written yet. */
    void endsAt(long end) {
        deliveredTo = Math.min(deliveredTo, Math.max(end, fetchedTo));
    }

    /** Holds back the records from this offset on. */
    void fence(long offset) {
        fence = offset;
    }

    boolean isFenced() {
        return !waiting.isEmpty() && next() >= fence;
    }

    /** @param wantedMark 0 for the exact one */
    Checkpoint checkpoint(long wantedMark) {
        long next = next();
        long offset = unsettled.isEmpty() ? next : unsettled.iterator().next();
        var settled = new ArrayList<Checkpoint.Range>();
        long from = offset;
        for (long open : unsettled) {
            if (from < open) settled.add(new Checkpoint.Range(from, open));
            from = open + 1;
        }
        if (from < next) settled.add(new Checkpoint.Range(from, next));
        settledBefore.values().removeIf(to -> to <= next);
        settledBefore.forEach((first, to) -> settled.add(new Checkpoint.Range(Math.max(first, next), to)));
        return new Checkpoint(offset, Math.max(wantedMark, deliveredTo), settled);
    }

    void leave() {
        if (state == State.OWNED) state = State.LEAVING;
    }

    boolean isLeaving() {
        return state != State.OWNED;
    }

    /** Closes all deliveries in one step, so that none can overtake an earlier one. */
    void close() {
        state = State.CLOSED;
    }

    boolean isOpen() {
        return state != State.CLOSED;
    }
}
