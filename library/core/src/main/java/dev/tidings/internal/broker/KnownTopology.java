package dev.tidings.internal.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.BrokerStatus;
import dev.tidings.spi.Environment;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queues and exchanges that a broker has had (ADR 47). Its adapter looks for each of them before it declares them
 * again, and publishes nothing while subscribers may still lack their bindings. It does nothing until the engine has
 * {@linkplain #begin begun} it. Thread-safe.
 */
public final class KnownTopology {

    /** A running subscriber pauses five seconds at most, may need as long to connect, and then declares its queues. */
    public static final Duration HOLD = Duration.ofSeconds(15);

    private static final Logger log = LoggerFactory.getLogger("dev.tidings.Tidings");

    public static final String MARKER_PREFIX = "tidings.marker.";

    private static final int LONGEST_NAME = 200;

    private static final String EMPTY = "the broker has lost its data";

    private final Environment environment;
    private final Predicate<String> isWatched;
    private final Map<Part, Instant> seen = new HashMap<>();
    private final Set<Part> present = new HashSet<>();
    private final Set<Part> missedUnread = new HashSet<>();
    private final Map<Part, Instant> emptied = new HashMap<>();
    private final Map<Part, Instant> lost = new HashMap<>();
    private final Map<Part, Part> queuesByMarker = new HashMap<>();
    private @Nullable Part marker;
    private @Nullable Instant writtenAt;
    private boolean isRead;
    private Runnable whenNews = () -> {};
    private volatile @Nullable Hold hold;

    public enum Kind {
        QUEUE,
        EXCHANGE,
        /** Only those that Tidings declares. The name has the queue, the exchange and the pattern. */
        BINDING,
        /**
         * An exchange that only this service declares, and only after a hold. So it shows an empty broker even if
         * another service has been there first. Or one that the broker deletes with a queue, and that so shows a
         * replaced queue.
         */
        MARKER
    }

    public record Part(Kind kind, String name) {

        public static Part of(Topology.Binding binding) {
            return new Part(Kind.BINDING, String.join(" ", binding.queue(), binding.exchange(), binding.pattern()));
        }
    }

    /** @param isOutage false if only the outbox waits: at the start, and on a mere suspicion */
    private record Hold(long until, boolean isOutage, String reason) {}

    public KnownTopology(Environment environment) {
        this(environment, queue -> true);
    }

    /** @param isWatched tells whether the adapter would notice now that a queue is deleted. It must not block */
    public KnownTopology(Environment environment, Predicate<String> isWatched) {
        this.environment = environment;
        this.isWatched = isWatched;
    }

    /** @param whenNews runs on the broker's thread, so it must not block */
    public synchronized void begin(String markerName, Runnable whenNews) {
        this.marker = new Part(Kind.MARKER, markerName);
        this.whenNews = whenNews;
    }

    /** Adds the store's record. Until then, each missing part may be a known one. */
    public synchronized void remember(TopologyRecords.Past past) {
        var recorded = past.seen();
        recorded.forEach(seen::putIfAbsent);
        isRead = true;
        missedUnread.retainAll(recorded.keySet());
        if (missedUnread.isEmpty() && outage() == null) hold = null;
        if (missedUnread.contains(marker))
            for (var part : present) if (part.kind() == Kind.QUEUE) missedUnread.add(part);
        for (var part : missedUnread) if (recorded.containsKey(part)) lost.put(part, recorded.get(part));
        queuesByMarker.forEach((itsMarker, queue) -> {
            if (missedUnread.contains(itsMarker) && recorded.containsKey(queue)) loseWith(itsMarker, queue);
        });
        missedUnread.clear();
        var emptyAt = marker == null ? null : past.missedMarkers().get(marker);
        if (emptyAt != null) hold(Duration.between(environment.now(), emptyAt.plus(HOLD)), false, EMPTY);
    }

    /** Returns null if the engine has not begun. */
    public synchronized @Nullable Part marker() {
        return marker;
    }

    public Instant now() {
        return environment.now();
    }

    /** Returns the present for an unknown part. */
    public synchronized Instant lastSeen(Part part) {
        return seen.getOrDefault(part, environment.now());
    }

    /** Notes that the store has the times of the parts up to now. */
    public synchronized void written() {
        writtenAt = environment.now();
    }

    /** Returns when the store last got the times. The next start knows of no later one. Null if it never did. */
    public synchronized @Nullable Instant writtenAt() {
        return writtenAt;
    }

    /** Returns whether the adapter must look for a part before it declares it. */
    public synchronized boolean expects(Part part) {
        return marker != null && (seen.containsKey(part) || !isRead);
    }

    public synchronized boolean isPresent(Part part) {
        return present.contains(part);
    }

    /** Returns whether the marker is missing, and may be declared now. */
    public synchronized boolean isMarkerDue() {
        return marker != null && !present.contains(marker) && !isHolding();
    }

    public synchronized void found(Part part) {
        if (marker == null) return;
        seen.put(part, environment.now());
        var since = emptied.remove(part);
        if (since != null) lost.putIfAbsent(part, since);
        if (queuesByMarker.containsKey(part)) lost.remove(part);
        if (present.add(part) || since != null) whenNews.run();
    }

    /**
     * Notes that the broker says that a part does not exist.
     *
     * @param comesBack whether the adapter declares it now. Events to such an exchange would miss its former bindings
     */
    public synchronized void missed(Part part, boolean comesBack) {
        if (!expects(part)) return;
        var since = seen.remove(part);
        boolean wasPresent = present.remove(part);
        if (since == null && !missedUnread.add(part)) return;
        if (since != null) lost.putIfAbsent(part, since);
        // A broker may create its queues from a file of definitions, and still have lost their messages.
        if (since != null && part.equals(marker))
            seen.forEach((other, time) -> {
                if (other.kind() == Kind.QUEUE) emptied.put(other, time);
            });
        if (comesBack && (part.kind() == Kind.EXCHANGE || part.kind() == Kind.MARKER))
            hold(HOLD, wasPresent, part.kind() == Kind.MARKER ? EMPTY : "the broker lacks " + part.name());
        whenNews.run();
    }

    /** Returns the marker that the broker deletes with a queue. */
    public synchronized Part markerOfQueue(String queue) {
        var bytes = queue.getBytes(UTF_8);
        var name = bytes.length <= LONGEST_NAME ? queue : UUID.nameUUIDFromBytes(bytes);
        var itsMarker = new Part(Kind.MARKER, MARKER_PREFIX + "queue." + name);
        queuesByMarker.put(itsMarker, new Part(Kind.QUEUE, queue));
        return itsMarker;
    }

    /** Notes that a queue lacks its marker, so somebody has deleted it, and may have declared it again. */
    public synchronized void replaced(String queue) {
        var itsMarker = markerOfQueue(queue);
        var part = new Part(Kind.QUEUE, queue);
        missed(itsMarker, false);
        if (seen.containsKey(part)) loseWith(itsMarker, part);
    }

    /** A running service has seen the new queue too. Only the marker's time is that of the old one. */
    private void loseWith(Part itsMarker, Part queue) {
        var since = lost.get(itsMarker);
        if (since != null) lost.merge(queue, since, BinaryOperator.minBy(Comparator.naturalOrder()));
        if (present.contains(itsMarker)) lost.remove(itsMarker);
    }

    /** Forgets a part that Tidings removes itself. */
    public synchronized void forget(Part part) {
        seen.remove(part);
        present.remove(part);
    }

    /** Notes an outage after which the adapter cannot look for the marker. Subscribers pause as long as it has lasted. */
    public synchronized void cannotTell(Duration outage) {
        hold(outage.multipliedBy(2), false, "the broker may have lost its data");
    }

    private void hold(Duration wanted, boolean isOutage, String cause) {
        if (!wanted.isPositive()) return;
        var time = wanted.compareTo(HOLD) < 0 ? wanted : HOLD;
        var last = isHolding() ? hold : null;
        long until = environment.nanoTime() + time.toNanos();
        if (last != null && last.until() - until > 0) return;
        var reason = cause + ", so publishing waits until running subscribers have bound their queues";
        if (last == null && time.toSeconds() > 0) log.warn("{}, seconds={}", reason, time.toSeconds());
        hold = new Hold(until, isOutage || (last != null && last.isOutage()), reason);
    }

    /** Returns whether the outbox must wait. */
    public boolean isHolding() {
        return untilRelease() > 0;
    }

    /** Returns nanoseconds; 0 without a hold. */
    public long untilRelease() {
        var current = hold;
        return current == null ? 0 : Math.max(0, current.until() - environment.nanoTime());
    }

    /** Returns why no message at all may leave, or null. */
    public @Nullable String outage() {
        var current = hold;
        return current != null && current.isOutage() && isHolding() ? current.reason() : null;
    }

    /** Returns the status that users see. */
    public BrokerStatus shown(BrokerStatus actual) {
        var reason = outage();
        return reason != null && actual instanceof BrokerStatus.Connected
                ? new BrokerStatus.Disconnected(reason)
                : actual;
    }

    /** Returns when each part that this instance declares was last seen. */
    public synchronized Map<Part, Instant> present(boolean isConnected) {
        var now = environment.now();
        var times = new HashMap<Part, Instant>();
        for (var part : present) {
            // No connection notices the removal of a binding, or of a queue's marker.
            boolean isRenewed = isConnected
                    && part.kind() != Kind.BINDING
                    && !queuesByMarker.containsKey(part)
                    && (part.kind() != Kind.QUEUE || isWatched.test(part.name()));
            times.put(part, seen.merge(part, now, (last, next) -> isRenewed ? next : last));
        }
        return times;
    }

    /** Returns the lost parts, with the time at which each was last seen before. */
    public synchronized Map<Part, Instant> lost() {
        return Map.copyOf(lost);
    }

    /** Forgets the recorded losses whose parts are back. */
    public synchronized void recorded(Set<Part> parts) {
        for (var part : parts) if (present.contains(part) || part.kind() == Kind.MARKER) lost.remove(part);
    }
}
