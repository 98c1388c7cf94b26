package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.internal.broker.KnownTopology;
import dev.tidings.internal.broker.KnownTopology.Kind;
import dev.tidings.internal.broker.KnownTopology.Part;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for the parts of the {@link KnownTopology} before a declaration would hide their loss. Only the supervisor of the
 * publishing connection calls the methods about the service's marker.
 */
final class LostParts {

    private static final Logger log = LoggerFactory.getLogger(RabbitBroker.class);

    /** An export of the broker's definitions must not bring the marker back. So each period has its own. */
    private static final Duration PERIOD = Duration.ofMinutes(10);

    private static final DateTimeFormatter SUFFIX =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmm").withZone(ZoneOffset.UTC);

    private final KnownTopology known;
    private final TopologyMode mode;
    private final Set<String> unmarkedQueues = ConcurrentHashMap.newKeySet();
    private @Nullable Long lostAt;
    private @Nullable Long declaredIn;
    private boolean isMarkerChecked;
    private boolean isMarkerRefused;
    private boolean hasLoggedRefusal;

    LostParts(KnownTopology known, TopologyMode mode) {
        this.known = known;
        this.mode = mode;
    }

    KnownTopology known() {
        return known;
    }

    /** Precedes the declaration of a part. */
    void lookFor(Connection connection, TopologyPart wanted) throws IOException, TimeoutException {
        var part = partOf(wanted);
        isReplaced(connection, wanted);
        if (part.kind() == Kind.BINDING || !known.expects(part) || !isMissing(ask(connection, wanted::verify))) return;
        known.missed(part, mode == TopologyMode.DECLARE && !wanted.isOnlyVerified());
    }

    /** Returns whether the part is a queue that is no longer the known one, and notes that. */
    boolean isReplaced(Connection connection, TopologyPart wanted) throws IOException, TimeoutException {
        var part = partOf(wanted);
        if (!needsMarker(part)) return false;
        var marker = known.markerOfQueue(part.name());
        if (!known.expects(marker) || !known.expects(part)) return false;
        var refusal = ask(connection, new TopologyPart.Exchange(marker.name())::verify);
        if (refusal == null && known.isPresent(marker)) known.found(marker);
        if (isMissing(refusal)) known.replaced(part.name());
        return isMissing(refusal);
    }

    /** A service that declares nothing has no markers. It says so at its first queue. */
    void tellIfUnmarked(TopologyPart wanted) {
        var part = partOf(wanted);
        if (mode == TopologyMode.DECLARE || part.kind() != Kind.QUEUE) return;
        if (unmarkedQueues.add(part.name()) && unmarkedQueues.size() == 1)
            log.info("cannot notice if somebody replaces a queue, because topology is verify or off. Only the audit"
                    + " finds the messages that are lost then, and it needs the archive");
    }

    private boolean needsMarker(Part part) {
        return part.kind() == Kind.QUEUE
                && mode == TopologyMode.DECLARE
                && known.marker() != null
                && !part.name().endsWith(".dlq")
                && !unmarkedQueues.contains(part.name());
    }

    /**
     * The broker deletes this exchange with its only binding, and so with the queue. It is not internal, because an export
     * of definitions would then have a binding without its source.
     */
    private void mark(Connection connection, String queue) throws IOException, TimeoutException {
        var marker = known.markerOfQueue(queue);
        var refusal = ask(connection, channel -> {
            channel.exchangeDeclare(marker.name(), BuiltinExchangeType.DIRECT, true, true, null);
            channel.queueBind(queue, marker.name(), "marker");
        });
        if (refusal == null) known.found(marker);
        else if (refusal.code() == AMQP.NOT_FOUND || RabbitQueueAdmin.isOutage(refusal))
            log.info("{} is declared with the next connection: {}", marker.name(), refusal.reason());
        else if (unmarkedQueues.add(queue) && unmarkedQueues.size() == 1)
            log.warn(
                    "cannot notice if somebody replaces the queue {}. Give the user configure and read permission on"
                            + " ^tidings\\.marker\\., and write permission on each queue. Further queues are not logged ({})",
                    queue,
                    refusal.reason());
    }

    void found(Connection connection, TopologyPart declared) throws IOException, TimeoutException {
        var part = partOf(declared);
        if (needsMarker(part)) mark(connection, part.name());
        if (part.kind() != Kind.BINDING || mode == TopologyMode.DECLARE) known.found(part);
    }

    static Part partOf(TopologyPart part) {
        return switch (part) {
            case TopologyPart.Exchange(var name) -> new Part(Kind.EXCHANGE, name);
            case ExistingParts.Exchange(var name) -> new Part(Kind.EXCHANGE, name);
            case TopologyPart.Queue(var name, var ordered) -> new Part(Kind.QUEUE, name);
            case ExistingParts.Queue(var name, var ordered) -> new Part(Kind.QUEUE, name);
            case TopologyPart.Bound(var binding) -> Part.of(binding);
            case ExistingParts.WildcardBinding(var binding) -> Part.of(binding);
        };
    }

