package dev.tidings.internal.assembly;

import dev.tidings.Subscription;
import dev.tidings.Trouble;
import dev.tidings.internal.archive.ArchiveKeeper;
import dev.tidings.internal.archive.QueueProgress;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.bridge.Forwarders;
import dev.tidings.internal.bridge.IdentityWatch;
import dev.tidings.internal.change.AddedExchanges;
import dev.tidings.internal.change.ChangeWatch;
import dev.tidings.internal.change.Declaration;
import dev.tidings.internal.change.OwnRecord;
import dev.tidings.internal.change.Parking;
import dev.tidings.internal.change.TopologyWatch;
import dev.tidings.internal.consumer.Consumers;
import dev.tidings.internal.consumer.ContractAnnouncer;
import dev.tidings.internal.consumer.intake.InboxMemory;
import dev.tidings.internal.description.ServiceDescription;
import dev.tidings.internal.description.ServiceRecorder;
import dev.tidings.internal.description.ThisInstance;
import dev.tidings.internal.description.TrendReporter;
import dev.tidings.internal.monitoring.QueueAges;
import dev.tidings.internal.monitoring.Sampler;
import dev.tidings.internal.outbox.Relay;
import dev.tidings.internal.ports.Port;
import dev.tidings.internal.recurring.RecurringEngine;
import dev.tidings.internal.retention.RetentionKeeper;
import dev.tidings.internal.route.RouteKeeper;
import dev.tidings.internal.sharing.SharedQueueWatch;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.trouble.Lookout;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.internal.trouble.TroubleNotes;
import dev.tidings.spi.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The periodic jobs of an instance with a store: they record it, watch it and clean up after it. Thread-safe. */
final class Housekeeping {

    private final Assembly instance;
    private final Store store;
    private final List<Subscription> subscriptions;
    private final Parts parts;
    final ServiceDescription description;
    final Housekeeper housekeeper;
    final Lookout lookout;
    final IdentityWatch identities;
    private final TopologyWatch topology;

    // A store of another maker may lack what these need.
    private final @Nullable ServiceRecorder recorder;
    private final @Nullable TrendReporter trends;
    final @Nullable ChangeWatch changes;
    private final @Nullable ArchiveKeeper archive;

    /** The parts that the jobs look after. */
    record Parts(
            Relay relay,
            Consumers consumers,
            InboxMemory memory,
            AddedExchanges exchanges,
            RecurringEngine recurring,
            Archiving archiving,
            Forwarders forwarders) {}

    Housekeeping(Assembly instance, Store store, String name, List<Subscription> subscriptions, Parts parts) {
        this.instance = instance;
        this.store = store;
        this.subscriptions = subscriptions;
        this.parts = parts;
        this.description = instance.descriptionOf(subscriptions);
        this.housekeeper = new Housekeeper(instance.environment);
        this.topology =
                new TopologyWatch(instance.broker, Port.TOPOLOGY.in(store.serviceRecords()), instance.environment);
        topology.addTo(housekeeper, instance.source);
        this.identities = new IdentityWatch(Port.TIMED_INBOX.in(store.inbox()));
        identities.addTo(housekeeper);
        var changes = newChanges(name);
        this.changes = changes;
        this.recorder = newRecorder(queue -> changes == null || changes.isSettled(queue));
        this.trends = recorder == null ? null : newTrends(name);
        if (changes != null) housekeeper.add("changes", changes);
        var sharing = SharedQueueWatch.of(instance.broker, store, name, instance.source, subscriptions);
        if (sharing != null) housekeeper.add("readers", sharing);
        var ignored = changes == null ? ignoredMoves() : List.<Trouble>of();
        var work = instance.workOf(parts.consumers(), parts.recurring(), () -> troublesWith(ignored, sharing));
        this.lookout = new Lookout(instance.broker, store, work, instance.environment);
        addChores();
        if (recorder != null) instance.messaging.published().whenNew(housekeeper.add("description", recorder));
        if (trends != null) housekeeper.add("trends", trends);
        Predicate<String> isSettled = queue -> changes != null && changes.isSettled(queue);
        var queues = new QueueProgress(
                subscriptions, instance.broker, parts.consumers()::states, isSettled, instance.environment);
        this.archive = parts.archiving().addChoresTo(housekeeper, name, queues);
    }

    void readTopology() {
        topology.start(instance.contact.isDatabaseUp());
    }

