package dev.tidings.internal.change;

import static java.util.stream.Collectors.toSet;

import dev.tidings.BrokerStatus;
import dev.tidings.ConfigurationException;
import dev.tidings.StoreException;
import dev.tidings.Subscription;
import dev.tidings.TidingsException;
import dev.tidings.Trouble;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.background.Housekeeper;
import dev.tidings.internal.consumer.Announcer;
import dev.tidings.internal.consumer.Inlet;
import dev.tidings.internal.description.ServiceRecorder;
import dev.tidings.internal.inbox.LinkedInbox;
import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.internal.store.Route;
import dev.tidings.internal.store.ServicePast;
import dev.tidings.internal.store.Split;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares an instance with the store's record, at its start and then as a chore. It refuses the start, holds queues back
 * until their move has ended, and reports what is left over.
 */
public final class ChangeWatch implements Chore, ServiceRecorder.Comparison {
    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final Duration EVERY = Duration.ofSeconds(10);
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration AT_ONCE = Duration.ofMillis(100);

    /** After an outage, running instances look dead until they have renewed their records. */
    private static final Duration AFTER_OUTAGE = Duration.ofSeconds(15);

    /** Each failed write means that another instance has succeeded. */
    private static final int MOST_WRITES = 100;

    private final OwnRecord own;
    private final AddedExchanges exchanges;
    private final Parts parts;
    private final FormerQueues queues;
    private final ChangeTroubles troubles;
    private final Move move;
    private final UnannouncedQueues unannounced;
    private Set<Route> unbound;
    private Topology topology = Topology.empty();
    private volatile boolean isCompared;
    private volatile Set<String> formerQueues = Set.of();
    private volatile boolean mustDeclare;
    private boolean hasStarted;
    private boolean isBlind;
    private boolean canSkipLook;
    private long trustedFrom;

    /** Starts the broker, and declares a topology. */
    public interface Connect {

        /** Returns whether the broker has answered in time. */
        boolean with(Topology topology);
    }

    /** @param inlets by queue */
    public record Parts(
            Broker broker,
            Map<String, Inlet> inlets,
            LinkedInbox inbox,
            Parking parking,
            Housekeeper housekeeper,
            Ownership ownership,
            Environment environment) {}

    public ChangeWatch(OwnRecord own, AddedExchanges exchanges, Announcer announcer, Parts parts) {
        this.exchanges = exchanges;
        this.own = own;
        this.parts = parts;
        this.queues = new FormerQueues(parts.broker(), parts.environment());
        this.troubles = new ChangeTroubles(queues);
        this.move = new Move(own, parts, queues);
        this.unannounced = new UnannouncedQueues(announcer, parts.broker());
        this.unbound = routesWhere(
                route -> !own.declared().queueOf(route).formerQueues().isEmpty() || exchanges.needsNote(route));
        this.trustedFrom = parts.environment().nanoTime();
    }

    /**
     * Compares, and then declares the topology that need not wait for a move. Call it before the consumers start.
     *
     * @throws ConfigurationException if this version must not run; nothing has changed then
     */
    public void start(boolean isDatabaseUp, Topology whole, Connect connect) {
        topology = whole;
        parts.inlets().values().forEach(Inlet::hold);
        unannounced.holdAll();
        try {
            if (isDatabaseUp) {
                canSkipLook = compare(own.declared().queues().keySet(), () -> connect.with(Topology.empty()))
                        .areNone();
                unannounced.announce();
            } else {
                distrust();
            }
        } catch (UnavailableException e) {
            distrust();
        } catch (StoreException e) {
            goOnWithout(e);
        }
        hasStarted = true;
        canSkipLook &= unannounced.areNone();
        try {
            if (connect.with(declarable()) && unannounced.releaseUnread()) connect.with(declarable());
            unannounced.declared();
        } catch (RuntimeException e) {
            end();
            throw e;
        }
        openInlets();
    }

    private Topology declarable() {
        return unannounced.leaveOutOf(withoutUnbound());
    }

    /** A refusal becomes a condition. */
    private void declare() {
        var unused = parts.broker().declare(declarable()).whenComplete((done, refusal) -> unannounced.declared());
    }

