package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.internal.ports.KnownTopology;
import dev.tidings.internal.ports.KnownTopology.Kind;
import dev.tidings.internal.ports.KnownTopology.Part;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for the parts of the {@link KnownTopology} before a declaration would hide their loss. Only the supervisor of the
 * publishing connection calls the methods about the marker.
 */
final class LostParts {

    private static final Logger log = LoggerFactory.getLogger(RabbitBroker.class);

    private final KnownTopology known;
    private final TopologyMode mode;
    private @Nullable Long lostAt;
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
        if (part == null || !known.expects(part) || !isMissing(ask(connection, wanted, false))) return;
        known.missed(part, mode == TopologyMode.DECLARE && !wanted.isOnlyVerified());
    }

    void found(TopologyPart declared) {
        var part = partOf(declared);
        if (part != null) known.found(part);
    }

    private static @Nullable Part partOf(TopologyPart part) {
        return switch (part) {
            case TopologyPart.Exchange(var name) -> new Part(Kind.EXCHANGE, name);
            case ExistingParts.Exchange(var name) -> new Part(Kind.EXCHANGE, name);
            case TopologyPart.Queue(var name, var ordered) -> new Part(Kind.QUEUE, name);
            case ExistingParts.Queue(var name, var ordered) -> new Part(Kind.QUEUE, name);
            case TopologyPart.Bound bound -> null;
            case ExistingParts.WildcardBinding bound -> null;
        };
    }

    /** Looks for the marker on a new connection, and declares it when it is due. */
    void keepMarker(Connection connection) throws IOException, TimeoutException {
        var marker = known.marker();
        if (marker == null || mode != TopologyMode.DECLARE) return;
        var exchange = new TopologyPart.Exchange(marker.name());
        if (!isMarkerChecked) {
            if (isMarkerRefused && lostAt != null) known.cannotTell(Duration.ofNanos(System.nanoTime() - lostAt));
            else if (known.expects(marker) && isMissing(ask(connection, exchange, false))) known.missed(marker, true);
            isMarkerChecked = true;
            isMarkerRefused = false;
            lostAt = null;
        }
        if (isMarkerRefused || !known.isMarkerDue()) return;
        var refusal = ask(connection, exchange, true);
        if (refusal == null) known.found(marker);
        else refused(marker, refusal);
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
        return known.isHolding() || known.isMarkerDue() ? known.untilRelease() : Long.MAX_VALUE;
    }

    void connectionLost() {
        if (isMarkerChecked) lostAt = System.nanoTime();
        isMarkerChecked = false;
    }

    private static boolean isMissing(@Nullable Refusal refusal) {
        return refusal != null && refusal.code() == AMQP.NOT_FOUND && !RabbitQueueAdmin.isOutage(refusal);
    }

    /** Returns null if the broker has the part afterwards. */
    private static @Nullable Refusal ask(Connection connection, TopologyPart part, boolean declares)
            throws IOException, TimeoutException {
        try (var channel = Channels.open(connection)) {
            if (declares) part.declare(channel);
            else part.verify(channel);
            return null;
        } catch (IOException | ShutdownSignalException e) {
            var refusal = Refusal.of(e);
            if (refusal == null || !connection.isOpen()) throw e;
            return refusal;
        }
    }
}
