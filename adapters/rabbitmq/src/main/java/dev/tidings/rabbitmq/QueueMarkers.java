package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Connection;
import dev.tidings.internal.ports.KnownTopology;
import dev.tidings.internal.ports.KnownTopology.Kind;
import dev.tidings.internal.ports.KnownTopology.Part;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows that somebody has deleted a queue and declared it again (ADR 47). AMQP tells neither the id nor the age of a queue.
 * So each queue is the only binding of an exchange, which the broker deletes with its last binding. Thread-safe.
 */
final class QueueMarkers {

    private static final Logger log = LoggerFactory.getLogger(RabbitBroker.class);

    private final KnownTopology known;
    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    QueueMarkers(KnownTopology known) {
        this.known = known;
    }

    /** Returns false if the queue has had a marker, and lacks it now. */
    boolean lookFor(Connection connection, String queue) throws IOException, TimeoutException {
        if (!needsOne(queue)) return true;
        var marker = known.markerOfQueue(queue);
        if (!known.expects(marker) || !known.expects(new Part(Kind.QUEUE, queue))) return true;
        var refusal = LostParts.ask(connection, new TopologyPart.Exchange(marker.name())::verify);
        if (refusal == null && known.isPresent(marker)) known.found(marker);
        if (!LostParts.isMissing(refusal)) return true;
        known.replaced(queue);
        return false;
    }

    /** The exchange is not internal, because an export of definitions would then have a binding without its source. */
    void declare(Connection connection, String queue) throws IOException, TimeoutException {
        if (!needsOne(queue)) return;
        var marker = known.markerOfQueue(queue);
        var refusal = LostParts.ask(connection, channel -> {
            channel.exchangeDeclare(marker.name(), BuiltinExchangeType.DIRECT, true, true, null);
            channel.queueBind(queue, marker.name(), "marker");
        });
        if (refusal == null) known.found(marker);
        else if (refusal.code() == AMQP.NOT_FOUND || RabbitQueueAdmin.isOutage(refusal))
            log.info("{} is declared with the next connection: {}", marker.name(), refusal.reason());
        else if (refused.add(queue))
            log.warn(
                    "cannot notice if somebody replaces the queue {}. Give the user configure and read permission on"
                            + " ^tidings\\.marker\\., and write permission on the queue ({})",
                    queue,
                    refusal.reason());
    }

    private boolean needsOne(String queue) {
        return known.marker() != null && !queue.endsWith(".dlq") && !refused.contains(queue);
    }
}
