package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.Subscription;
import dev.tidings.internal.consumer.intake.Deduplication;
import dev.tidings.internal.consumer.intake.InboxMemory;
import dev.tidings.internal.consumer.pipeline.QueueKind;
import dev.tidings.internal.handler.OtherVersionException;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.retention.Horizon;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.saga.Saga;
import dev.tidings.saga.Sagas;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The entry point of this package: runs the sagas of an application. Thread-safe. */
public final class SagaEngine {

    private static final Logger log = LoggerFactory.getLogger(Saga.class);

    /** At the start, this many of the oldest and of the newest instances are checked. */
    private static final int SAMPLES = 100;

    private final TreeMap<String, SagaVersions> sagas = new TreeMap<>();
    private final SagaStore store;
    private final SagaClock clock;
    private final SagaContexts contexts;
    private final VersionWaits.Parts waits;
    private final SagaTimers timers;
    private final Map<String, SagaQueue> queues = new LinkedHashMap<>();
    private final Parts parts;

    /**
     * The parts that sagas use.
     *
     * @param source of this application's messages
     * @param instances how many run on this store
     */
    public record Parts(
            SagaStore store,
            SagaWaits waits,
            Sagas views,
            MessageTypes types,
            Horizon horizon,
            MessageFormat format,
            UnitOfWork unitOfWork,
            URI source,
            HandlerWatch watch,
            IntSupplier instances,
            InboxMemory memory,
            Environment environment) {}

    private SagaEngine(Collection<Saga<?>> definitions, Parts parts) {
        this.store = parts.store();
        this.parts = parts;
        this.clock = new SagaClock(parts.environment());
        this.contexts =
                new SagaContexts(store, parts.unitOfWork().interception().propagation(), parts.source());
        this.waits = new VersionWaits.Parts(parts.waits(), parts.views(), parts.format(), parts.types(), contexts);
        var working = new SagaProcess.Parts(store, parts.horizon(), parts.format(), clock, parts.source(), contexts);
        for (var saga : definitions) add(SagaDefinition.of(saga), working, parts.environment());
        var waiting = sagas.values().stream()
                .flatMap(versions -> versions.all().stream())
                .map(SagaProcess::waits)
                .filter(version -> !version.declared().isEmpty())
                .toList();
        var events = sagas.values().stream()
                .flatMap(versions -> versions.awaited(waits).stream())
                .toList();
        var upkeep = waiting.isEmpty()
                ? null
                : new WaitUpkeep(
                        waits.store(), waiting, events, parts.unitOfWork().bookkeeping(), parts.environment());
        this.timers = new SagaTimers(sagas, clock, contexts, upkeep, parts);
        boolean mayShare = !parts.unitOfWork().interception().surroundsHandlers();
        for (var versions : sagas.values())
            for (var queue : versions.queues(mayShare, waits))
                queues.put(queue.subscription().queue(), queue);
    }

    /** @throws ConfigurationException if a definition is invalid; the message names the remedy */
    public static SagaEngine of(Collection<Saga<?>> definitions, @Nullable Duration retention, Parts parts) {
        if (retention != null)
            for (var saga : definitions) SagaRules.requireRetention(SagaDefinition.of(saga), retention);
        return new SagaEngine(definitions, parts);
    }

    private <S extends Record> void add(SagaDefinition<S> saga, SagaProcess.Parts parts, Environment environment) {
        SagaRules.require(saga);
        var machine = new SagaMachine<>(saga, environment.random());
        sagas.computeIfAbsent(saga.name(), name -> new SagaVersions(name, store, contexts))
                .add(new SagaProcess<>(saga, machine, new VersionWaits(saga, waits), waits.types(), parts));
    }

    /** Returns the subscriptions for start events, awaited events and replies. */
    public List<Subscription> subscriptions() {
        return queues.values().stream().map(SagaQueue::subscription).toList();
    }

    /** Returns the kind of one of these queues. */
    public QueueKind kindOf(String name, Deduplication usual) {
        var queue = requireNonNull(queues.get(name));
        return new QueueKind(
                queue.subscription().isOnce() ? usual : new Receipts(name, usual, parts.memory()), queue.rules());
    }

    /**
     * Returns the types of all messages that the definitions send or publish.
     *
     * @throws ConfigurationException as {@link #of}
     */
    public static Set<Class<?>> published(Collection<Saga<?>> definitions) {
        var all = new HashSet<Class<?>>();
        if (!definitions.isEmpty()) all.add(SagaTimeout.class);
        for (var saga : definitions) all.addAll(SagaDefinition.of(saga).published());
        return all;
    }

