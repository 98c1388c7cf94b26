package dev.tidings.internal.assembly;

import static dev.tidings.internal.assembly.Stage.AWAIT_HANDLERS;
import static dev.tidings.internal.assembly.Stage.AWAIT_LOOPS;
import static dev.tidings.internal.assembly.Stage.DISCONNECT;
import static dev.tidings.internal.assembly.Stage.STOP_CHORES;
import static dev.tidings.internal.assembly.Stage.STOP_LOOPS;
import static dev.tidings.internal.assembly.Stage.STOP_PUBLISHING;
import static dev.tidings.internal.assembly.Stage.STOP_REPORTS;
import static dev.tidings.internal.assembly.Stage.STOP_TICKS;
import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.Subscription;
import dev.tidings.eventstore.EventStore;
import dev.tidings.internal.background.DueWatch;
import dev.tidings.internal.background.KeepAlive;
import dev.tidings.internal.change.AddedExchanges;
import dev.tidings.internal.change.BrokerNotes;
import dev.tidings.internal.change.HostedService;
import dev.tidings.internal.consumer.Consumers;
import dev.tidings.internal.consumer.Inheritance;
import dev.tidings.internal.eventstore.EventEngine;
import dev.tidings.internal.inbox.LinkedInbox;
import dev.tidings.internal.monitoring.AgeBudgets;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.monitoring.HistoryRecorder;
import dev.tidings.internal.monitoring.Listeners;
import dev.tidings.internal.monitoring.MessageCounts;
import dev.tidings.internal.monitoring.ObservedBroker;
import dev.tidings.internal.outbox.Relay;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.publish.DeclaredTypes;
import dev.tidings.internal.publish.PublishStrategy;
import dev.tidings.internal.publish.Requests;
import dev.tidings.internal.publish.UnroutedEvents;
import dev.tidings.internal.recurring.RecurringEngine;
import dev.tidings.internal.retention.Horizon;
import dev.tidings.internal.saga.SagaEngine;
import dev.tidings.internal.text.Advice;
import dev.tidings.internal.transaction.Messaging;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.internal.trouble.Lookout;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.Topology;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.spi.store.DueWork;
import dev.tidings.spi.store.Inbox;
import dev.tidings.spi.store.Store;
import java.net.URI;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of one instance. The constructor makes and connects them, and lists them in the order of their start. A
 * part has a field only if the API calls it, or if several others need it. Thread-safe.
 */
public final class Assembly {

    /** Enough for the confirms of the last batch. */
    private static final Duration RELAY_CLOSES_WITHIN = Duration.ofSeconds(6);

    private final Blueprint blueprint;
    private final URI source;
    private final Environment environment;
    private final @Nullable Store store;
    private final AgeBudgets ageBudgets = new AgeBudgets();
    private final MessageCounts counts = new MessageCounts();
    private final Broker broker;
    private final KeyedFormat format;
    private final Messaging messaging;
    private final PublishStrategy strategy;
    private final UnitOfWork unitOfWork;
    private final Requests requests;
    private final HandlerWatch watch;
    private final RecurringEngine recurring;
    private final Consumers consumers;
    private final @Nullable EventStore events;
    private final Lookout lookout;
    private final Lifecycle lifecycle;

