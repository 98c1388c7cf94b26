package dev.tidings.internal.eventstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.tidings.StoreException;
import dev.tidings.Transaction;
import dev.tidings.UnavailableException;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.Snapshots;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.eventstore.SnapshotProbes.History;
import dev.tidings.internal.eventstore.SnapshotProbes.Probe;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.StreamState;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.DatabaseOutage;
import java.lang.ref.WeakReference;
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

    private static final int MOST_PROBED = 10_000;

    private final EventLog log;
    private final KeyedFormat format;
    private final SnapshotProbes probes;

    /** Spares the probe while a stream keeps its snapshot and its decider. */
    private final Map<StreamId, Probed> probed = new ConcurrentHashMap<>();

    /** Cached, because a fingerprint needs reflection, and each decision uses one. */
    private final Map<Snapshots<?>, String> shapes = new ConcurrentHashMap<>();

    private final Set<Class<?>> reported = ConcurrentHashMap.newKeySet();

    StateSnapshots(EventLog log, KeyedFormat format, SnapshotProbes probes) {
        this.log = log;
        this.format = format;
        this.probes = probes;
    }

    /** The state of a stream at a version. */
    record Snapshot<S>(S state, long version, Probe probe) {}

    private record Probed(WeakReference<Object> evolve, long version, Probe probe) {}

    /** Returns the stream's snapshot, or the initial state at version 0. */
    <C, S, E> Snapshot<S> last(Transaction tx, Decider<C, S, E> decider, StreamId stream) {
        var none = new Snapshot<>(decider.initial(), 0, Probe.NONE);
        var snapshots = decider.snapshots();
        if (snapshots == null) return none;
        var found = DatabaseOutage.ask(() -> log.state(tx.connection(), stream, shapeOf(snapshots)));
        if (found == null) return none;
        var history = new History(tx, stream, found.version());
        var state = unlessUnfit(
                snapshots,
                stream,
                "read",
                () -> isCurrent(history, decider, found) ? read(tx, snapshots, found.text()) : null);
        return state == null
                ? none
                : new Snapshot<>(snapshots.state().cast(state), found.version(), Probe.of(found.probe()));
    }

    private <C, S, E> boolean isCurrent(History history, Decider<C, S, E> decider, StreamState found) {
        var probe = Probe.of(found.probe());
        var known = probed.get(history.stream());
        if (known != null
                && known.evolve().refersTo(decider.evolve())
                && known.version() == found.version()
                && known.probe().equals(probe)) return true;
        var snapshots = requireNonNull(decider.snapshots());
        var copy = read(history.tx(), snapshots, found.text());
        if (copy == null) return false;
        if (!probes.run(history, decider, snapshots.state().cast(copy), probe.versions())
                .equals(probe)) return !probes.canReplay(history.tx(), history.stream());
        note(history, decider, probe);
        return true;
    }

    private void note(History history, Decider<?, ?, ?> decider, Probe probe) {
        if (probed.size() >= MOST_PROBED) probed.clear();
        probed.put(history.stream(), new Probed(new WeakReference<>(decider.evolve()), history.version(), probe));
    }

    /** Returns null if a person in it is erased. The events then tell what remains of the state. */
    private @Nullable Record read(Transaction tx, Snapshots<?> snapshots, String text) {
        var reading = format.in(tx::connection).reading(() -> Stream.of(text));
        return reading.lacksKey()
                ? null
                : reading.decodeData(text, snapshots.state().asSubclass(Record.class));
    }

    <C, S, E> void keep(History history, Decider<C, S, E> decider, S state, Snapshot<S> earlier) {
        var snapshots = requireNonNull(decider.snapshots());
        var next = unlessUnfit(snapshots, history.stream(), "written", () -> written(history, decider, state, earlier));
        if (next == null) return;
        DatabaseOutage.ask(() -> {
            log.keep(history.tx().connection(), history.stream(), next);
            return null;
        });
    }

    /** Returns null if a person in the state has been erased meanwhile. */
    private <C, S, E> @Nullable StreamState written(
            History history, Decider<C, S, E> decider, @Nullable S state, Snapshot<S> earlier) {
        if (state == null) throw new IllegalArgumentException("the state is null");
        var snapshots = requireNonNull(decider.snapshots());
        var text = format.in(history.tx()::connection).encodeData((Record) state);
        var again = read(history.tx(), snapshots, text);
        if (again == null) return null;
        if (!EqualStates.are(state, again) || !UTF_8.newEncoder().canEncode(text))
            throw new IllegalArgumentException("the state does not read back equal");
        var probe = probes.next(history, decider, snapshots.state().cast(again), earlier.probe(), earlier.version());
        note(history, decider, probe);
        return new StreamState(history.version(), shapeOf(snapshots), text, probe.text());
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
