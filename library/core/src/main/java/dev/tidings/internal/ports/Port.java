package dev.tidings.internal.ports;

import dev.tidings.eventstore.Projections;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.internal.broker.DeclaredTypes;
import dev.tidings.internal.broker.HostedService;
import dev.tidings.internal.broker.KnownTopology;
import dev.tidings.internal.broker.LocalDelivery;
import dev.tidings.internal.broker.Prefetches;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.internal.broker.QueueReaders;
import dev.tidings.internal.broker.ReaderTags;
import dev.tidings.internal.broker.Routing;
import dev.tidings.internal.broker.TopologyRecords;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.JoinedSwitch;
import dev.tidings.internal.store.MarkingInbox;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.ReservingOutbox;
import dev.tidings.internal.store.RouteRecords;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.ServiceRecords;
import dev.tidings.internal.store.StoreInstances;
import dev.tidings.internal.store.TimedInbox;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.store.VersionedWaits;
import dev.tidings.spi.Broker;
import dev.tidings.spi.store.Store;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one way to ask an adapter for a port that the public interfaces lack. docs/adapters/README.md lists them.
 *
 * @param <A> the part of the adapter that is asked
 * @param without what a service lacks without the port; empty if only some adapters need it
 */
public record Port<A, P>(Class<P> type, String without) {

    public static final Port<Broker, QueueAdmin> QUEUE_ADMIN = new Port<>(QueueAdmin.class, "moves between queues");
    public static final Port<Broker, ReaderTags> READER_TAGS =
            new Port<>(ReaderTags.class, "the names by which two services on one queue are found");
    public static final Port<Broker, QueueReaders> QUEUE_READERS = new Port<>(QueueReaders.class, "");
    public static final Port<Broker, HostedService.Host> HOST =
            new Port<>(HostedService.Host.class, "the copy of its bindings in the database");
    public static final Port<Broker, DeclaredTypes> DECLARED_TYPES =
            new Port<>(DeclaredTypes.class, "one type of key for each topic, which the order needs");
    public static final Port<Broker, LocalDelivery> LOCAL_DELIVERY = new Port<>(LocalDelivery.class, "");
    public static final Port<Broker, Prefetches> PREFETCHES = new Port<>(Prefetches.class, "");
    public static final Port<Broker, KnownTopology> KNOWN_TOPOLOGY =
            new Port<>(KnownTopology.class, "the report of lost queues, and the wait for their subscribers");
    public static final Port<Broker, Routing> ROUTING = new Port<>(Routing.class, "");
    public static final Port<ServiceRecords, TopologyRecords> TOPOLOGY =
            new Port<>(TopologyRecords.class, "the memory of the broker's queues");
    public static final Port<OutboxRecords, RouteRecords> ROUTES =
            new Port<>(RouteRecords.class, "the keeping of events that reach no queue any more");
    public static final Port<ServiceRecords, ChangeRecords> CHANGES =
            new Port<>(ChangeRecords.class, "the guard against renamed queues, and formerly");
    public static final Port<ServiceRecords, BrokerNotes> NOTES =
            new Port<>(BrokerNotes.class, "the memory of Kafka's bindings and of added exchanges");
    public static final Port<ServiceRecords, ArchiveRecords> ARCHIVE = new Port<>(ArchiveRecords.class, "the archive");
    public static final Port<Inbox, MarkingInbox> MARKS =
            new Port<>(MarkingInbox.class, "the comparison of a repair with the lost run");
    public static final Port<Inbox, TimedInbox> TIMED_INBOX =
            new Port<>(TimedInbox.class, "the report of accepted messages that repeat an id");
    public static final Port<TroubleRecords, StoreInstances> INSTANCES =
            new Port<>(StoreInstances.class, "the report of two services on one queue");
    public static final Port<Outbox, ReservingOutbox> RESERVATIONS =
            new Port<>(ReservingOutbox.class, "sending at the commit, and waiting for the work after it");
    public static final Port<SagaWaits, VersionedWaits> SAGA_VERSIONS =
            new Port<>(VersionedWaits.class, "the rollback of a saga's version");
    public static final Port<Projections, JoinedSwitch> SWITCH = new Port<>(JoinedSwitch.class, "");

    /** A part of a store that hands out ports, as {@link Broker#adapterPort} does. Any other part must be the port. */
    public interface Provider {
        <T> @Nullable T adapterPort(Class<T> port);
    }

    /** Returns null if the adapter lacks the port, or the whole part. */
    public @Nullable P in(@Nullable A part) {
        if (part instanceof Broker broker) return broker.adapterPort(type);
        if (part instanceof Provider provider) return provider.adapterPort(type);
        return type.isInstance(part) ? type.cast(part) : null;
    }

    /** Returns what a service with a store lacks on these adapters. */
    public static List<String> gapsOf(Broker broker, Store store, boolean hasSagas) {
        var records = store.serviceRecords();
        boolean hasKeys = broker.capabilities().contains(Broker.Capability.KEYS);
        return Stream.of(
                        QUEUE_ADMIN.gapIn(broker),
                        READER_TAGS.gapIn(broker),
                        hasKeys ? HOST.gapIn(broker) : Optional.<String>empty(),
                        hasKeys ? DECLARED_TYPES.gapIn(broker) : Optional.<String>empty(),
                        hasKeys ? Optional.<String>empty() : KNOWN_TOPOLOGY.gapIn(broker),
                        TOPOLOGY.gapIn(records),
                        ROUTES.gapIn(store.outbox().records()),
                        CHANGES.gapIn(records),
                        NOTES.gapIn(records),
                        ARCHIVE.gapIn(records),
                        MARKS.gapIn(store.inbox()),
                        TIMED_INBOX.gapIn(store.inbox()),
                        INSTANCES.gapIn(store.troubles()),
                        RESERVATIONS.gapIn(store.outbox().outbox()),
                        hasSagas ? SAGA_VERSIONS.gapIn(store.sagaWaits()) : Optional.<String>empty())
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> gapIn(@Nullable A part) {
        return in(part) == null ? Optional.of(without + " (" + type.getSimpleName() + ")") : Optional.empty();
    }
}