    /** Looks for the marker on a new connection, and declares it when it is due. */
    void keepMarker(Connection connection) throws IOException, TimeoutException {
        var marker = known.marker();
        if (marker == null || mode != TopologyMode.DECLARE) return;
        long current = currentPeriod();
        long lastSeen = periodOf(known.lastSeen(marker));
        if (!isMarkerChecked) {
            if (isMarkerRefused && lostAt != null) known.cannotTell(Duration.ofNanos(System.nanoTime() - lostAt));
            else if (known.expects(marker) && lacksAll(connection, marker, lastSeen)) known.missed(marker, true);
            isMarkerChecked = true;
            isMarkerRefused = false;
            lostAt = null;
        }
        if (isMarkerRefused || known.isHolding() || (!known.isMarkerDue() && Objects.equals(declaredIn, current)))
            return;
        var refusal = ask(connection, channel -> declareInternal(channel, nameOf(marker, current)));
        if (refusal != null) {
            refused(marker, refusal);
            return;
        }
        known.found(marker);
        var former = new TreeSet<>(List.of(current - 2, lastSeen - 1, lastSeen, lastSeen + 1));
        if (declaredIn != null) former.addAll(List.of(declaredIn - 1, declaredIn));
        declaredIn = current;
        for (long period : former.headSet(current - 1))
            ask(connection, channel -> channel.exchangeDelete(nameOf(marker, period)));
    }

    /** While the store does not answer, the marker stays where the next start will look for it. */
    private long currentPeriod() {
        var writtenAt = known.writtenAt();
        long now = periodOf(known.now());
        return writtenAt == null ? now : Math.min(now, periodOf(writtenAt) + 1);
    }

    private static long periodOf(Instant time) {
        return time.getEpochSecond() / PERIOD.toSeconds();
    }

    private static Instant startOf(long period) {
        return Instant.ofEpochSecond(period * PERIOD.toSeconds());
    }

    private static String nameOf(Part marker, long period) {
        return marker.name() + "." + SUFFIX.format(startOf(period));
    }

    /** The command line tools leave an internal exchange out of an export. */
    private static void declareInternal(Channel channel, String name) throws IOException {
        channel.exchangeDeclare(name, BuiltinExchangeType.TOPIC, true, false, true, null);
    }

    /** Other instances may have run since the last sight, and that may have been just after the end of a period. */
    private boolean lacksAll(Connection connection, Part marker, long lastSeen) throws IOException, TimeoutException {
        long now = periodOf(known.now());
        var periods = new LinkedHashSet<>(List.of(lastSeen, now, now - 1, lastSeen - 1, lastSeen + 1));
        if (declaredIn != null) periods.add(declaredIn);
        for (long period : periods)
            if (!isMissing(ask(connection, new TopologyPart.Exchange(nameOf(marker, period))::verify))) return false;
        return true;
    }

    private void refused(Part marker, Refusal refusal) {
        isMarkerRefused = true;
        if (!hasLoggedRefusal)
            log.info(
                    "cannot declare the exchange {}, so publishing waits up to {} s after each outage of the broker. To"
                            + " avoid that, give the user configure permission on ^tidings\\.marker\\. ({})",
                    marker.name(),
                    KnownTopology.HOLD.toSeconds(),
                    refusal.reason());
        hasLoggedRefusal = true;
    }

    /** @return nanoseconds; {@link Long#MAX_VALUE} for never */
    long untilMarker() {
        if (mode != TopologyMode.DECLARE || isMarkerRefused) return Long.MAX_VALUE;
        return known.isHolding() || known.isMarkerDue() ? known.untilRelease() : untilNextPeriod();
    }

    private long untilNextPeriod() {
        if (declaredIn == null) return Long.MAX_VALUE;
        var now = known.now();
        return Duration.between(now, startOf(periodOf(now) + 1)).toNanos();
    }

    void connectionLost() {
        if (isMarkerChecked) lostAt = System.nanoTime();
        isMarkerChecked = false;
    }

    private static boolean isMissing(@Nullable Refusal refusal) {
        return refusal != null && refusal.code() == AMQP.NOT_FOUND && !RabbitQueueAdmin.isOutage(refusal);
    }

    private interface Request {
        void on(Channel channel) throws IOException;
    }

    /** Returns null if the broker agrees. */
    private static @Nullable Refusal ask(Connection connection, Request request) throws IOException, TimeoutException {
        try (var channel = Channels.open(connection)) {
            request.on(channel);
            return null;
        } catch (IOException | ShutdownSignalException e) {
            var refusal = Refusal.of(e);
            if (refusal == null || !connection.isOpen()) throw e;
            return refusal;
        }
    }
}
