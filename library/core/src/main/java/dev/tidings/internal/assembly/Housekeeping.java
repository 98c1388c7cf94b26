package dev.tidings.internal.assembly;

import dev.tidings.Subscription;
import dev.tidings.Trouble;
import dev.tidings.internal.archive.ArchiveKeeper;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.bridge.Forwarders;
import dev.tidings.internal.change.AddedExchanges;
import dev.tidings.internal.change.ChangeWatch;
import dev.tidings.internal.change.Declaration;
import dev.tidings.internal.change.OwnRecord;
import dev.tidings.internal.change.Parking;
import dev.tidings.internal.consumer.Consumers;
import dev.tidings.internal.consumer.ContractAnnouncer;
import dev.tidings.internal.consumer.intake.InboxMemory;
import dev.tidings.internal.cursor.KnownCursors;
import dev.tidings.internal.description.QueueLocation;
import dev.tidings.internal.description.ServiceDescription;
import dev.tidings.internal.description.ServiceRecorder;
import dev.tidings.internal.description.ThisInstance;
import dev.tidings.internal.description.TrendReporter;
import dev.tidings.internal.healing.Healing;
import dev.tidings.internal.monitoring.QueueAges;
import dev.tidings.internal.monitoring.Sampler;
import dev.tidings.internal.outbox.Relay;
import dev.tidings.internal.recurring.RecurringEngine;
import dev.tidings.internal.retention.RetentionKeeper;
import dev.tidings.internal.sharing.SharedQueueWatch;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.trouble.Lookout;
import dev.tidings.internal.trouble.TroubleNotes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The periodic jobs of an instance with a store: they record it, watch it and clean up after it. Thread-safe. */
final class Housekeeping {

    private final Assembly instance;
    private final StoreParts store;
    private final List<Subscription> subscriptions;
    private final Parts parts;
    final ServiceDescription description;
    final Housekeeper housekeeper;
    final Lookout lookout;
    private final SharedQueueWatch sharing;

    private final ServiceRecorder recorder;
    private final TrendReporter trends;
    final ChangeWatch changes;
    private final ArchiveKeeper archive;
    private final Healing healing;

    /** The parts that the jobs look after. */
    record Parts(
            Relay relay,
            Consumers consumers,
            InboxMemory memory,
            AddedExchanges exchanges,
            RecurringEngine recurring,
            KnownCursors cursors,
            Forwarders forwarders) {}

    Housekeeping(Assembly instance, StoreParts store, String name, List<Subscription> subscriptions, Parts parts) {
        this.instance = instance;
        this.store = store;
        this.subscriptions = subscriptions;
        this.parts = parts;
        this.description = instance.descriptionOf(subscriptions);
        this.housekeeper = new Housekeeper(instance.environment);
        this.changes = newChanges(name);
        this.recorder = new ServiceRecorder(
                store.serviceRecords(),
                instance.source,
                description,
                instance.messaging.published(),
                changes,
                instance.environment);
        this.trends = newTrends(name);
        housekeeper.add("changes", changes);
        this.sharing = SharedQueueWatch.of(instance.broker, store.troubles(), name, instance.source, subscriptions);
        housekeeper.add("readers", sharing);
        var work = instance.workOf(parts.consumers(), parts.recurring(), this::troubles);
        this.lookout = new Lookout(instance.broker, store, work, instance.environment);
        addChores();
        instance.messaging.published().whenNew(housekeeper.add("description", recorder));
        housekeeper.add("trends", trends);
        var settings = instance.blueprint.settings();
        this.archive =
                new ArchiveKeeper(store.archive(), name, instance.source, settings.archive(), instance.environment);
        housekeeper.add("archive", archive);
        this.healing = newHealing(name);
        healing.addTo(housekeeper);
    }

    private Healing newHealing(String name) {
        return new Healing(
                new Healing.Instance(
                        name,
                        instance.blueprint.settings().heals(),
                        subscriptions,
                        description.queues(),
                        instance.types,
                        instance.messaging.published()),
                new Healing.Surroundings(
                        instance.broker,
                        store,
                        parts.memory().inbox(),
                        parts.cursors(),
                        parts.consumers(),
                        changes,
                        archive,
                        instance.environment));
    }

    void startHealing() {
        if (instance.contact.isDatabaseUp()) healing.start();
    }

    void reportArchive() {
        if (instance.contact.isDatabaseUp()) archive.start();
    }

    void startTrends() {
        trends.start(instance.contact.isDatabaseUp());
    }

    void startRecorder() {
        recorder.start(instance.contact.isDatabaseUp());
    }

    private ChangeWatch newChanges(String name) {

        var broker = instance.broker;
        var declared = Declaration.of(instance.source, broker.system(), subscriptions, description.queues());
        var parking = new Parking(
                store.unhandled().messages(),
                instance.format,
                instance.blueprint.settings().limits());
        return new ChangeWatch(
                new OwnRecord(store.changes(), name, declared),
                parts.exchanges(),
                parts.consumers().announcer(),
                new ChangeWatch.Parts(
                        broker,
                        parts.consumers().inlets(),
                        parts.memory().inbox(),
                        parking,
                        housekeeper,
                        instance.blueprint.settings().ownership(),
                        instance.environment));
    }

    private TrendReporter newTrends(String name) {

        var queues = subscriptions.stream()
                .map(Subscription::queue)
                .distinct()
                .sorted()
                .toList();
        var ages = new QueueAges(instance.broker, parts.consumers()::states, instance.environment);
        return new TrendReporter(
                store.trends(),
                ThisInstance.named(name, instance.source, queues),
                instance.counts,
                ages::now,
                instance.environment::nanoTime);
    }

    private List<Trouble> troubles() {
        var all = new ArrayList<>(healing.troubles());
        all.addAll(parts.forwarders().troubles());
        all.addAll(changes.troubles());
        all.addAll(sharing.troubles());
        return all;
    }

    private void addChores() {
        var environment = instance.environment;
        parts.relay().addChoresTo(housekeeper);
        parts.forwarders().addChoresTo(housekeeper, store::retries);
        if (!subscriptions.isEmpty()) housekeeper.add("location", new QueueLocation(instance.broker, store.notes()));
        if (!subscriptions.isEmpty())
            housekeeper.add("inbox-keeper", parts.memory().keeper());
        instance.addSampler(
                housekeeper,
                new Sampler.Sources(
                        instance.broker,
                        store,
                        parts.consumers()::states,
                        instance.watch,
                        parts.relay()::lanes,
                        lookout::all,
                        changes::formerQueues));

        housekeeper.add("troubles", new TroubleNotes(store.troubles(), instance.source, lookout::own, environment));
        var contracts = instance.blueprint.observers().contracts();
        var format = instance.blueprint.ports().format();
        if (contracts != null)
            housekeeper.add(
                    "contracts",
                    new ContractAnnouncer(
                            store.announcements(), instance.source, subscriptions, contracts, format, environment));
        housekeeper.add("links", () -> store.order().forgetLinks() ? Duration.ofMillis(100) : Duration.ofMinutes(10));
        var age = instance.blueprint.settings().retention();
        if (age != null) housekeeper.add("retention", new RetentionKeeper(store.retention(), age, housekeeper));
    }
}
