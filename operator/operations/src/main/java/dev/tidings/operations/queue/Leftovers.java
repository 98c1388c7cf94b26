package dev.tidings.operations.queue;

import dev.tidings.internal.store.Route;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.queue.Leftover.OnBroker;
import dev.tidings.operations.subscription.RecordedQueue;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.spi.Topology;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists and removes the leftovers of one service. Each change asks the broker first and deletes the record last, so it
 * can be repeated after a failure. A change that is not allowed throws {@link QueueRefusal}.
 */
public record Leftovers(Service service, QueueAccess access, Unsent.Publishers publishers) {

    public Leftovers(Service service, QueueAccess access) {
        this(service, access, Unsent.Publishers.beside(service));
    }

    /**
     * A person's request.
     *
     * @param discards whether the person gives up the waiting messages, which needs a reason
     */
    public record Consent(String who, String why, boolean discards) {
        public Consent {
            if (discards && why.isBlank()) throw new IllegalArgumentException("Discarding needs a reason.");
        }
    }

    /** Returns the leftovers by queue. If the broker does not answer, its figures are unknown. */
    public List<Leftover> list() throws SQLException {
        var queues = RecordedQueue.all(service).stream()
                .filter(each -> each.isLeft() || !each.left().isEmpty())
                .toList();
        if (queues.isEmpty()) return List.of();
        var all = new ArrayList<Leftover>();
        try (var broker = ServiceBroker.open(service, access)) {
            for (var each : queues)
                all.add(leftover(each.name(), each.isLeft(), each.left(), broker.figures(each.name())));
        } catch (UnreachableException e) {
            var unknown = OnBroker.unknown(e.address() + ": " + e.reason() + ". " + e.remedy());
            for (var each : queues.subList(all.size(), queues.size()))
                all.add(leftover(each.name(), each.isLeft(), each.left(), unknown));
        }
        return all;
    }

    private Leftover leftover(String queue, boolean isWhole, List<Route> routes, OnBroker figures) throws SQLException {
        var tables = new QueueTables(service, queue);
        var staying = RecordedQueue.named(service, queue).stream()
                .flatMap(each -> Stream.concat(each.kept().stream(), each.left().stream()))
                .filter(each -> !routes.contains(each))
                .toList();
        var unsent = Unsent.of(publishers, new Unsent.Ending(queue, isWhole, routes, staying));
        return new Leftover(queue, isWhole, routes, isWhole ? tables.stored() : tables.strays(routes), unsent, figures);
    }

    /** Returns whether the store has a record or a message of the queue. */
    public boolean knows(String queue) throws SQLException {
        return service.store().consumers().contains(queue) || new QueueTables(service, queue).stored() > 0;
    }

    /**
     * Ends the leftover bindings of a queue, and returns them.
     *
     * @param type a type or a pattern; null for all
     */
    public Leftover unbind(String queue, @Nullable String type, Consent consent)
            throws SQLException, UnreachableException {
        var recorded = RecordedQueue.named(service, queue).orElseThrow(() -> unknown(queue));
        var routes = recorded.left().stream()
                .filter(each -> type == null || Leftover.typeOf(each).equals(type))
                .toList();
        if (routes.isEmpty() && recorded.isMoving()) throw QueueRefusal.moving(queue);
        if (routes.isEmpty())
            throw QueueRefusal.of(
                    queue,
                    "has no leftover binding" + (type == null ? "" : " of " + type)
                            + ". Deploy a version without the handler first. A killed instance counts for half a minute.");
        requireNoSagas(recorded);
        var ending = bindingsOf(routes.stream());
        requireNoNeighbour(queue, other -> !Collections.disjoint(ending, bindingsOf(other.kept().stream())));
        boolean isShared = ending.removeAll(bindingsOf(Stream.concat(recorded.kept().stream(), recorded.left().stream())
                .filter(each -> !routes.contains(each))));
        try (var broker = ServiceBroker.open(service, access)) {
            var leftover = leftover(queue, false, routes, broker.figures(queue));
            requireConsent(
                    leftover,
                    consent,
                    isShared ? "More can come, because another handler needs the same routing key." : "");
            broker.rebind(queue, ending, Set.of());
            try {
                // A message that came meanwhile would block its subject, and no record would explain it.
                if (!consent.discards())
                    requireConsent(leftover(queue, false, routes, broker.figures(queue)), consent, "");
                deleteBindings(leftover, consent);
            } catch (QueueRefusal e) {
                broker.rebind(queue, Set.of(), ending);
                throw e;
            }
            new QueueTables(service, queue).sweep();
            return leftover;
        }
    }

    private void deleteBindings(Leftover leftover, Consent consent) throws SQLException {
        var queue = leftover.queue();
        var action =
                new Action(consent.who(), "queues unbind", "queue " + queue + ", " + leftover.types(), consent.why());
        service.act(action, bound -> {
            RecordedQueue.lock(bound);
            var kept =
                    RecordedQueue.named(bound, queue).map(RecordedQueue::kept).orElse(List.of());
            for (var route : leftover.bindings())
                if (kept.contains(route)
                        || !new QueueTables(bound, queue).unbind(route, consent.discards() ? action.why() : null))
                    throw QueueRefusal.of(
                            queue, "keeps its bindings, because an instance that needs them has just started.");
            return leftover.bindings().size();
        });
    }

