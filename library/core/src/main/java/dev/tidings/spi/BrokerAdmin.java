package dev.tidings.spi;

import dev.tidings.internal.broker.DeclaredTypes;
import dev.tidings.internal.broker.FixedQueues;
import dev.tidings.internal.broker.HostedService;
import dev.tidings.internal.broker.KnownTopology;
import dev.tidings.internal.broker.LocalDelivery;
import dev.tidings.internal.broker.Prefetches;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.internal.broker.QueueReaders;
import dev.tidings.internal.broker.ReaderTags;
import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.broker.Turns;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a {@link Broker} beyond publishing and consuming. Only Tidings' own adapters create them, and they change
 * in each release. Thread-safe.
 *
 * @param knownTopology null if the broker has no markers that show a loss of its data
 */
public record BrokerAdmin(
        QueueAdmin queues,
        Routing routing,
        ReaderTags tags,
        QueueReaders readers,
        Prefetches prefetches,
        Turns turns,
        LocalDelivery local,
        DeclaredTypes types,
        HostedService.Host host,
        @Nullable KnownTopology knownTopology) {

    /**
     * Returns the parts for a broker that only publishes and consumes. It cannot move work between queues, so a
     * subscription that must continue a {@code formerly} queue fails its start.
     */
    public static BrokerAdmin basic(Broker broker) {
        return new BrokerAdmin(
                new FixedQueues(broker),
                Routing.BY_VERDICT,
                new ReaderTags(),
                QueueReaders.UNKNOWN,
                new Prefetches(),
                new Turns(),
                LocalDelivery.NEVER,
                DeclaredTypes.IGNORED,
                HostedService.Host.INDIFFERENT,
                null);
    }
}
