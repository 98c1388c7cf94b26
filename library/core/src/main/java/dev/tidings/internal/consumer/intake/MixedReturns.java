package dev.tidings.internal.consumer.intake;

import dev.tidings.internal.store.ChainPlace;
import dev.tidings.spi.Environment;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The events without a link that several readers have given back when their queue changed to one reader (ADR 56). The
 * broker has lost their order, so the store sorts them by their times. Thread-safe.
 */
public final class MixedReturns {

    /** The first event of a subject waits so long for older ones. */
    private static final Duration GATHERS = Duration.ofSeconds(5);

    /** Leaves the store time to take an event before the first one is due. */
    private static final Duration SORTS = Duration.ofSeconds(3);

    static final Failure WAIT = Postponement.note(
            0, "it waits for older events that other instances have given back; this is not an attempt", GATHERS);

    private final Environment environment;
    private final Map<Key, Seen> subjects = new HashMap<>(); // guarded by this

    private record Key(String publisher, String subject) {}

    /** @param ids by stamp */
    private record Seen(long since, TreeMap<Long, String> ids) {}

    /** Where an event belongs among those that have come so far. */
    sealed interface Rank {

        record First() implements Rank {}

        record Later() implements Rank {}

        /** The other event has the same time, or is newer and may have begun. */
        record Unknown(String otherId) implements Rank {}
    }

    public MixedReturns(Environment environment) {
        this.environment = environment;
    }

    /** A repeated call for one event does not take it for another. */
    synchronized Rank add(String subject, ChainPlace place, String id) {
        long now = environment.nanoTime();
        var seen = subjects.computeIfAbsent(new Key(place.publisher(), subject), key -> new Seen(now, new TreeMap<>()));
        var same = seen.ids().putIfAbsent(place.stamp(), id);
        if (same != null && !same.equals(id)) return new Rank.Unknown(same);
        var newer = seen.ids().higherEntry(place.stamp());
        if (newer != null && now - seen.since() > SORTS.toNanos()) return new Rank.Unknown(newer.getValue());
        return seen.ids().firstKey() == place.stamp() ? new Rank.First() : new Rank.Later();
    }
}
