package dev.tidings.internal.assembly;

import static dev.tidings.internal.assembly.Stage.DISCONNECT;

import dev.tidings.ConfigurationException;
import dev.tidings.eventstore.EventStore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.bridge.Acceptor;
import dev.tidings.internal.change.AddedExchanges;
import dev.tidings.internal.consumer.Consumers;
import dev.tidings.internal.monitoring.Sampler;
import dev.tidings.internal.recurring.RecurringEngine;
import dev.tidings.internal.store.ArchiveSettings;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.text.Advice;
import dev.tidings.internal.trouble.Lookout;
import dev.tidings.spi.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** An instance without a store: messages leave before the commit, and are handled at least once. */
final class WithoutStore extends Assembly {

    private final Engines engines;

    WithoutStore(Blueprint blueprint) {
        super(blueprint, Transactions::none, List.of(), null);
        if (blueprint.observers().recordHistory()) throw needsStore("recordHistory needs");
        if (!blueprint.settings().archive().equals(ArchiveSettings.DEFAULT)) throw needsStore("The archive needs");
        if (blueprint.observers().contracts() != null) throw needsStore("announceContracts needs");

        if (!blueprint.application().sagas().isEmpty()) throw needsStore("Sagas need");
        if (!blueprint.application().projections().isEmpty()) throw needsStore("A projection needs");

        for (var each : blueprint.application().subscriptions())
            if (!each.handlers().sinks().isEmpty()) throw needsStore("The forwarder " + each.queue() + " needs");
        var strategy = messaging.confirmed();
        var unitOfWork = messaging.unitOfWork(transactions, strategy);
        var requests = messaging.requests(broker, format, transactions, environment);
        var recurring = new RecurringEngine(blueprint.application().recurring(), null, partsOfTicks(unitOfWork));
        var subscriptions = subscriptionsWith(List.of());
        broker.admin().host().serve(HostedQueues.of(null, subscriptions));
        var consumers = new Consumers(
                subscriptions, partsOfConsumers(unitOfWork, new AddedExchanges(null, subscriptions)), null);
        var lookout = new Lookout(broker, null, workOf(consumers, recurring, List::of), environment);
        var housekeeper = new Housekeeper(environment);
        addSampler(
                housekeeper,
                new Sampler.Sources(broker, null, consumers::states, watch, () -> null, lookout::all, Set::of));

        var description = descriptionOf(subscriptions);
        var topology = topologyOf(consumers);
        var parts = new ArrayList<Part>();
        parts.add(Part.startedBy(() -> contact.connect(broker, topology, ownedOf(subscriptions)))
                .at(DISCONNECT, broker::close));
        parts.addAll(working(requests, consumers, housekeeper, recurring));
        var lifecycle = lifecycleOf(parts, description);
        this.engines = new Engines(strategy, unitOfWork, requests, recurring, consumers, lookout, lifecycle);
    }

    private static ConfigurationException needsStore(String whatNeeds) {
        return new ConfigurationException(whatNeeds + " a store. " + Advice.addStore());
    }

    @Override
    public Engines engines() {
        return engines;
    }

    @Override
    public StoreParts storeFor(String what) {
        throw needsStore(what + " need");
    }

    @Override
    public EventStore events() {
        throw needsStore("The event store needs");
    }

    @Override
    public Acceptor acceptor() {
        throw needsStore("Accepting a message needs");
    }
}
