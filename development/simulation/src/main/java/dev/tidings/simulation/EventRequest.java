package dev.tidings.simulation;

import dev.tidings.Transaction;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A transaction that appends events.
 *
 * @param parts how many events it appends
 * @param open how long the transaction stays open after its append
 */
record EventRequest(String id, String stream, int parts, Kind kind, Duration open) {

    /** The answer to a request whose events already exist. */
    static final long KNOWN = 0;

    private static final long NOT_DECIDED = -1;

    private static final Decider<EventRequest, Account, Entry> DECIDER = new Decider<>(
            new Account(0, Set.of()),
            (request, account) ->
                    account.requests().contains(request.id()) ? List.of() : request.entries(account.version()),
            Account::with);

    /** How a request appends, and whether it is repeated. */
    enum Kind {
        /** Appends with an id, and repeats until it gets an answer. */
        WITH_ID(true),
        /** Appends through a decider that knows earlier requests, and repeats until it gets an answer. */
        DECIDED(true),
        /** Appends once, event by event. It can commit without an answer. */
        AT_MOST_ONCE(false),
        /** Appends once and rolls back. */
        UNDONE(false);

        private final boolean isRepeated;

        Kind(boolean isRepeated) {
            this.isRepeated = isRepeated;
        }

        boolean isRepeated() {
            return isRepeated;
        }
    }

    /** The state of a stream. */
    private record Account(long version, Set<String> requests) {

        Account with(Entry entry) {
            var all = new HashSet<>(requests);
            all.add(entry.request());
            return new Account(version + 1, all);
        }
    }

    static StreamId streamId(String stream) {
        return StreamId.of("account", stream);
    }

    StreamId streamId() {
        return streamId(stream);
    }

    private List<Entry> entries(long decidedAt) {
        return IntStream.rangeClosed(1, parts)
                .mapToObj(part -> Entry.of(id, part, decidedAt))
                .toList();
    }

    /** @return the version of the stream after the append, or {@link #KNOWN} */
    long append(EventStore events, Transaction tx) {
        var entries = entries(NOT_DECIDED).stream().map(Record.class::cast).toList();
        return switch (kind) {
            case WITH_ID -> events.appendOnce(id, tx, streamId(), ExpectedVersion.any(), entries);
            case DECIDED -> {
                var decided = events.handle(tx, DECIDER, streamId(), this);
                yield decided.isEmpty() ? KNOWN : decided.getFirst().decidedAt() + decided.size();
            }
            case AT_MOST_ONCE, UNDONE -> {
                long version = 0;
                for (var entry : entries) {
                    var expected = version == 0 ? ExpectedVersion.any() : ExpectedVersion.exactly(version);
                    version = events.append(tx, streamId(), expected, List.of(entry));
                }
                yield version;
            }
        };
    }
}