    private Topology withoutUnbound() {
        if (unbound.isEmpty()) return topology;
        var bound = routesWhere(route -> !unbound.contains(route));
        var later = Route.bindingsOf(unbound.stream());
        later.removeAll(Route.bindingsOf(bound.stream()));
        var bindings = new HashSet<>(topology.bindings());
        bindings.removeAll(later);
        var names = new HashSet<>(topology.queues());
        if (queues.movesBacklog()) // a queue without bindings would need a log of its own
        for (var each : later) if (!Route.queuesOf(bound).contains(each.queue())) names.remove(each.queue());
        return new Topology(topology.exchanges(), names, topology.orderedQueues(), bindings);
    }

    private Set<Route> routesWhere(Predicate<Route> test) {
        return own.declared().routes().stream().filter(test).collect(toSet());
    }

    /**
     * Reads the record, and makes it show this instance.
     *
     * @param unread the queues that can still be held
     */
    private Differences compare(Set<String> unread, Runnable connect) {
        for (int writes = 0; writes < MOST_WRITES; writes++) {
            var differences = own.read();
            if (!isCompared) judge(differences, connect);
            if (differences.refusal().isEmpty()) link(differences);
            var toHold = new HashSet<>(unread);
            toHold.retainAll(differences.concerned());
            if (toHold.isEmpty() && !unread.isEmpty()) collectStrays(differences);
            var self = differences.past().own();
            if (isCompared
                    && self != null
                    && !self.isMoving()
                    && self.held().equals(toHold)
                    && own.held().equals(toHold)) return differences;
            if (!own.write(differences, toHold, false, ChangeRecords.Step.NONE)) continue;
            if (isCompared) continue; // the next decision needs the new revision
            isCompared = true;
            unbound = routesWhere(differences::isDeferred);
            return differences;
        }
        throw new UnavailableException("other instances keep changing the record of the service");
    }

    private void judge(Differences differences, Runnable connect) {
        var owner = own.records().claim(parts.ownership().owner());
        if (owner != null)
            throw new ConfigurationException(
                    ChangeTexts.otherOwner(owner, parts.ownership().owner()));
        var refusal = differences.refusal();
        if (refusal.isPresent()) throw new ConfigurationException(refusal.get());
        var beside = differences.onOtherTransport();
        if (beside.isPresent() && !parts.ownership().allowsOtherTransport())
            throw new ConfigurationException(ChangeTexts.otherTransport(
                    beside.get().transport(), own.declared().transport()));
        for (var rename : differences.renames()) {
            if (!rename.isRefused()) continue;
            if (!rename.former().isUsed()) connect.run();
            if (troubles.isAtWork(rename.former(), differences))
                throw new ConfigurationException(
                        ChangeTexts.rename(rename) + ChangeTexts.misspelt(differences.unrecordedOf(rename.route())));
        }
        if (!differences.unrecorded().isEmpty()) connect.run();
        differences.unrecorded().forEach(queues::requireUnused);
        if (!differences.leaving().isEmpty()) queues.admin();
        exchanges.note(differences.past());
        differences
                .newBesideStaying()
                .forEach((queue, other) -> log.warn(
                        "new queue {} gets the same messages as {}. If it takes over a part of that handler, old instances do this part too; see Split a handler in docs/guide/deploying.md",
                        queue,
                        other));
        var before = differences.past().transport();
        if (!before.isEmpty()
                && !before.equals(own.declared().transport())
                && differences.onOtherTransport().isEmpty())
            log.warn(
                    "the transport has changed, from={} to={}; messages that still wait on the former one do not arrive",
                    before,
                    own.declared().transport());
    }

    private void link(Differences differences) {
        var families = new HashMap<String, Map<String, Set<String>>>();
        for (var route : own.declared().routes())
            families.computeIfAbsent(route.queue(), queue -> new HashMap<>())
                    .put(route.type(), differences.links().familyOf(route));
        var splits = new HashMap<List<String>, Split>();
        for (var route : own.declared().routes())
            splits.put(List.of(route.queue(), route.type()), differences.links().splitOf(route));
        parts.inbox().split(splits);
        parts.inbox().link(families);
        formerQueues = families.values().stream()
                .flatMap(byType -> byType.values().stream())
                .flatMap(Set::stream)
                .filter(queue -> !families.containsKey(queue))
                .collect(toSet());
    }

    private void collectStrays(Differences differences) {
        if (differences.leaving().isEmpty())
            for (var queue : differences.withStrays()) move.handOver(queue, differences, () -> {});
    }

