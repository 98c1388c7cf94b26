package dev.tidings.internal.assembly;

import static dev.tidings.internal.assembly.Stage.AWAIT_HANDLERS;
import static dev.tidings.internal.assembly.Stage.AWAIT_LOOPS;
import static dev.tidings.internal.assembly.Stage.STOP_PUBLISHING;
import static dev.tidings.internal.assembly.Stage.STOP_REPORTS;
import static dev.tidings.internal.assembly.Stage.STOP_TICKS;
import static java.util.Objects.requireNonNullElseGet;

import dev.tidings.ConfigurationException;
import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.Trouble;
import dev.tidings.eventstore.EventStore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.background.KeepAlive;
import dev.tidings.internal.bridge.Acceptor;
import dev.tidings.internal.change.OwnedQueues;
import dev.tidings.internal.consumer.Consumers;
import dev.tidings.internal.description.ServiceDescription;
import dev.tidings.internal.monitoring.AgeBudgets;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.monitoring.Listeners;
import dev.tidings.internal.monitoring.MessageCounts;
import dev.tidings.internal.monitoring.ObservedBroker;
import dev.tidings.internal.monitoring.Sampler;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.personal.UnreadValues;
import dev.tidings.internal.publish.PublishStrategy;
import dev.tidings.internal.publish.Requests;
import dev.tidings.internal.recurring.RecurringEngine;
import dev.tidings.internal.store.PersonalKeys;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.subscription.ExchangePast;
import dev.tidings.internal.subscription.Inheritance;
import dev.tidings.internal.transaction.Messaging;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.internal.trouble.Lookout;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PendingBatch;
import dev.tidings.spi.Topology;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.spi.monitoring.TidingsListener;
import java.net.URI;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of one instance. This class has those that need no store. The constructor of each subclass makes and connects
 * the others, and lists all in the order of their start. Thread-safe.
 *
 * <p>Parts draw random numbers as they are made. Another order changes the run of each seed in a simulation.
 */
public abstract sealed class Assembly permits WithStore, WithoutStore {

    public final AgeBudgets ageBudgets = new AgeBudgets();
    public final Broker broker;
    public final KeyedFormat format;
    public final Messaging messaging;
    public final HandlerWatch watch;

    final Blueprint blueprint;
    final URI source;
    final Environment environment;
    final Transactions transactions;
    final MessageTypes types;
    final Listeners listeners;
    final FirstContact contact;
    final MessageCounts counts = new MessageCounts();

    /** The parts that the API calls, and that work differently with a store. */
    public record Engines(
            PublishStrategy strategy,
            UnitOfWork unitOfWork,
            Requests requests,
            RecurringEngine recurring,
            Consumers consumers,
            Lookout lookout,
            Lifecycle lifecycle) {}

    /** @throws ConfigurationException if a part is missing or does not fit the others */
    public static Assembly of(Blueprint blueprint) {
        var store = blueprint.ports().store();
        return store == null ? new WithoutStore(blueprint) : new WithStore(blueprint, store);
    }

    Assembly(
            Blueprint blueprint,
            Supplier<Transactions> usual,
            List<? extends TidingsListener> history,
            @Nullable PersonalKeys keys) {
        var ports = blueprint.ports();
        var tracing = blueprint.observers().tracing();
        this.blueprint = blueprint;
        this.source = blueprint.application().source();
        this.environment = ports.environment();
        this.transactions = requireNonNullElseGet(ports.transactions(), usual);
        this.contact = new FirstContact(blueprint.settings(), environment);
        this.watch = new HandlerWatch(environment);

        var all = new ArrayList<>(blueprint.observers().listeners());
        if (!tracing.equals(MessageTracing.NONE)) all.add(tracing);
        all.addAll(history);
        if (blueprint.application().hasAgeBudget()) all.add(ageBudgets);
        this.listeners = Listeners.of(all);
        listeners.brokerChosen(ports.broker().system());
        this.types = blueprint.application().allTypes();
        this.broker = ObservedBroker.of(ports.broker(), listeners, environment);
        blueprint.application().requireTypesFit(ports.format(), types);
        broker.admin().types().declare(types);
        this.format = KeyedFormat.of(
                ports.format(),
                keys,
                blueprint.settings().masterKeys(),
                types,
                new UnreadValues(source, blueprint.settings().expectedErased()));
        var interception = blueprint.observers().interception().with(tracing, transactions);
        this.messaging = Messaging.of(source, broker, format, types, tracing, interception, environment);
        messaging.limitTo(blueprint.settings().limits());
    }