    void requireStableIds() {
        if (archive != null && instance.contact.isDatabaseUp()) archive.requireStableIds();
    }

    void reportArchive() {
        if (archive != null && instance.contact.isDatabaseUp()) archive.start();
    }

    void startTrends() {
        if (trends != null) trends.start(instance.contact.isDatabaseUp());
    }

    void startRecorder() {
        if (recorder != null) recorder.start(instance.contact.isDatabaseUp());
    }

    private @Nullable ChangeWatch newChanges(String name) {
        var records = Port.CHANGES.in(store.serviceRecords());
        if (records == null) return null;
        var broker = instance.broker;
        var declared = Declaration.of(instance.source, broker.system(), subscriptions, description.queues());
        var parking = new Parking(
                store.unhandled().messages(),
                instance.format,
                instance.blueprint.settings().limits());
        return new ChangeWatch(
                new OwnRecord(records, name, declared),
                parts.exchanges(),
                new ChangeWatch.Parts(
                        broker,
                        parts.consumers().inlets(),
                        parts.memory().inbox(),
                        parking,
                        housekeeper,
                        instance.environment));
    }

    private @Nullable ServiceRecorder newRecorder(Predicate<String> isSettled) {
        var records = store.serviceRecords();
        if (records == null) return null;
        return new ServiceRecorder(
                records, instance.source, description, instance.messaging.published(), isSettled, instance.environment);
    }

    private @Nullable TrendReporter newTrends(String name) {
        var records = store.trends();
        if (records == null) return null;
        var queues = subscriptions.stream()
                .map(Subscription::queue)
                .distinct()
                .sorted()
                .toList();
        var ages = new QueueAges(instance.broker, parts.consumers()::states, instance.environment);
        return new TrendReporter(
                records,
                ThisInstance.named(name, instance.source, queues),
                instance.counts,
                ages::now,
                instance.environment::nanoTime);
    }

    /** A broker that cannot move either is mostly that of a test, so it gets only the warning. */
    private List<Trouble> ignoredMoves() {
        var all = new ArrayList<Trouble>();
        for (var each : subscriptions) {
            var formerly = QueueSubscription.from(each).identity().formerly();
            if (formerly == null || formerly.isEmpty()) continue;
            var text =
                    "formerly has no effect, so the messages of " + formerly + " can stay behind or take effect twice."
                            + " This store cannot record a move. A wrapper of a store must return serviceRecords() unchanged.";
            LoggerFactory.getLogger(Subscription.class).warn("queue={}: {}", each.queue(), text);
            all.add(TroubleKind.RISKY_SETUP.at(each.queue(), 1, text));
        }
        return Port.QUEUE_ADMIN.in(instance.broker) == null ? List.of() : all;
    }

    private List<Trouble> troublesWith(List<Trouble> lasting, @Nullable SharedQueueWatch sharing) {
        var all = new ArrayList<>(lasting);
        all.addAll(topology.troubles());
        all.addAll(identities.troubles());
        all.addAll(parts.forwarders().troubles());
        if (changes != null) all.addAll(changes.troubles());
        if (sharing != null) all.addAll(sharing.troubles());
        if (changes != null && !instance.messaging.published().all().isEmpty())
            all.addAll(changes.troublesOfPublisher());
        return all;
    }

    private void addChores() {
        var environment = instance.environment;
        parts.relay().addChoresTo(housekeeper);
        parts.forwarders().addChoresTo(housekeeper, store::retries);
        parts.relay().routes().ignoreBroadcastsAmong(description.queues());
        parts.relay().routes().noteOnlyRoutesOf(instance.types);
        var routes = new RouteKeeper(parts.relay().routes(), environment);
        routes.addTo(housekeeper);
        instance.messaging.reportVerdictsTo(routes::sentDirectly);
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
                        changes == null ? Set::of : changes::formerQueues));
        housekeeper.add("troubles", new TroubleNotes(store.troubles(), instance.source, lookout::own, environment));
        var contracts = instance.blueprint.observers().contracts();
        var format = instance.blueprint.ports().format();
        if (contracts != null)
            housekeeper.add(
                    "contracts",
                    new ContractAnnouncer(
                            store.announcements(), instance.source, subscriptions, contracts, format, environment));
        var age = instance.blueprint.settings().retention();
        if (age != null) housekeeper.add("retention", new RetentionKeeper(store, age, housekeeper));
    }
}