    /** @throws ConfigurationException if a part is missing or does not fit the others */
    public Assembly(Blueprint blueprint) {
        var ports = blueprint.ports();
        var application = blueprint.application();
        var tracing = blueprint.observers().tracing();
        var settings = blueprint.settings();
        var store = ports.store();
        this.blueprint = blueprint;
        this.source = application.source();
        this.environment = ports.environment();
        this.store = store;

        // Parts draw random numbers as they are made. Another order changes the run of each seed in a simulation.
        var history = newHistory();
        var listeners = newListeners(history);
        listeners.brokerChosen(ports.broker().system());
        var types = application.allTypes();
        this.broker = ObservedBroker.of(
                ports.broker(), Listeners.of(List.of(listeners, new UnroutedEvents(types))), environment);
        application.requireTypesFit(ports.format(), types);
        var declaredTypes = broker.adapterPort(DeclaredTypes.class);
        if (declaredTypes != null) declaredTypes.declare(types);
        this.format = KeyedFormat.of(
                ports.format(), store == null ? null : store.personalKeys(), settings.masterKeys(), types);
        var interception = blueprint.observers().interception().with(tracing, ports.chosenTransactions());
        this.messaging = Messaging.of(source, broker, format, types, tracing, interception, environment);
        var archiving = new Archiving(blueprint, types, messaging);
        var name = store == null ? "" : newName();
        var relay = store == null ? null : newRelay(store, name);
        this.strategy = relay == null ? messaging.confirmed() : relay.publishStrategy();
        this.unitOfWork = store == null
                ? messaging.unitOfWork(ports.chosenTransactions(), strategy)
                : messaging.unitOfWork(ports.chosenTransactions(), strategy, store);
        this.requests = messaging.requests(broker, format, ports.chosenTransactions(), environment);
        this.watch = new HandlerWatch(environment);
        this.recurring = new RecurringEngine(
                application.recurring(), store, new RecurringEngine.Parts(source, unitOfWork, watch, environment));
        var sagas = application.sagas().isEmpty() ? null : newSagaEngine(types, relay);
        var subscriptions = new ArrayList<Subscription>(application.subscriptions());
        if (sagas != null) subscriptions.addAll(sagas.subscriptions());
        subscriptions.replaceAll(each -> Inheritance.resolve(each, types, format, broker));
        HostedService.introduce(broker, store, subscriptions);
        var inbox = store == null ? null : new LinkedInbox(store.inbox());
        var exchanges = new AddedExchanges(BrokerNotes.of(store), subscriptions);
        this.consumers = newConsumers(subscriptions, inbox, exchanges, listeners);
        var projections = newEventEngine(types);
        this.events = projections == null ? null : projections.events();
        var housekeeping = new Housekeeping(
                blueprint,
                name,
                subscriptions,
                new Housekeeping.Parts(
                        broker,
                        format,
                        messaging,
                        relay,
                        consumers,
                        inbox,
                        exchanges,
                        recurring,
                        watch,
                        listeners,
                        counts,
                        ageBudgets));
        this.lookout = housekeeping.lookout();
        var archive = housekeeping.keep(archiving, name);
        if (archive != null && settings.archive() != null) consumers.letSagasAwait(archive::isInRepair);
        var topology = consumers.topology().and(exchangesOf(types));
        var contact = new FirstContact(settings, environment);

        var parts = new ArrayList<Part>();
        if (store != null) parts.add(Part.startedBy(() -> contact.verify(store, format)));
        parts.add(Part.startedBy(() -> {
            if (archive != null && contact.isDatabaseUp()) archive.requireStableIds();
        }));
        var archiveReport = Part.startedBy(() -> {
            if (archive != null && contact.isDatabaseUp()) archive.start();
        });
        parts.add(archiveReport);
        parts.add(Part.startedBy(() -> contact.connect(broker, topology, housekeeping.changes()))
                .at(DISCONNECT, broker::close));
        parts.add(Part.startedBy(() -> housekeeping.startTrends(contact.isDatabaseUp())));
        if (relay != null)
            parts.add(Part.startedBy(relay::start).at(STOP_PUBLISHING, () -> relay.close(RELAY_CLOSES_WITHIN)));
        parts.add(Part.withoutStart().at(STOP_PUBLISHING, requests::close));
        if (sagas != null)
            parts.add(Part.startedBy(sagas::start)
                    .at(STOP_LOOPS, sagas::stop)
                    .waitingAt(AWAIT_LOOPS, left -> sagas.awaitEnd(left.get())));
        parts.add(Part.startedBy(() -> housekeeping.startRecorder(contact.isDatabaseUp())));
        parts.add(archiveReport);
        if (store != null && relay != null) parts.add(dueWatch(store, relay, sagas));
        parts.add(Part.startedBy(consumers::start).at(AWAIT_HANDLERS, () -> consumers.close(settings.drainTimeout())));
        parts.add((application.hasWork() ? Part.startedBy(watch::start) : Part.withoutStart())
                .at(STOP_REPORTS, watch::stop));
        parts.add(Part.startedBy(housekeeping::startChores).at(STOP_REPORTS, housekeeping::close));
        parts.add(Part.startedBy(recurring::start)
                .at(STOP_TICKS, recurring::stop)
                .waitingAt(AWAIT_LOOPS, recurring::awaitEnd));
        if (history != null) parts.add(Part.startedBy(history::start).at(DISCONNECT, history::close));
        if (projections != null)
            parts.add(Part.startedBy(projections::start)
                    .at(STOP_LOOPS, projections::stop)
                    .waitingAt(AWAIT_HANDLERS, left -> projections.close(left.get())));
        parts.add(Part.startedBy(
                () -> StartSummary.log(source, broker.system(), store != null, housekeeping.description())));
        // A simulated process has no JVM of its own.
        if (application.hasWork() && environment.equals(Environment.system())) parts.add(keepAlive());
        this.lifecycle = new Lifecycle(parts, settings.drainTimeout(), environment);
    }

