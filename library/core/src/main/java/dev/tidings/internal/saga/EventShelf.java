package dev.tidings.internal.saga;

import dev.tidings.Message;
import dev.tidings.Transaction;
import dev.tidings.internal.handler.OtherVersionException;
import dev.tidings.internal.store.SagaStore.Definition;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.SagaWaits.Event;
import dev.tidings.internal.store.SagaWaits.Kept;
import dev.tidings.internal.store.SagaWaits.Match;
import dev.tidings.saga.Saga;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds events for the versions of a saga that their consumer lacks. Only such a version can compute their keys. So they
 * wait under the empty key, which no wait has, with the version in place of the step. Thread-safe.
 */
final class EventShelf {

    private static final Logger log = LoggerFactory.getLogger(Saga.class);

    private static final Duration KEPT_FOR = Duration.ofDays(365);

    private final String name;
    private final SagaWaits store;
    private final Announcer announcer;

    /** Tells the waiting sagas of a kept event. */
    interface Announcer {
        void tell(Match match, Message<?> event, Transaction tx) throws SQLException;
    }

    private record Keyed(Message<?> message, Map<Match, Duration> times) {}

    EventShelf(String name, SagaWaits store, Announcer announcer) {
        this.name = name;
        this.store = store;
        this.announcer = announcer;
    }

    /** Locks all versions before any key, as {@link #restoreNext} does. */
    void setAside(List<Integer> versions, Event event, Transaction tx) throws SQLException {
        for (int version : versions) store.setBehind(tx.connection(), new Definition(name, version), true);
        for (int version : versions) store.keep(tx.connection(), place(String.valueOf(version)), event, KEPT_FOR);
    }

    /** Gives a version its oldest event. Returns false if it has caught up. */
    boolean restoreNext(VersionWaits version, Transaction tx) throws SQLException {
        var definition = version.definition();
        store.setBehind(tx.connection(), definition, true);
        var kept = store.take(tx.connection(), place(String.valueOf(definition.version())));
        if (kept == null) {
            store.setBehind(tx.connection(), definition, false);
            return false;
        }
        Keyed keyed;
        try {
            keyed = keyed(version, kept, tx);
        } catch (RuntimeException | Error e) {
            log.debug("event {} of saga {} is unreadable; its queue reports why", kept.position(), name);
            passToQueue(definition.version(), kept, tx);
            return true;
        }
        restore(keyed, kept, tx);
        return true;
    }

    /** An unreadable event must not hold up later ones. Its signal gets the retries and the dead letter. */
    private void passToQueue(int version, Kept kept, Transaction tx) throws SQLException {
        var label = version + "/" + kept.position();
        var unread = new Event(URI.create("urn:tidings:saga"), label, "", kept.message());
        store.keepAt(tx.connection(), place(label), unread, KEPT_FOR, kept.position());
        tx.publish(new WaitSignal.Spread(label, "", null), WaitSignal.toQueue(SagaQueues.events(name)));
    }

    /** Tries an unreadable event again. */
    void retry(String label, List<VersionWaits> versions, Transaction tx) throws SQLException {
        var version = versions.stream()
                .filter(each -> label.startsWith(each.definition().version() + "/"))
                .findFirst()
                .orElseThrow(() -> new OtherVersionException(
                        OtherVersionException.SAGA_STATE, "the event is for another version of saga " + name, null));
        var kept = store.take(tx.connection(), place(label));
        if (kept != null) restore(keyed(version, kept, tx), kept, tx);
    }

    private static Keyed keyed(VersionWaits version, Kept kept, Transaction tx) {
        var message = version.decode(kept, tx);
        var times = new TreeMap<Match, Duration>(AwaitedEvents.LOCK_ORDER);
        times.putAll(version.matchesOf(message, kept.message()));
        return new Keyed(message, times);
    }

    /** Another version may have kept the event under the same key. It still counts only once for a saga. */
    private void restore(Keyed keyed, Kept kept, Transaction tx) throws SQLException {
        var event = AwaitedEvents.event(keyed.message(), kept.message());
        for (var each : keyed.times().entrySet()) {
            store.keepAt(tx.connection(), each.getKey(), event, each.getValue(), kept.position());
            announcer.tell(each.getKey(), keyed.message(), tx);
        }
    }

    private Match place(String label) {
        return new Match(name, label, "");
    }
}
