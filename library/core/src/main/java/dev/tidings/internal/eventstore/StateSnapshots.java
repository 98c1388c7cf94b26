package dev.tidings.internal.eventstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.StoreException;
import dev.tidings.Transaction;
import dev.tidings.UnavailableException;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.Snapshots;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.StreamState;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.DatabaseOutage;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the snapshots of deciders. A snapshot is a cache: if it would not give the same state as the events,
 * the decider reads the events. Thread-safe.
 */
final class StateSnapshots {

    private static final Logger warnings = LoggerFactory.getLogger(Snapshots.class);

    private final EventLog log;
    private final KeyedFormat format;

    /** Cached, because a fingerprint needs reflection, and each decision uses one. */
    private final Map<Snapshots<?>, String> shapes = new ConcurrentHashMap<>();

    private final Set<Class<?>> reported = ConcurrentHashMap.newKeySet();

    StateSnapshots(EventLog log, KeyedFormat format) {
        this.log = log;
        this.format = format;
    }

    /** The state of a stream at a version. */
    record Snapshot<S>(S state, long version) {}

    /** Returns the stream's snapshot, or the initial state at version 0. */
    <C, S, E> Snapshot<S> last(Transaction tx, Decider<C, S, E> decider, StreamId stream) {
        var snapshots = decider.snapshots();
        if (snapshots == null) return new Snapshot<>(decider.initial(), 0);
        var found = DatabaseOutage.ask(() -> log.state(tx.connection(), stream, shapeOf(snapshots)));
        if (found == null) return new Snapshot<>(decider.initial(), 0);
        var state = unlessUnfit(snapshots, stream, "read", () -> read(tx, snapshots, found.text()));
        return state == null
                ? new Snapshot<>(decider.initial(), 0)
                : new Snapshot<>(snapshots.state().cast(state), found.version());
    }

    /** Returns null if a person in it is erased. The events then tell what remains of the state. */
    private @Nullable Record read(Transaction tx, Snapshots<?> snapshots, String text) {
        var reading = format.in(tx::connection).reading(() -> Stream.of(text));
        return reading.lacksKey()
                ? null
                : reading.decodeData(text, snapshots.state().asSubclass(Record.class));
    }

    <S> void keep(Transaction tx, StreamId stream, Snapshots<S> snapshots, long version, S state) {
        var text = unlessUnfit(snapshots, stream, "written", () -> written(tx, snapshots, (Record) state));
        if (text == null) return;
        DatabaseOutage.ask(() -> {
            log.keep(tx.connection(), stream, new StreamState(version, shapeOf(snapshots), text));
            return null;
        });
    }

    /** Returns null if a person in the state has been erased meanwhile. */
    private @Nullable String written(Transaction tx, Snapshots<?> snapshots, @Nullable Record state) {
        if (state == null) throw new IllegalArgumentException("the state is null");
        var text = format.in(tx::connection).encodeData(state);
        var again = read(tx, snapshots, text);
        if (again == null) return null;
        if (!EqualStates.are(state, again) || !UTF_8.newEncoder().canEncode(text))
            throw new IllegalArgumentException("the state does not read back equal");
        return text;
    }

    /** Returns null if the step fails because of the state. A failure of the database ends the transaction. */
    private <R> @Nullable R unlessUnfit(
            Snapshots<?> snapshots, StreamId stream, String done, Supplier<@Nullable R> step) {
        try {
            return step.get();
        } catch (UnavailableException | StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            if (reported.add(snapshots.state()))
                warnings.warn(
                        "snapshot cannot be {}, state={} stream={}; commands read the events instead, which is slower."
                                + " This is logged once: {}",
                        done,
                        snapshots.state().getName(),
                        stream,
                        LogText.of(e));
            return null;
        }
    }

    private String shapeOf(Snapshots<?> snapshots) {
        return shapes.computeIfAbsent(snapshots, StateShape::of);
    }
}
