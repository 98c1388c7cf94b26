package dev.tidings.internal.eventstore;

import dev.tidings.Personal;
import dev.tidings.Transaction;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.records.StateHash;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.spi.DatabaseOutage;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notices that {@code evolve} has changed since a snapshot, at a bounded cost. A probe names some events of the stream,
 * and has a hash of the states to which they lead: from the initial state, and from that of the snapshot. Thread-safe.
 */
record SnapshotProbes(EventLog log, EventCodec codec) {

    /** These are in each probe, so that the probe of a short stream misses nothing. */
    private static final int FIRST_EVENTS = 100;

    private static final int LONGEST_PAGE = 1_000;

    /** @param versions those of its events beyond the first ones */
    record Probe(int hash, List<Long> versions) {

        static final Probe NONE = new Probe(0, List.of());

        static Probe of(String text) {
            if (text.isEmpty()) return NONE;
            var numbers = Stream.of(text.split(" ", -1)).map(Long::valueOf).toList();
            return new Probe(numbers.getFirst().intValue(), numbers.subList(1, numbers.size()));
        }

        String text() {
            return hash + versions.stream().map(version -> " " + version).collect(Collectors.joining());
        }
    }

    /** The events of a stream up to a version. */
    record History(Transaction tx, StreamId stream, long version) {}

    /**
     * Returns the probe for a new snapshot.
     *
     * @param state a copy, which {@code evolve} may change
     * @param earlier the probe of the snapshot before
     * @param since the version of that snapshot; 0 for none
     */
    <C, S, E> Probe next(History history, Decider<C, S, E> decider, S state, Probe earlier, long since) {
        var sample = new EventSample();
        if (history.version() > FIRST_EVENTS) {
            read(history, 0, Math.min(since, FIRST_EVENTS), sample::add);
            for (long version : earlier.versions()) read(history, version - 1, version, sample::add);
            read(history, since, history.version(), sample::add);
        }
        return run(history, decider, state, sample.after(FIRST_EVENTS));
    }

    /** @param state a copy of the snapshot's state, which {@code evolve} may change */
    @SuppressWarnings("unchecked") // the stream has only events of this decider
    <C, S, E> Probe run(History history, Decider<C, S, E> decider, S state, List<Long> versions) {
        var fromStart = new Run<>(decider.evolve(), decider.initial());
        var fromSnapshot = new Run<>(decider.evolve(), state);
        BiConsumer<Long, Object> apply = (version, event) -> {
            fromStart.apply((E) event);
            if (version > FIRST_EVENTS) fromSnapshot.apply((E) event);
        };
        read(history, 0, Math.min(history.version(), FIRST_EVENTS), apply);
        for (long version : versions) read(history, version - 1, version, apply);
        return new Probe(Long.hashCode(StateHash.then(fromStart.hash, fromSnapshot.hash)), versions);
    }

    /** Returns whether the first event of a stream is still there, so that its state can be made again. */
    boolean canReplay(Transaction tx, StreamId stream) {
        var first = DatabaseOutage.ask(() -> log.read(tx.connection(), stream, 0, 1));
        return !first.isEmpty() && first.getFirst().version() == 1;
    }

    private void read(History history, long after, long upTo, BiConsumer<Long, Object> reader) {
        var tx = history.tx();
        for (long at = after; at < upTo; ) {
            long from = at;
            int limit = Math.clamp(upTo - from, 1, LONGEST_PAGE);
            List<EventRecord> page = DatabaseOutage.ask(() -> log.read(tx.connection(), history.stream(), from, limit));
            var reading = codec.toRead(page, tx::connection);
            for (var stored : page)
                if (stored.version() <= upTo)
                    reader.accept(stored.version(), codec.read(stored, reading).data());
            at = page.isEmpty() ? upTo : page.getLast().version();
        }
    }

    private static final class Run<S, E> {

        private final BiFunction<S, E, S> evolve;
        private S state;
        private long hash;

        Run(BiFunction<S, E, S> evolve, S state) {
            this.evolve = evolve;
            this.state = state;
            note(state);
        }

        /** A sample need not be a possible history, so a refusal is a result like any other. */
        void apply(E event) {
            try {
                state = evolve.apply(state, event);
                note(state);
            } catch (RuntimeException | AssertionError e) {
                note(null);
            }
        }

        /** The hash outlasts an erasure, so it leaves personal values out. */
        private void note(@Nullable Object result) {
            hash = StateHash.then(hash, StateHash.of(result, field -> !field.isAnnotationPresent(Personal.class)));
        }
    }
}
