package dev.tidings.internal.assembly;

import static dev.tidings.internal.assembly.Stage.AWAIT_HANDLERS;
import static dev.tidings.internal.assembly.Stage.AWAIT_LOOPS;
import static dev.tidings.internal.assembly.Stage.DISCONNECT;
import static dev.tidings.internal.assembly.Stage.STOP_CHORES;
import static dev.tidings.internal.assembly.Stage.STOP_LOOPS;
import static dev.tidings.internal.assembly.Stage.STOP_PUBLISHING;
import static java.util.Objects.requireNonNull;

import dev.tidings.Subscription;
import dev.tidings.eventstore.EventStore;
import dev.tidings.internal.archive.DirectArchive;
import dev.tidings.internal.background.DueWatch;
import dev.tidings.internal.bridge.Acceptor;
import dev.tidings.internal.bridge.BridgeNotes;
import dev.tidings.internal.bridge.Forwarders;
import dev.tidings.internal.change.AddedExchanges;
import dev.tidings.internal.change.OwnedQueues;
import dev.tidings.internal.consumer.Consumers;
import dev.tidings.internal.consumer.intake.InboxMemory;
import dev.tidings.internal.cursor.KnownCursors;
import dev.tidings.internal.eventstore.EventEngine;
import dev.tidings.internal.monitoring.HistoryRecorder;
import dev.tidings.internal.outbox.Relay;
import dev.tidings.internal.recurring.RecurringEngine;
import dev.tidings.internal.retention.Horizon;
import dev.tidings.internal.saga.SagaEngine;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An instance with a store, and so with the outbox, the inbox, sagas and the event store. */
final class WithStore extends Assembly {

    /** Enough for the confirms of the last batch. */
    private static final Duration RELAY_CLOSES_WITHIN = Duration.ofSeconds(6);

    private final StoreParts store;
    private final KnownCursors cursors;
    private final Relay relay;
    private final UnitOfWork unitOfWork;
    private final InboxMemory memory;
    private final EventStore events;
    private final Acceptor acceptor;
    private final Engines engines;

    WithStore(Blueprint blueprint, StoreParts store) {
        this(blueprint, store, historyOf(blueprint, store));
    }

    private WithStore(Blueprint blueprint, StoreParts store, List<HistoryRecorder> history) {
        super(blueprint, store::transactions, history, store.personalKeys());
        var settings = blueprint.settings();
        this.store = store;
        settings.archive().requireKnown(types);
        var direct = new DirectArchive(store.archive(), environment);
        messaging.archiveTo(direct); // before the parts that use the messaging
        this.cursors = new KnownCursors(broker.admin().created()::contains, environment);
        var name = newName();
        this.relay = Relay.of(store, broker, name, settings.relay(), environment);
        var strategy = relay.publishStrategy();
        this.unitOfWork = messaging.unitOfWork(transactions, strategy, store);
        this.memory = InboxMemory.of(store, settings.inboxRetention(), broker, environment);
        var requests = messaging.requests(broker, format, transactions, environment);
        var recurring = new RecurringEngine(blueprint.application().recurring(), store, partsOfTicks(unitOfWork));
        var sagas = blueprint.application().sagas().isEmpty() ? null : newSagaEngine();
        var forwarders = new Forwarders(source, blueprint.ports().broker(), types, format, environment);
        var subscriptions = subscriptionsWith(sagas == null ? List.of() : sagas.subscriptions()).stream()
                .map(forwarders::resolve)
                .toList();
        var notes = store.notes();
        broker.admin().host().serve(HostedQueues.of(notes, subscriptions));
        var exchanges = new AddedExchanges(notes, subscriptions);
        var consumers = new Consumers(
                subscriptions, partsOfConsumers(unitOfWork, exchanges), storePartsOfConsumers(name, sagas));
        var projections = EventEngine.of(
                store,
                blueprint.application().projections(),
                new EventEngine.Parts(source, types, format, unitOfWork, transactions, watch, environment));
        this.events = projections.events();
        var housekeeping = new Housekeeping(
                this,
                store,
                name,
                subscriptions,
                new Housekeeping.Parts(relay, consumers, memory, exchanges, recurring, cursors, forwarders));
        direct.addTo(housekeeping.housekeeper);
        this.acceptor = newAcceptor(subscriptions, consumers, housekeeping, forwarders);

        var parts =
                new ArrayList<>(connecting(topologyOf(consumers), ownedOf(subscriptions), housekeeping, projections));
        parts.add(Part.startedBy(forwarders::start).at(DISCONNECT, forwarders::close));
        parts.add(Part.startedBy(housekeeping::startHealing)); // after a restore, it holds the timers of sagas
        if (sagas != null)
            parts.add(Part.consuming(sagas::start)
                    .at(STOP_LOOPS, sagas::stop)
                    .waitingAt(AWAIT_LOOPS, left -> sagas.awaitEnd(left.get())));
        parts.add(Part.startedBy(housekeeping::startRecorder));
        parts.add(dueWatch(consumers, sagas));
        parts.addAll(working(requests, consumers, housekeeping.housekeeper, recurring));
        for (var each : history) parts.add(Part.startedBy(each::start).at(DISCONNECT, each::close));
        parts.add(Part.consuming(projections::start)
                .at(STOP_LOOPS, projections::stop)
                .waitingAt(AWAIT_HANDLERS, left -> projections.close(left.get())));

        var lifecycle = lifecycleOf(parts, housekeeping.description);
        this.engines =
                new Engines(strategy, unitOfWork, requests, recurring, consumers, housekeeping.lookout, lifecycle);
    }