    private Part dueWatch(Store store, Relay relay, @Nullable SagaEngine sagas) {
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

    private static Part keepAlive() {
        var keepAlive = new KeepAlive();
        return Part.startedBy(keepAlive::start).at(AWAIT_LOOPS, keepAlive::stop);
    }

    private @Nullable HistoryRecorder newHistory() {
        if (!blueprint.observers().recordHistory()) return null;
        if (store == null) throw Blueprint.needsStore("recordHistory");
        return new HistoryRecorder(store.history(), blueprint.ports().format(), environment);
    }

    private Listeners newListeners(@Nullable HistoryRecorder history) {
        var observers = blueprint.observers();
        var all = new ArrayList<>(observers.listeners());
        if (!observers.tracing().equals(MessageTracing.NONE)) all.add(observers.tracing());
        if (history != null) all.add(history);
        if (blueprint.application().hasAgeBudget()) all.add(ageBudgets);
        return Listeners.of(all);
    }

    /** No other instance has or had this name. */
    private String newName() {
        var random = environment.random();
        return source + "/" + ProcessHandle.current().pid() + "/" + new UUID(random.nextLong(), random.nextLong());
    }

    private Relay newRelay(Store store, String name) {
        return Relay.of(
                store.outbox(),
                store.outboxView(),
                broker,
                name,
                blueprint.settings().relay(),
                environment);
    }

    private SagaEngine newSagaEngine(MessageTypes types, @Nullable Relay relay) {
        var kept = storeFor("Sagas");
        var horizon = new Horizon(kept, environment);
        return SagaEngine.of(
                blueprint.application().sagas(),
                blueprint.settings().retention(),
                new SagaEngine.Parts(
                        kept.sagaStore(),
                        kept.sagaWaits(),
                        kept.sagas(),
                        types,
                        kept.answers(),
                        horizon,
                        format,
                        unitOfWork,
                        source,
                        watch,
                        requireNonNull(relay)::instances,
                        environment));
    }

    private Consumers newConsumers(
            List<Subscription> subscriptions, @Nullable Inbox inbox, AddedExchanges exchanges, Listeners listeners) {
        var parts = new Consumers.Parts(
                broker,
                format,
                unitOfWork,
                inbox,
                store == null ? null : store.unhandled(),
                store == null ? null : new Horizon(store, environment).guard(store.answers()),
                store == null ? null : store.pauses(),
                store == null ? null : store.recurrences(),
                exchanges,
                blueprint.settings().limits(),
                listeners,
                counts,
                watch,
                blueprint.observers().tracing(),
                environment);
        return Consumers.of(subscriptions, parts, blueprint.settings().inboxRetention());
    }

    private @Nullable EventEngine newEventEngine(MessageTypes types) {
        var projections = blueprint.application().projections();
        if (store != null)
            return EventEngine.of(
                    store,
                    projections,
                    new EventEngine.Parts(
                            source,
                            types,
                            format,
                            unitOfWork,
                            blueprint.ports().chosenTransactions(),
                            watch,
                            environment));
        if (!projections.isEmpty()) throw Blueprint.needsStore("A projection");
        return null;
    }

    private static Topology exchangesOf(MessageTypes types) {
        var topology = Topology.empty();
        for (var type : types.all())
            if (type.isBound()) for (var each : type.exchanges()) topology = topology.exchange(each);
        return topology;
    }

    /**
     * @param what a plural, for the message
     * @throws ConfigurationException without a store
     */
    public Store storeFor(String what) {
        if (store == null) throw new ConfigurationException(what + " need a store. " + Advice.addStore());
        return requireNonNull(store);
    }

    public boolean hasStore() {
        return store != null;
    }

    /** @throws ConfigurationException without a store */
    public EventStore events() {
        if (events == null) throw Blueprint.needsStore("The event store");
        return requireNonNull(events);
    }

    public PendingBatch hold(Supplier<Connection> connection) {
        return messaging.hold(strategy, connection);
    }

    public Lifecycle lifecycle() {
        return lifecycle;
    }

    public Broker broker() {
        return broker;
    }

    public KeyedFormat format() {
        return format;
    }

    public Messaging messaging() {
        return messaging;
    }

    public UnitOfWork unitOfWork() {
        return unitOfWork;
    }

    public Requests requests() {
        return requests;
    }

    public Consumers consumers() {
        return consumers;
    }

    public RecurringEngine recurring() {
        return recurring;
    }

    public HandlerWatch watch() {
        return watch;
    }

    public AgeBudgets ageBudgets() {
        return ageBudgets;
    }

    public Lookout lookout() {
        return lookout;
    }
}