    /** Returns the classes of the states of the definitions. */
    public static List<Class<? extends Record>> states(Collection<Saga<?>> definitions) {
        return definitions.stream()
                .<Class<? extends Record>>map(saga -> SagaDefinition.of(saga).state())
                .toList();
    }

    /**
     * Starts the timers, even if the database is down.
     *
     * @throws ConfigurationException if instances run whose earlier version or former name is missing here, or whose
     *     stored state does not fit
     */
    public void start() {
        if (sagas.isEmpty()) return;
        requireVersions();
        timers.start();
    }

    private void requireVersions() {
        try {
            clock.isNow(store.due(List.of(), 1).now());
            var all = store.unended();
            for (var unended : all) {
                var versions = sagas.get(unended.name());
                var process = versions == null ? null : versions.of(unended.version());
                if (process != null) {
                    requireReadable(process, unended);
                    continue;
                }
                if (versions == null) warnOfRename(unended, all);
                if (versions == null || isRollback(versions, unended)) {
                    log.warn(
                            "saga version missing here, saga={} version={} open={}; they wait unless another instance has it",
                            unended.name(),
                            unended.version(),
                            unended.count());
                    continue;
                }
                throw new ConfigurationException("Saga " + unended.name() + " version " + unended.version() + " has "
                        + unended.count() + " instances that have not ended, and no definition here. Keep the old one"
                        + " beside the new one until they have ended. To list them: tidings saga list --name "
                        + unended.name());
            }
        } catch (SQLException e) {
            log.warn("cannot check the versions of running sagas: {}", e.toString());
        }
    }

    /** The code of a rollback cannot have the later version, and its own sagas must go on. */
    private boolean isRollback(SagaVersions versions, SagaStore.Unended unended) {
        return unended.version() > versions.newest().saga().version();
    }

    /** Another role of the service may run the same definition under the other name, so this is no refusal. */
    private void warnOfRename(SagaStore.Unended unknown, List<SagaStore.Unended> all) throws SQLException {
        for (var each : sagas.entrySet()) {
            if (all.stream().anyMatch(unended -> unended.name().equals(each.getKey()))) continue;
            for (var kept : store.samples(new SagaStore.Definition(unknown.name(), unknown.version()), 1))
                if (couldHaveBegun(each.getValue().newest(), kept))
                    log.warn(
                            "saga seems renamed, from={} to={}; its open instances never end under a new name. Keep the former one",
                            unknown.name(),
                            each.getKey());
        }
    }

    private boolean couldHaveBegun(SagaProcess<?> process, KeptSaga kept) {
        try {
            process.requireSteps(kept);
            process.requireReadable(kept);
        } catch (OtherVersionException e) {
            return false;
        }
        var starts = waits.types().resolve(List.of(process.saga().start().event()));
        return waits.sagas().log(kept.id()).stream()
                .anyMatch(entry -> entry.from() == null && starts.named(entry.cause()) != null);
    }

    /**
     * Checks samples only, because there may be millions of instances. The oldest and the newest show whether an
     * upgrade or a rollback has changed the state.
     */
    private void requireReadable(SagaProcess<?> process, SagaStore.Unended unended) throws SQLException {
        var definition = new SagaStore.Definition(unended.name(), unended.version());
        for (var kept : store.samples(definition, SAMPLES)) {
            requireSteps(process, kept);
            try {
                process.requireReadable(kept);
            } catch (OtherVersionException e) {
                throw new ConfigurationException(
                        e.getMessage() + ". This version has " + unended.count()
                                + " instances that have not ended. Declare new components as @Nullable or Optional,"
                                + " or keep the old record for this version and give the new record a new version.",
                        e);
            }
        }
    }

    private static void requireSteps(SagaProcess<?> process, KeptSaga kept) {
        try {
            process.requireSteps(kept);
        } catch (OtherVersionException e) {
            throw new ConfigurationException(e.getMessage() + ".", e);
        }
    }

    public Set<SagaStore.Definition> definitions() {
        return timers.definitions();
    }

    public void found(DueWork.Found work) {
        timers.found(work);
    }

    /** Stops the timers. Idempotent. */
    public void stop() {
        timers.stop();
    }

    /** Waits for the saga that continues just now, after {@link #stop}. */
    public void awaitEnd(Duration atMost) {
        timers.awaitEnd(atMost);
    }
}
