package dev.tidings.internal.assembly;

import static java.util.Objects.requireNonNull;

import dev.tidings.Subscription;
import dev.tidings.Trouble;
import dev.tidings.internal.archive.ArchiveKeeper;
import dev.tidings.internal.archive.QueueProgress;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.change.AddedExchanges;
import dev.tidings.internal.change.ChangeRecords;
import dev.tidings.internal.change.ChangeWatch;
import dev.tidings.internal.change.Declaration;
import dev.tidings.internal.change.OwnRecord;
import dev.tidings.internal.change.Parking;
import dev.tidings.internal.consumer.Consumers;
import dev.tidings.internal.consumer.ContractAnnouncer;
import dev.tidings.internal.consumer.QueueSubscription;
import dev.tidings.internal.description.ServiceDescription;
import dev.tidings.internal.description.ServiceRecorder;
import dev.tidings.internal.description.ThisInstance;
import dev.tidings.internal.description.TrendReporter;
import dev.tidings.internal.inbox.LinkedInbox;
import dev.tidings.internal.monitoring.AgeBudgets;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.monitoring.Listeners;
import dev.tidings.internal.monitoring.MessageCounts;
import dev.tidings.internal.monitoring.QueueAges;
import dev.tidings.internal.monitoring.Sampler;
import dev.tidings.internal.outbox.Relay;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.publish.DeclaredTypes;
import dev.tidings.internal.recurring.RecurringEngine;
import dev.tidings.internal.retention.RetentionKeeper;
import dev.tidings.internal.sharing.SharedQueueWatch;
import dev.tidings.internal.transaction.Messaging;
import dev.tidings.internal.trouble.Lookout;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.internal.trouble.TroubleNotes;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.store.Store;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The periodic jobs of one instance: they record it, watch it and clean up after it. Thread-safe. */
final class Housekeeping {

    /** A little more than the store allows its query. */
    private static final Duration SAMPLE_WAITS = Duration.ofSeconds(6);

    private final Blueprint blueprint;
    private final URI source;
    private final Environment environment;
    private final @Nullable Store store;
    private final List<Subscription> subscriptions;
    private final Parts parts;
    private final ServiceDescription description;
    private final Housekeeper housekeeper;
    private final @Nullable ServiceRecorder recorder;
    private final @Nullable TrendReporter trends;
    private final @Nullable ChangeWatch changes;
    private final Lookout lookout;

    /** The parts that the jobs look after. Without a store, there is no relay and no inbox. */
    record Parts(
            Broker broker,
            KeyedFormat format,
            Messaging messaging,
            @Nullable Relay relay,
            Consumers consumers,
            @Nullable LinkedInbox inbox,
            AddedExchanges exchanges,
            RecurringEngine recurring,
            HandlerWatch watch,
            Listeners listeners,
            MessageCounts counts,
            AgeBudgets ageBudgets) {}

    Housekeeping(Blueprint blueprint, String name, List<Subscription> subscriptions, Parts parts) {
        var application = blueprint.application();
        this.blueprint = blueprint;
        this.source = application.source();
        this.environment = blueprint.ports().environment();
        this.store = blueprint.ports().store();
        this.subscriptions = subscriptions;
        this.parts = parts;

        this.description = new ServiceDescription(subscriptions, application.sagas(), application.namedTypes());
        this.recorder = newRecorder(description);
        this.trends = recorder == null ? null : newTrends(name);
        this.housekeeper = new Housekeeper(environment);
        this.changes = parts.inbox() == null ? null : newChanges(name, description, parts.inbox());
        if (changes != null) {
            housekeeper.add("changes", changes);
            requireNonNull(recorder).recordOnly(changes::isSettled);
        }
        var sharing = SharedQueueWatch.of(parts.broker(), store, name, source, subscriptions);
        if (sharing != null) housekeeper.add("readers", sharing);
        this.lookout = newLookout(sharing);
        addChores();
        if (recorder != null) parts.messaging().published().whenNew(housekeeper.add("description", recorder));
        if (trends != null) housekeeper.add("trends", trends);
    }

    /** Adds the jobs of the archive. Returns null if the store has none. */
    @Nullable
    ArchiveKeeper keep(Archiving archiving, String name) {
        var queues = new QueueProgress(
                subscriptions,
                parts.broker(),
                parts.consumers()::states,
                queue -> changes != null && changes.isSettled(queue),
                environment);
        return archiving.addChoresTo(housekeeper, name, queues);
    }

