package dev.tidings.internal.eventstore;

import dev.tidings.Transaction;
import dev.tidings.UnavailableException;
import dev.tidings.eventstore.Boundary;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamConflictException;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.Tag;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.EventLog.TagQuery;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.List;
import java.util.stream.Collectors;

/** Loads the state for a {@link Decider}, lets it decide, and appends the new events. Thread-safe. */
final class Decisions {

    /** The store also ends a page at a size in bytes. The state is all that stays of a page. */
    private static final int LONGEST_PAGE = 1_000;

    /** The names on the wire, by the type of the events. */
    private static final ClassValue<List<String>> NAMES = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> events) {
            return MessageTypes.of(events).all().stream().map(MessageType::name).toList();
        }
    };

    private final EventLog log;
    private final EventCodec codec;
    private final StateSnapshots states;
    private final Appending appending;
    private volatile boolean areTagsComplete;

    Decisions(EventLog log, EventCodec codec, KeyedFormat format, Appending appending) {
        this.log = log;
        this.codec = codec;
        this.states = new StateSnapshots(log, format);
        this.appending = appending;
    }

    /** The append of the event store. */
    interface Appending {
        long append(Transaction tx, StreamId stream, ExpectedVersion expected, List<? extends Record> events);
    }

    /**
     * The state of a stream.
     *
     * @param kept the version of the last snapshot; 0 for none
     */
    private record Known<S>(S state, long version, long kept) {}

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
        if (snapshots != null && version / snapshots.every() > known.kept() / snapshots.every())
            states.keep(tx, stream, snapshots, version, decider.after(known.state(), events));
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
            state = after(tx, decider, state, page);
            if (!page.isEmpty()) version = page.getLast().version();
        } while (!EventLog.isLast(page, LONGEST_PAGE));
        return new Known<>(state, version, kept.version());
    }

    /** Gives stored events the tags of their elements: at the start, or else before the first decision by tags. */
    void completeTags() {
        if (areTagsComplete) return;
        var types = codec.typesWithTaggedElements();
        if (!types.isEmpty()) log.tagElements(types, this::tagsOf);
        areTagsComplete = true;
    }

    private List<String> tagsOf(EventRecord stored) {
        try {
            return EventTags.of((Record)
                    codec.read(stored, codec.toRead(List.of(stored), null)).data());
        } catch (UnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            return List.of(); // a decision that needs this event reports its fault
        }
    }

    /** Reading the boundary locks it, so the decision stays valid until the transaction ends. */
    <C, S, E> List<E> decide(
            Transaction tx, Decider<C, S, E> decider, Boundary<? extends E> boundary, StreamId stream, C command) {
        completeTags();
        var anyOf = boundary.anyOf().stream()
                .map(all -> all.stream().map(Tag::toString).toList())
                .toList();
        var query = new TagQuery(NAMES.get(boundary.events()), anyOf);
        S state = decider.initial();
        long position = 0;
        List<EventRecord> page;
        do {
            long after = position;
            page = DatabaseOutage.ask(() -> log.readTagged(tx.connection(), query, after, LONGEST_PAGE));
            state = after(tx, decider, state, page);
            if (!page.isEmpty()) position = page.getLast().position();
        } while (!EventLog.isLast(page, LONGEST_PAGE));
        var events = List.copyOf(decider.decide().apply(command, state));
        if (!events.isEmpty()) appending.append(tx, stream, ExpectedVersion.any(), records(events));
        return events;
    }

    @SuppressWarnings("unchecked") // the stream has only events of this decider
    private <C, S, E> S after(Transaction tx, Decider<C, S, E> decider, S state, List<EventRecord> events) {
        var reading = codec.toRead(events, tx::connection);
        return decider.after(
                state,
                events.stream()
                        .map(stored -> (E) codec.read(stored, reading).data())
                        .collect(Collectors.toList()));
    }

    private static List<Record> records(List<?> events) {
        return events.stream().map(Record.class::cast).toList();
    }
}
