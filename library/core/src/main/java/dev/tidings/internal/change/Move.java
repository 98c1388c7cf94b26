package dev.tidings.internal.change;

import static java.util.Objects.requireNonNull;

import dev.tidings.Subscription;
import dev.tidings.internal.consumer.Inlet;
import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.internal.store.Route;
import dev.tidings.internal.store.ServicePast;
import dev.tidings.internal.store.ServicePast.Recorded;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the work of former queues to their heirs, in the steps of ADR 41. Each step can be repeated, also by another
 * instance. Used by one thread at a time.
 */
final class Move {
    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final Duration REST = Duration.ofMillis(20);
    private static final Duration RENEWAL = Duration.ofSeconds(3);

    /** For a message that the broker has routed to a queue, and does not count yet. */
    private static final Duration IN_FLIGHT = Duration.ofMillis(300);

    private static final int MOST_PASSES = 5;

    private final OwnRecord own;
    private final ChangeWatch.Parts parts;
    private final FormerQueues queues;
    private long renewedAt;

    /** The instance stops, or another one has taken over. */
    static final class EndedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        EndedException() {
            super(null, null, false, false);
        }
    }

    Move(OwnRecord own, ChangeWatch.Parts parts, FormerQueues queues) {
        this.own = own;
        this.parts = parts;
        this.queues = queues;
    }

    /** Returns why the next move cannot run here now, or null. */
    @Nullable
    String obstacle(Differences differences) {
        var past = differences.past();
        var formers = Route.queuesOf(differences.leaving());
        formers.removeIf(this::reads);
        var needed = new TreeSet<>(formers);
        needed.addAll(own.held());
        for (var queue : needed) {
            if (past.others().stream().anyMatch(other -> other.reads(queue))) return ChangeTexts.otherReader(queue);
            if (past.queues().paused().contains(queue))
                return queue + " is paused. Run tidings subscriptions resume " + queue;
        }
        if (past.routes().stream().anyMatch(each -> each.isUsed() && differences.isInherited(each.route())))
            return "an instance of another version does this work too. Finish or undo the deployment";
        if (isTaken(differences)) return "another instance is moving messages";
        if (tapsOf(differences.concerned()) == null) return "a subscription fetches nothing at the moment";
        for (var queue : formers) if (queues.hasConsumers(queue)) return ChangeTexts.foreignConsumers(queue);
        return null;
    }

    private static boolean isTaken(Differences differences) {
        return differences.past().others().stream().anyMatch(ServicePast.Instance::isMoving);
    }

    private boolean reads(String queue) {
        return own.declared().has(queue) && !own.held().contains(queue);
    }

    /** Returns null if one of these subscriptions fetches nothing. */
    private @Nullable Map<String, Inlet.Tap> tapsOf(Set<String> names) {
        var taps = new HashMap<String, Inlet.Tap>();
        for (var name : names) {
            var inlet = parts.inlets().get(name);
            if (inlet == null || !own.declared().has(name)) continue;
            var tap = inlet.tap();
            if (tap == null) return null;
            taps.put(name, tap);
        }
        return taps;
    }

    /** Runs the next move as far as it can. The next look at the record shows whether it has ended. */
    void run(Differences differences) {
        if (!takeTurn(differences, differences.beginning())) return;
        var leaving = differences.leaving();
        var arriving = differences.arriving();
        var staying = Stream.concat(differences.past().routes().stream().map(Recorded::route), arriving.stream())
                .filter(each -> !leaving.contains(each))
                .toList();
        var removed = Route.bindingsOf(leaving.stream());
        removed.removeAll(Route.bindingsOf(staying.stream()));
        var added = Route.bindingsOf(arriving.stream());
        var formers = Route.queuesOf(leaving);
        var heirs = Route.queuesOf(arriving);
        heirs.removeIf(queue -> formers.contains(queue)
                || reads(queue)
                || differences.past().others().stream().anyMatch(other -> other.reads(queue)));
        var backlogs = new TreeSet<>(formers);
        backlogs.removeIf(queue -> reads(queue)
                || (queues.movesBacklog() && Route.queuesOf(staying).contains(queue)));
        boolean isCopied = differences.areLeavingCopied();
        boolean copiesFirst = !isCopied && mayLeaveGaps(removed, differences);

        rebind(copiesFirst ? Set.of() : removed, added);
        for (var queue : formers) handOver(queue, differences, this::renew);
        for (var queue : heirs)
            handOver(queue, differences, this::renew); // this version may undo the move that it finishes
        if (copiesFirst) {
            if (!drain(backlogs, differences)) return;
            record(new ChangeRecords.Step(Set.of(), Set.of(), leaving, Set.of()));
            rebind(removed, added);
        }
        if ((isCopied || copiesFirst) && !drain(heirs, differences)) return;
        if (!drain(backlogs, differences)) return;
        record(new ChangeRecords.Step(Set.of(), Set.of(), Set.of(), leaving));
        log.info("work moved, from={} to={}", formers, Route.queuesOf(arriving));
    }

    /**
     * Between two unbindings, a queue gets only some messages of a subject, and they would overtake the others. Such a
     * queue must stay bound until its heirs have a copy of all that waits. Its rest comes after those copies.
     */
    private boolean mayLeaveGaps(Set<Topology.Binding> removed, Differences differences) {
        return removed.size() > 1
                && !queues.admin().unbindsAtOnce()
                && differences.concerned().stream()
                        .anyMatch(queue ->
                                requireNonNull(parts.inlets().get(queue)).isOrdered());
    }

    private void rebind(Set<Topology.Binding> removed, Set<Topology.Binding> added) {
        queues.admin().rebind(removed, added);
        rest(IN_FLIGHT);
    }

    private void record(ChangeRecords.Step step) {
        while (!own.write(readInTurn(), own.held(), step.left().isEmpty(), step)) rest(REST);
    }

    /** Fetches the messages that have reached former queues after their move. Returns whether there were any. */
    boolean collectLate(Differences differences) {
        for (var queue : differences.vacated())
            if (!isTaken(differences) && queues.hasMessages(queue) && takeTurn(differences, ChangeRecords.Step.NONE))
                return drain(queue, differences);
        return false;
    }

    private boolean takeTurn(Differences differences, ChangeRecords.Step step) {
        renewedAt = parts.environment().nanoTime();
        return own.write(differences, own.held(), true, step);
    }

    /** Gives a queue's retries and dead letters to its heirs, the oldest first. */
    void handOver(String queue, Differences differences, Runnable afterPage) {
        var heirs = Heirs.of(queue, differences);
        if (heirs.routes().stream().allMatch(each -> each.isOn(queue))) return;
        var records = own.records();
        for (var page = records.stored(queue, 0);
                !page.isEmpty();
                page = records.stored(queue, page.getLast().id())) {
            var ids = page.stream()
                    .collect(Collectors.groupingBy(
                            each -> heirs.queuesFor(each.type(), each.exchange(), each.routingKey()),
                            Collectors.mapping(ChangeRecords.Stored::id, Collectors.toList())));
            ids.forEach((names, some) -> {
                for (var other : names.subList(1, names.size())) records.copy(some, other);
                if (!names.getFirst().equals(queue)) records.handOver(some, names.getFirst());
            });
            afterPage.run();
        }
    }

    /** A queue may need several passes. A new one begins when the broker has taken the last one's consumer off. */
    private boolean drain(Set<String> names, Differences differences) {
        for (var queue : longestFirst(names, differences))
            for (int passes = 1; !drain(queue, differences); passes++) {
                if (passes == MOST_PASSES) return false;
                rest(IN_FLIGHT);
            }
        return true;
    }

    /** The parts of a split get the same messages. So the longest backlog begins with the oldest, and has all others. */
    private List<String> longestFirst(Set<String> names, Differences differences) {
        if (names.size() < 2) return List.copyOf(names);
        var waiting = new TreeMap<String, Long>();
        for (var queue : names) waiting.put(queue, queues.depthOf(queue).waiting());
        warnOfMergedOrder(
                names.stream()
                        .filter(queue -> waiting.getOrDefault(queue, 0L) > 0)
                        .toList(),
                differences);
        return waiting.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    private void warnOfMergedOrder(List<String> backlogs, Differences differences) {
        parts.inlets().forEach((heir, inlet) -> {
            var merged = backlogs.stream()
                    .filter(queue -> Route.queuesOf(Heirs.of(queue, differences).routes())
                            .contains(heir))
                    .toList();
            if (inlet.isOrdered() && merged.size() > 1)
                log.warn(
                        "ordered queue takes several backlogs in turn, queue={} from={}; messages that waited in"
                                + " different queues may change their order",
                        heir,
                        merged);
        });
    }

    /** Returns whether each message that the queue has now is settled. */
    private boolean drain(String queue, Differences differences) {
        var heirs = Heirs.of(queue, differences);
        var taps = tapsOf(Route.queuesOf(heirs.routes()));
        var depth = queues.depthOf(queue);
        if (taps == null || depth.consumers() > 0) return false;
        if (depth.waiting() == 0) return true;
        log.info("handling the backlog of a former queue, queue={} messages={}", queue, depth.waiting());
        return new Drain(heirs, taps, depth.waiting(), parts.environment())
                .run(parts.broker(), parts.parking(), () -> rest(REST));
    }

    private void rest(Duration time) {
        if (!parts.housekeeper().rest(time)) throw new EndedException();
        renew();
    }

    private void renew() {
        long now = parts.environment().nanoTime();
        if (now - renewedAt < RENEWAL.toNanos()) return;
        var unused = readInTurn();
        renewedAt = now;
    }

    private Differences readInTurn() {
        var differences = own.read();
        var self = differences.past().own();
        if (self == null || !self.isMoving()) throw new EndedException();
        return differences;
    }
}
