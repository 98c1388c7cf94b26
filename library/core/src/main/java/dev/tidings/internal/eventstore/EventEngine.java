package dev.tidings.internal.eventstore;

import dev.tidings.ConfigurationException;
import dev.tidings.StoreException;
import dev.tidings.UnavailableException;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.PersonErased;
import dev.tidings.eventstore.Projection;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.personal.KeyedFormat;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.Environment;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.Transactions;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The event store and the running projections of an application: the only entry to this package. Thread-safe. */
public final class EventEngine {

    private static final Logger log = LoggerFactory.getLogger(Projection.class);

    private static final Duration GRACE = Duration.ofSeconds(1);

    private final EventJournal events;
    private final ProjectionPast past;
    private final UnitOfWork work;
    private final Environment environment;
    private final List<ProjectionRunner> runners = new ArrayList<>();

    /** The parts of the application that the event store uses. */
    public record Parts(
            URI source,
            MessageTypes types,
            KeyedFormat format,
            UnitOfWork work,
            Transactions transactions,
            HandlerWatch watch,
            Environment environment) {}

    private EventEngine(
            StoreParts store,
            Collection<Projection> projections,
            String owner,
            Parts application,
            ProjectionRunner.Parts parts) {
        this.events = new EventJournal(new EventJournal.Parts(
                store,
                parts.codec(),
                application.format(),
                parts.work(),
                parts.environment(),
                this::define,
                () -> application.transactions().isActive() || !areDefined(),
                () -> runners.forEach(ProjectionRunner::expectEvents)));
        this.past = parts.past();
        this.work = parts.work().bookkeeping();
        this.environment = parts.environment();
        var names = new HashSet<String>();
        for (var projection : projections) {
            if (!names.add(projection.name()))
                throw new ConfigurationException(
                        "There are two projections named " + projection.name() + ". Give one another name.");
            if (projection.handlers().isEmpty())
                throw new ConfigurationException(
                        "Projection " + projection.name() + " handles no event. Add a handler with on(…).");
            for (int shard = 0; shard < projection.settings().shards(); shard++)
                runners.add(new ProjectionRunner(projection, shard, isFirst(projection, projections), owner, parts));
        }
    }

    public static EventEngine of(StoreParts store, Collection<Projection> projections, Parts parts) {
        EventTags.require(parts.types());
        var codec = new EventCodec(
                parts.source(),
                readable(parts.types()),
                parts.format(),
                parts.work().interception(),
                parts.environment());
        var random = parts.environment().random();
        var owner = parts.source() + "/" + new UUID(random.nextLong(), random.nextLong());
        return new EventEngine(
                store,
                projections,
                owner,
                parts,
                new ProjectionRunner.Parts(
                        store.events(),
                        store.projectionLog(),
                        codec,
                        parts.work(),
                        parts.watch(),
                        parts.environment(),
                        new ShardGate(),
                        new ProjectionPast(projections, store.projectionLog(), store.events())));
    }

    private static boolean isFirst(Projection projection, Collection<Projection> all) {
        return all.stream()
                .noneMatch(other -> other.family().equals(projection.family())
                        && other.settings().version() < projection.settings().version());
    }

    /** @throws ConfigurationException for an event class, because nothing checks that its values read back */
    public static void requireRecord(MessageType type) {
        if (type.isEventClass())
            throw new ConfigurationException(type.javaClass().getName()
                    + " has an EventClass, but the event store and its projections need a record with @EventType.");
    }

    /** Adds the erasure, which is an event of Tidings itself. */
    private static MessageTypes readable(MessageTypes types) {
        var all = new ArrayList<Class<?>>(List.of(PersonErased.class));
        for (var type : types.all()) all.add(type.javaClass());
        return types.resolve(all);
    }

    public EventStore events() {
        return events;
    }

    /**
     * Compares the projections with their past. If the database does not answer, each does that before it runs.
     *
     * @throws ConfigurationException if one would apply stored events twice, or leave some out
     */
    public void verify() {
        try {
            past.requireAll();
        } catch (UnavailableException | StoreException e) {
            log.debug("projections are not compared yet: {}", e.toString());
        }
    }

    /**
     * Tells other instances which events the projections of this version handle, and starts them. If the database
     * refuses or does not answer, each append tells the others in its own transaction.
     */
    public void start() {
        try {
            if (!runners.isEmpty()) define();
        } catch (Exception e) {
            log.warn("definitions of projections are not stored yet: {}", e.toString());
        }
        try {
            events.completeTags();
        } catch (RuntimeException e) {
            log.warn("tags of stored events are not checked yet; the first decision does it: {}", e.toString());
        }
        runners.forEach(ProjectionRunner::start);
    }

    private void define() throws Exception {
        work.callAll(batch -> {
            define(batch.connection());
            return runners;
        });
        runners.forEach(ProjectionRunner::defined);
    }

    private boolean areDefined() {
        for (var runner : runners) if (!runner.isDefined()) return false;
        return true;
    }

    private void define(Connection transaction) throws SQLException {
        for (var runner : runners) runner.define(transaction);
    }

    /** Prevents further transactions, and returns at once. */
    public void stop() {
        runners.forEach(ProjectionRunner::stop);
    }

    /**
     * Stops, and waits for the running transactions.
     *
     * @param atMost the limit for all together. A batch that outlasts it gets two seconds more, even if this thread is
     *     interrupted
     */
    public void close(Duration atMost) {
        stop();
        long end = environment.nanoTime() + atMost.toNanos();
        for (var runner : runners) runner.awaitEnd(until(end));
        boolean wasInterrupted = Thread.interrupted();
        awaitGrace(); // after the interrupt
        awaitGrace(); // after the abort
        if (wasInterrupted) Thread.currentThread().interrupt();
    }

    private void awaitGrace() {
        long end = environment.nanoTime() + GRACE.toNanos();
        for (var runner : runners) runner.abortAfter(until(end));
    }

    private Duration until(long nanoTime) {
        return Duration.ofNanos(Math.max(0, nanoTime - environment.nanoTime()));
    }
}