    private void openInlets() {
        parts.inlets().forEach((queue, inlet) -> {
            if (!own.held().contains(queue)) inlet.open();
        });
    }

    private void distrust() {
        trustedFrom = parts.environment().nanoTime() + AFTER_OUTAGE.toNanos();
    }

    /** A service may run without rights on the record, unless it relies on it. */
    private void goOnWithout(StoreException failure) {
        if (isBlind) return;
        if (isCompared || !own.declared().heirs().isEmpty()) throw failure;
        log.warn(
                "changes of queues are not checked; if a right is missing, see docs/operations/least-privileges.md: {}",
                failure.toString());
        isBlind = true;
        isCompared = true;
        own.holdNothing();
        boolean lacksParts = !unbound.isEmpty() || !unannounced.areNone();
        unbound = Set.of();
        unannounced.releaseAll();
        if (hasStarted && lacksParts) declare();
    }

    @Override
    public Duration run() {
        if (canSkipLook) {
            canSkipLook = false;
            return EVERY;
        }
        try {
            return look();
        } catch (Move.EndedException e) {
            return SOON;
        } catch (UnavailableException e) { // other parts report the outage
            log.debug("record of the service not read: {}", e.getMessage());
            distrust();
            if (!(parts.broker().status() instanceof BrokerStatus.Disconnected) && unannounced.releaseUnread())
                declare();
            return SOON;
        } catch (StoreException e) {
            goOnWithout(e);
            openInlets();
            return EVERY;
        } catch (ConfigurationException e) { // the start would have failed, if the database had answered
            troubles.waiting(own.held().isEmpty() ? Set.of("") : own.held(), String.valueOf(e.getMessage()));
            return EVERY;
        }
    }

    private Duration look() {
        boolean isDeclared = isCompared && !mustDeclare;
        mustDeclare = false;
        var differences = compare(own.held(), () -> {});
        if (differences.leaving().isEmpty() && !unbound.isEmpty()) {
            unbound = Set.of();
            isDeclared = false;
        }
        if (!unannounced.areNone()) {
            unannounced.announce();
            isDeclared = false;
        }
        if (!isDeclared) declare();
        openInlets();
        troubles.update(differences);
        boolean hasSwept = sweep(differences.past());
        if (!differences.leaving().isEmpty()) return advance(differences);
        troubles.waiting(Set.of(), "");
        collectStrays(differences);
        return move.collectLate(differences) || hasSwept ? AT_ONCE : EVERY;
    }

    private boolean sweep(ServicePast past) {
        return !Collections.disjoint(
                        past.queues().dropped(), past.queues().stored().keySet())
                && own.records().sweep() > 0;
    }

    private Duration advance(Differences differences) {
        var change = "Work moves from " + Route.queuesOf(differences.leaving()) + " to "
                + Route.queuesOf(differences.arriving());
        try {
            var refusal = differences.refusal();
            var obstacle = refusal.isPresent() ? refusal.get() : move.obstacle(differences);
            if (obstacle == null && parts.environment().nanoTime() - trustedFrom < 0)
                obstacle = "the database has just come back";
            troubles.waiting(differences.concerned(), obstacle == null ? change : change + ", but " + obstacle);
            if (obstacle != null) return SOON;
            move.run(differences);
            return AT_ONCE;
        } catch (TidingsException e) {
            troubles.waiting(differences.concerned(), change + ", but: " + e.getMessage());
            return e instanceof UnavailableException ? SOON : EVERY;
        }
    }

    @Override
    public Duration longestPause() {
        return EVERY;
    }

    @Override
    public void end() {
        try {
            own.withdraw();
        } catch (RuntimeException e) {
            log.debug("declaration not withdrawn; it expires: {}", e.toString());
        }
    }

    /** Returns the linked queues that this version lacks. Any thread may call this. */
    public Set<String> formerQueues() {
        return formerQueues;
    }

    /** Any thread may call this. */
    public List<Trouble> troubles() {
        return troubles.current();
    }

    @Override
    public boolean isCompared() {
        return isCompared;
    }

    /** Lets the next look declare the topology, because somebody may have deleted a binding. Any thread may call this. */
    public void declareAgain() {
        mustDeclare = true;
    }

    @Override
    public boolean isSettled(String queue) {
        return isCompared && !own.held().contains(queue);
    }
}
