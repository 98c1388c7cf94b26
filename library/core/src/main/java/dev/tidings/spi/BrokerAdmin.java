package dev.tidings.spi;

import dev.tidings.internal.broker.CreatedQueues;
import dev.tidings.internal.broker.DeclaredTypes;
import dev.tidings.internal.broker.FixedQueues;
import dev.tidings.internal.broker.HostedService;
import dev.tidings.internal.broker.LocalDelivery;
import dev.tidings.internal.broker.PlainSideChannel;
import dev.tidings.internal.broker.Prefetches;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.internal.broker.QueueReaders;
import dev.tidings.internal.broker.ReaderTags;
import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.broker.SideChannel;
import dev.tidings.internal.broker.Turns;

/**
 * The parts of a {@link Broker} beyond publishing and consuming. Only Tidings' own adapters create them, and they change
 * in each release. Thread-safe.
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
        SideChannel sideChannel,
        CreatedQueues created) {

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
                new PlainSideChannel(broker),
                new CreatedQueues());
    }
}