    public abstract Engines engines();

    /**
     * @param what a plural, for the message
     * @throws ConfigurationException without a store
     */
    public abstract StoreParts storeFor(String what);

    public boolean hasStore() {
        return this instanceof WithStore;
    }

    /** @throws ConfigurationException without a store */
    public abstract EventStore events();

    /** @throws ConfigurationException without a store */
    public abstract Acceptor acceptor();

    RecurringEngine.Parts partsOfTicks(UnitOfWork unitOfWork) {
        return new RecurringEngine.Parts(source, unitOfWork, watch, environment);
    }

    /** Returns the application's subscriptions and Tidings' own, with the subtypes that they inherit. */
    List<Subscription> subscriptionsWith(List<Subscription> own) {
        return Stream.concat(blueprint.application().subscriptions().stream(), own.stream())
                .<Subscription>map(each -> Inheritance.resolve(each, types, format))
                .toList();
    }

    Consumers.Parts partsOfConsumers(UnitOfWork unitOfWork, ExchangePast exchanges) {
        var limits = blueprint.settings().limits();
        var tracing = blueprint.observers().tracing();
        return new Consumers.Parts(
                broker, format, types, unitOfWork, exchanges, limits, listeners, counts, watch, tracing, environment);
    }

    ServiceDescription descriptionOf(List<Subscription> subscriptions) {
        return new ServiceDescription(
                subscriptions,
                blueprint.application().sagas(),
                blueprint.application().namedTypes());
    }

    /** @param ofStore further troubles of the setup */
    Lookout.Work workOf(Consumers consumers, RecurringEngine recurring, Supplier<List<Trouble>> ofStore) {

        return new Lookout.Work(
                consumers.topology().queues(),
                consumers::states,
                ageBudgets::lateMessages,
                watch::stuck,
                recurring::failures,
                () -> {
                    var all = new ArrayList<>(ofStore.get());
                    all.addAll(consumers.troubles());
                    for (var queue : watch.committingEarly())
                        all.add(TroubleKind.RISKY_SETUP.at(queue, 1, HandlerWatch.EARLY_COMMIT));
                    return all;
                });
    }

    void addSampler(Housekeeper housekeeper, Sampler.Sources sources) {
        if (listeners.isActive()) housekeeper.add("sampler", new Sampler(listeners, sources, environment));
    }

    OwnedQueues ownedOf(List<Subscription> subscriptions) {
        return OwnedQueues.of(blueprint.settings().ownership(), subscriptions);
    }

    Topology topologyOf(Consumers consumers) {
        var topology = consumers.topology();
        for (var type : types.all())
            if (type.isBound()) for (var each : type.exchanges()) topology = topology.exchange(each);
        return topology;
    }

    /** Returns the parts that run once the messages can leave. */
    List<Part> working(Requests requests, Consumers consumers, Housekeeper housekeeper, RecurringEngine recurring) {
        var drainTimeout = blueprint.settings().drainTimeout();
        return List.of(
                Part.withoutStart().at(STOP_PUBLISHING, requests::close),
                Part.consuming(consumers::start).at(AWAIT_HANDLERS, () -> consumers.close(drainTimeout)),
                (blueprint.application().hasWork() ? Part.startedBy(watch::start) : Part.withoutStart())
                        .at(STOP_REPORTS, watch::stop),
                Part.startedBy(housekeeper::start).at(STOP_REPORTS, housekeeper::close),
                Part.consuming(recurring::start)
                        .at(STOP_TICKS, recurring::stop)
                        .waitingAt(AWAIT_LOOPS, recurring::awaitEnd));
    }

    /** Adds the last parts. */
    Lifecycle lifecycleOf(List<Part> parts, ServiceDescription description) {
        parts.add(Part.startedBy(() -> StartSummary.log(source, broker.system(), hasStore(), description)));
        // A simulated process has no JVM of its own.
        if (blueprint.application().hasWork() && environment.equals(Environment.system())) {
            var keepAlive = new KeepAlive();
            parts.add(Part.startedBy(keepAlive::start).at(AWAIT_LOOPS, keepAlive::stop));
        }
        return new Lifecycle(parts, blueprint.settings().drainTimeout(), environment);
    }

    public Publisher publisher() {
        return messaging.publisherOutside(
                transactions, hasStore() || blueprint.ports().transactions() != null);
    }

    public PendingBatch hold(Supplier<Connection> connection) {
        return messaging.hold(engines().strategy(), connection);
    }
}