    void startTrends(boolean isDatabaseUp) {
        if (trends != null) trends.start(isDatabaseUp);
    }

    void startRecorder(boolean isDatabaseUp) {
        if (recorder != null) recorder.start(isDatabaseUp);
    }

    void startChores() {
        housekeeper.start();
    }

    void close() {
        housekeeper.close();
    }

    @Nullable
    ChangeWatch changes() {
        return changes;
    }

    ServiceDescription description() {
        return description;
    }

    Lookout lookout() {
        return lookout;
    }

    private @Nullable ContractAnnouncer newAnnouncer() {
        var contracts = blueprint.observers().contracts();
        if (contracts == null) return null;
        if (store == null) throw Blueprint.needsStore("announceContracts");
        return new ContractAnnouncer(
                store.announcements(),
                source,
                subscriptions,
                contracts,
                blueprint.ports().format(),
                environment);
    }

    private @Nullable ChangeWatch newChanges(String name, ServiceDescription description, LinkedInbox inbox) {
        if (store == null || !(store.serviceRecords() instanceof ChangeRecords.Source records)) return null;
        var declared = Declaration.of(source, parts.broker().system(), subscriptions, description.queues());
        var parking = new Parking(
                store.unhandled().messages(),
                parts.format(),
                blueprint.settings().limits());
        return new ChangeWatch(
                new OwnRecord(records.changes(), name, declared),
                parts.exchanges(),
                new ChangeWatch.Parts(
                        parts.broker(), parts.consumers().inlets(), inbox, parking, housekeeper, environment));
    }

    private @Nullable ServiceRecorder newRecorder(ServiceDescription description) {
        var records = store == null ? null : store.serviceRecords();
        if (records == null) return null;
        return new ServiceRecorder(
                records, source, description, parts.messaging().published(), environment);
    }

    private @Nullable TrendReporter newTrends(String name) {
        var records = store == null ? null : store.trends();
        if (records == null) return null;
        var queues = subscriptions.stream()
                .map(each -> QueueSubscription.from(each).queue())
                .distinct()
                .sorted()
                .toList();
        var ages = new QueueAges(parts.broker(), parts.consumers()::states, environment);
        return new TrendReporter(
                records, ThisInstance.named(name, source, queues), parts.counts(), ages::now, environment::nanoTime);
    }

    private Lookout newLookout(@Nullable SharedQueueWatch sharing) {
        var declaredTypes = parts.broker().adapterPort(DeclaredTypes.class);
        Supplier<List<Trouble>> ofChanges = () -> {
            var all = new ArrayList<Trouble>();
            if (changes != null) all.addAll(changes.troubles());
            if (sharing != null) all.addAll(sharing.troubles());
            if (changes != null && !parts.messaging().published().all().isEmpty())
                all.addAll(changes.troublesOfPublisher());
            if (declaredTypes != null) all.addAll(declaredTypes.contradictions());
            all.addAll(parts.format().formatTroubles());
            for (var queue : parts.watch().committingEarly())
                all.add(TroubleKind.RISKY_SETUP.at(queue, 1, HandlerWatch.EARLY_COMMIT));
            return all;
        };
        var work = new Lookout.Work(
                parts.consumers().topology().queues(),
                parts.consumers()::states,
                parts.ageBudgets()::lateMessages,
                parts.watch()::stuck,
                parts.recurring()::failures,
                ofChanges);
        return new Lookout(parts.broker(), store, work, environment);
    }

    private void addChores() {
        var relay = parts.relay();
        if (relay != null) relay.addChoresTo(housekeeper);
        parts.consumers().addChoresTo(housekeeper);
        var sources = new Sampler.Sources(
                parts.broker(),
                store,
                parts.consumers()::states,
                parts.watch(),
                relay == null ? () -> null : relay::lanes,
                () -> lookout.all(SAMPLE_WAITS),
                changes == null ? Set::of : changes::formerQueues);
        if (parts.listeners().isActive())
            housekeeper.add("sampler", new Sampler(parts.listeners(), sources, environment));
        var troubles = store == null ? null : store.troubles();
        if (troubles != null)
            housekeeper.add("troubles", new TroubleNotes(troubles, source, lookout::own, environment));
        var announcer = newAnnouncer();
        if (announcer != null) housekeeper.add("contracts", announcer);
        var age = blueprint.settings().retention();
        if (store != null && age != null) housekeeper.add("retention", new RetentionKeeper(store, age, housekeeper));
    }
}