    /** Deletes a queue with its dead letters and its records, and returns what it held. */
    public Leftover remove(String queue, Consent consent) throws SQLException, UnreachableException {
        if (queue.endsWith(".dlq"))
            throw QueueRefusal.of(queue, "holds dead letters. It is removed with its own queue.");
        var recorded = RecordedQueue.named(service, queue);
        recorded.ifPresent(Leftovers::requireRemovable);
        requireNoNeighbour(queue, other -> !other.isLeft() || other.hasOrphanedSagas());
        try (var broker = ServiceBroker.open(service, access)) {
            boolean isForeign = recorded.isEmpty() && broker.has(queue);
            if (!isForeign && !knows(queue)) throw unknown(queue);
            var leftover = leftover(
                    queue, true, recorded.map(RecordedQueue::left).orElse(List.of()), broker.provenFigures(queue));
            if (leftover.broker().consumers() > 0)
                throw QueueRefusal.of(
                        queue,
                        "has consumers. Stop them. If it belongs to another service, run " + command("forget", queue));
            requireConsent(
                    leftover,
                    consent,
                    isForeign ? "This store has no record of it, so another service may need it." : "");
            RecordedQueue.named(service, queue).ifPresent(Leftovers::requireRemovable); // connecting took time
            broker.delete(queue);
            var action = new Action(consent.who(), "queues remove", "queue " + queue, consent.why());
            if (consent.discards()) new QueueTables(service, queue).discardAll(action.why());
            service.act(action, bound -> {
                RecordedQueue.lock(bound);
                // An instance that has just started declares the queue again.
                if (RecordedQueue.named(bound, queue).map(RecordedQueue::isLeft).orElse(true))
                    new QueueTables(bound, queue).deleteRecords();
                return 1;
            });
            return leftover;
        }
    }

    /** Deletes only this store's records of a queue. Returns the number of its stored messages, which stay. */
    public long forget(String queue, String who, String why) throws SQLException {
        service.act(new Action(who, "queues forget", "queue " + queue, why), bound -> {
            RecordedQueue.lock(bound);
            RecordedQueue.named(bound, queue).ifPresent(recorded -> {
                if (recorded.move() == RecordedQueue.Move.BEGUN)
                    throw QueueRefusal.of(
                            queue,
                            "takes part in a move that has begun. Stop its other consumers, and let an instance of the service finish it.");
                requireUndeclared(recorded);
                requireNoSagas(recorded);
            });
            if (!new QueueTables(bound, queue).deleteRecords()) throw unknown(queue);
            return 1;
        });
        return new QueueTables(service, queue).stored();
    }

    private static void requireRemovable(RecordedQueue queue) {
        if (queue.isMoving()) throw QueueRefusal.moving(queue.name());
        requireUndeclared(queue);
        requireNoSagas(queue);
        if (queue.isWanted())
            throw QueueRefusal.of(
                    queue.name(),
                    "belongs to a service that does not run now. Start a version without it. If the service has gone for good, first run "
                            + command("forget", queue.name()));
    }

    private static void requireUndeclared(RecordedQueue queue) {
        if (queue.isDeclared())
            throw QueueRefusal.of(
                    queue.name(),
                    "is in use. Deploy a version without its subscription first. A killed instance counts for half a minute.");
    }

    private static void requireNoSagas(RecordedQueue queue) {
        if (queue.hasOrphanedSagas())
            throw QueueRefusal.of(
                    queue.name(),
                    "is needed by open sagas. Run their version until they have ended. " + Tool.COMMAND
                            + " saga list shows them.");
    }

    /** @param warning empty, or why even an empty queue needs consent */
    private static void requireConsent(Leftover leftover, Consent consent, String warning) {
        if (!consent.discards() && (leftover.mayHaveMessages() || !warning.isEmpty()))
            throw QueueRefusal.withoutConsent(leftover, warning);
    }

    /** Another service of the database may use the same queue, and have no consumer at the moment. */
    private void requireNoNeighbour(String queue, Predicate<RecordedQueue> needsIt) throws SQLException {
        var own = service.store().schema();
        for (var schema : StoreInspection.schemas(service.database())) {
            var other = new Service(schema, service.database(), schema);
            if (!schema.equals(own)
                    && RecordedQueue.isReadable(other)
                    && RecordedQueue.named(other, queue).filter(needsIt).isPresent())
                throw QueueRefusal.of(
                        queue,
                        "is needed by the service in schema " + schema + ". To leave it to that service, run "
                                + command("forget", queue) + " --schema " + own);
        }
    }

    private static QueueRefusal unknown(String queue) {
        return QueueRefusal.of(queue, "is not known. " + Tool.COMMAND + " queues list shows what is left over.");
    }

    private static String command(String verb, String queue) {
        return Tool.COMMAND + " queues " + verb + " " + queue;
    }

    private static Set<Topology.Binding> bindingsOf(Stream<Route> routes) {
        return routes.filter(each -> !each.exchange().isEmpty())
                .map(each -> new Topology.Binding(each.exchange(), each.key(), each.queue()))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
