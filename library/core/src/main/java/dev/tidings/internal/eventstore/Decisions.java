package dev.tidings.internal.eventstore;

import dev.tidings.ConfigurationException;
import dev.tidings.Transaction;
import dev.tidings.eventstore.Boundary;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamConflictException;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.Tag;
import dev.tidings.internal.eventstore.SnapshotProbes.History;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.EventLog.TagQuery;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Loads the state for a {@link Decider}, lets it decide, and appends the new events. Thread-safe. */
final class Decisions {

    /** The store also ends a page at a size in bytes. The state is all that stays of a page. */
    private static final int LONGEST_PAGE = 1_000;

    private static final ClassValue<Family> FAMILIES = new ClassValue<>() {
        @Override
        protected Family computeValue(Class<?> events) {
            var types = MessageTypes.of(events).all();
            return new Family(
                    types.stream().map(MessageType::name).toList(),
                    types.stream()
                            .flatMap(type -> EventTags.namesIn(type.dataClass()))
                            .collect(Collectors.toSet()));
        }
    };

    /** The events of a boundary: their names on the wire, and the names of their tags. */
    private record Family(List<String> names, Set<String> tags) {}

    private final EventLog log;
    private final EventCodec codec;
    private final StateSnapshots states;
    private final StoredTags tags;
    private final Appending appending;

    Decisions(EventLog log, EventCodec codec, KeyedFormat format, StoredTags tags, Appending appending) {
        this.log = log;
        this.codec = codec;
        this.states = new StateSnapshots(log, format, new SnapshotProbes(log, codec));
        this.tags = tags;
        this.appending = appending;
    }

    /** The append of the event store. */
    interface Appending {
        long append(Transaction tx, StreamId stream, ExpectedVersion expected, List<? extends Record> events);
    }

    /**
     * The state of a stream.
     *
     * @param kept the last snapshot
     */
    private record Known<S>(S state, long version, StateSnapshots.Snapshot<S> kept) {}

    <C, S, E> List<E> decide(Transaction tx, Decider<C, S, E> decider, StreamId stream, C command) {
        try {
            return decideOnce(tx, decider, stream, command);
        } catch (StreamConflictException e) {
            DatabaseOutage.ask(() -> {
                log.lock(tx.connection(), stream);
                return null;
            });
            return decideOnce(tx, decider, stream, command);
        }
    }

    private <C, S, E> List<E> decideOnce(Transaction tx, Decider<C, S, E> decider, StreamId stream, C command) {
        var known = load(tx, decider, stream);
        var events = List.copyOf(decider.decide().apply(command, known.state()));
        if (events.isEmpty()) return events;
        long version = appending.append(tx, stream, ExpectedVersion.exactly(known.version()), records(events));
        var snapshots = decider.snapshots();
        if (snapshots != null && version / snapshots.every() > known.kept().version() / snapshots.every())
            states.keep(new History(tx, stream, version), decider, decider.after(known.state(), events), known.kept());
        return events;
    }

    private <C, S, E> Known<S> load(Transaction tx, Decider<C, S, E> decider, StreamId stream) {
        var kept = states.last(tx, decider, stream);
        S state = kept.state();
        long version = kept.version();
        List<EventRecord> page;
        do {
            long after = version;
            page = DatabaseOutage.ask(() -> log.read(tx.connection(), stream, after, LONGEST_PAGE));
            state = after(tx, decider, state, page, event -> true);
            if (!page.isEmpty()) version = page.getLast().version();
        } while (!EventLog.isLast(page, LONGEST_PAGE));
        return new Known<>(state, version, kept);
    }

    /** Reading the boundary locks it, so the decision stays valid until the transaction ends. */
    <C, S, E> List<E> decide(
            Transaction tx, Decider<C, S, E> decider, Boundary<? extends E> boundary, StreamId stream, C command) {
        var family = FAMILIES.get(boundary.events());
        for (var all : boundary.anyOf())
            for (var tag : all)
                if (!family.tags().contains(tag.name()))
                    throw new ConfigurationException(
                            "No component of " + boundary.events().getName() + " has @Tagged(\"" + tag.name()
                                    + "\"), so the boundary would miss its events. Add the mark, or correct the name.");
        tags.complete();
        var anyOf = boundary.anyOf().stream()
                .map(all -> all.stream().map(Tag::toString).toList())
                .toList();
        var query = new TagQuery(family.names(), anyOf);
        S state = decider.initial();
        long position = 0;
        List<EventRecord> page;
        do {
            long after = position;
            page = DatabaseOutage.ask(() -> log.readTagged(tx.connection(), query, after, LONGEST_PAGE));
            state = after(tx, decider, state, page, event -> EventTags.isIn(boundary, (Record) event));
            if (!page.isEmpty()) position = page.getLast().position();
        } while (!EventLog.isLast(page, LONGEST_PAGE));
        var events = List.copyOf(decider.decide().apply(command, state));
        if (!events.isEmpty()) appending.append(tx, stream, ExpectedVersion.any(), records(events));
        return events;
    }

    @SuppressWarnings("unchecked") // the stream has only events of this decider
    private <C, S, E> S after(
            Transaction tx, Decider<C, S, E> decider, S state, List<EventRecord> events, Predicate<E> counts) {
        var reading = codec.toRead(events, tx::connection);
        return decider.after(
                state,
                events.stream()
                        .map(stored -> (E) codec.read(stored, reading).data())
                        .filter(counts)
                        .collect(Collectors.toList()));
    }

    private static List<Record> records(List<?> events) {
        return events.stream().map(Record.class::cast).toList();
    }
}