    /** Returns the parts that start first, up to the relay. */
    private List<Part> connecting(
            Topology topology, OwnedQueues queues, Housekeeping housekeeping, EventEngine projections) {
        return List.of(
                Part.startedBy(() -> contact.verify(store, format)),
                Part.startedBy(() -> {
                    if (contact.isDatabaseUp()) projections.verify();
                }),
                Part.startedBy(housekeeping::reportArchive),
                Part.startedBy(() -> contact.connect(broker, topology, queues, housekeeping.changes))
                        .at(DISCONNECT, broker::close),
                Part.startedBy(housekeeping::startTrends),
                Part.startedBy(relay::start).at(STOP_PUBLISHING, () -> relay.close(RELAY_CLOSES_WITHIN)));
    }

    private Part dueWatch(Consumers consumers, @Nullable SagaEngine sagas) {
        var loops = new ArrayList<Consumer<DueWork.Found>>(List.of(relay::found, consumers::found));
        if (sagas != null) loops.add(sagas::found);
        var due = new DueWatch(
                store.dueWork(),
                consumers.storedQueues(),
                sagas == null ? Set.of() : sagas.definitions(),
                loops,
                environment);
        return Part.startedBy(due::start).at(STOP_CHORES, due::stop);
    }

    /** Returns one recorder, or none. */
    private static List<HistoryRecorder> historyOf(Blueprint blueprint, StoreParts store) {
        var ports = blueprint.ports();
        return blueprint.observers().recordHistory()
                ? List.of(new HistoryRecorder(store.history(), ports.format(), ports.environment()))
                : List.of();
    }

    /** No other instance has or had this name. */
    private String newName() {
        var random = environment.random();
        return source + "/" + ProcessHandle.current().pid() + "/" + new UUID(random.nextLong(), random.nextLong());
    }

    private Acceptor newAcceptor(
            List<Subscription> subscriptions, Consumers consumers, Housekeeping housekeeping, Forwarders forwarders) {
        var notes = new BridgeNotes(store.notes(), subscriptions, environment);
        notes.addTo(housekeeping.housekeeper);
        var alone = messaging.unitOfWork(store.transactions(), relay.publishStrategy());
        var limits = blueprint.settings().limits();
        return new Acceptor(
                subscriptions,
                consumers.readers(),
                new Acceptor.Parts(format, limits, alone, notes, forwarders, environment));
    }

    private SagaEngine newSagaEngine() {
        return SagaEngine.of(
                blueprint.application().sagas(),
                blueprint.settings().retention(),
                new SagaEngine.Parts(
                        store.sagaStore(),
                        store.sagaWaits(),
                        store.sagas(),
                        types,
                        new Horizon(store.retention(), environment),
                        format,
                        unitOfWork,
                        source,
                        watch,
                        relay::instances,
                        memory,
                        environment));
    }

    private Consumers.StorePorts storePartsOfConsumers(String name, @Nullable SagaEngine sagas) {
        var answers = new Horizon(store.retention(), environment).guard(store.answers());
        return new Consumers.StorePorts(
                name,
                memory,
                store.unhandled(),
                store.followers(),
                store.order(),
                cursors,
                store.cursors(),
                answers,
                store.pauses(),
                store.recurrences(),
                (queue, usual) -> requireNonNull(sagas).kindOf(queue, usual));
    }

    @Override
    public Engines engines() {
        return engines;
    }

    @Override
    public StoreParts storeFor(String what) {
        return store;
    }

    @Override
    public EventStore events() {
        return events;
    }

    @Override
    public Acceptor acceptor() {
        return acceptor;
    }
}
