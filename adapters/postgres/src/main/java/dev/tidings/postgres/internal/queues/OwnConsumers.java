package dev.tidings.postgres.internal.queues;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.text.KeyPattern;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.queues.BrokerStatements.Routed;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.Topology;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The shorter ways from the publishes of a client to its own consumers (ADR 43). An unordered consumer gets a first copy
 * before anything is written, and an ordered one when a statement has proved its turn. Otherwise the statement that writes
 * a row also takes it. No way overtakes a message that this client has published or expects. Guarded by the writer's lock.
 */
final class OwnConsumers {

    /** A handler that takes longer must not keep the publisher's row in the outbox. */
    private static final long IN_MEMORY_NANOS = Duration.ofMillis(100).toNanos();

    private static final int MOST_ROUTES = 1_024;
    private static final int MOST_KEPT = 256;

    private final Database database;
    private final BrokerStatements statements;
    private final BrokerReader reader;
    private final Map<List<String>, Route> routes = new HashMap<>(); // by exchange and routing key
    private final Set<String> gettingRows = new HashSet<>(); // the queues for which the next statement writes
    private final Deque<HandedDelivery> inMemory = new ConcurrentLinkedDeque<>();
    private Topology topology = Topology.empty();
    private @Nullable BrokerSession learntIn;

    /** A guess. The statement always matches the real bindings. */
    private static final class Route {
        private final Set<String> ownQueues = new HashSet<>();
        private boolean hasOtherQueues = true;

        boolean isSharedBy(BrokerConsumer consumer) {
            return ownQueues.contains(consumer.address()) && (hasOtherQueues || ownQueues.size() > 1);
        }
    }

    /**
     * A consumer's part of one statement.
     *
     * @param offered those that it will get from memory, if the statement proves its turn
     */
    record Part(BrokerConsumer consumer, List<Integer> handed, List<Integer> offered, int room) {}

    OwnConsumers(Database database, BrokerStatements statements, BrokerReader reader) {
        this.database = database;
        this.statements = statements;
        this.reader = reader;
    }

    /** Hands the next publish to those who can have it. Returns whether a consumer may wait for its statement. */
    boolean offer(Publish publish) {
        var route = routeOf(publish.message());
        boolean isUrgent = route.hasOtherQueues || route.ownQueues.isEmpty() || !publish.isFirstCopy();
        for (var queue : route.ownQueues) {
            var consumer = consumerOf(queue);
            if (consumer != null && !gettingRows.contains(queue) && hand(publish, consumer)) continue;
            gettingRows.add(queue);
            isUrgent |= consumer == null || !consumer.isBehind();
        }
        return isUrgent;
    }

    private boolean hand(Publish publish, BrokerConsumer consumer) {
        boolean suits = publish.isFirstCopy() && (!consumer.isExclusive() || mayComeInTurn(publish, consumer));
        consumer.awaitRows(suits); // also for the take with the publish
        if (!suits || consumer.isExclusive() || consumer.borrow() == 0) return false;
        try {
            if (consumer.hasUnsettledRows()) return false;
            fromMemory(publish, consumer);
            return true;
        } finally {
            consumer.endLoan();
        }
    }

    /** Call it during a loan. */
    private void fromMemory(Publish publish, BrokerConsumer consumer) {
        var delivery = new HandedDelivery(consumer, publish);
        publish.handed().add(delivery);
        inMemory.add(delivery);
        consumer.hand(delivery);
    }

    private @Nullable BrokerConsumer consumerOf(String queue) {
        for (var each : reader.consumers()) if (each.address().equals(queue) && each.isLendable()) return each;
        return null;
    }

    @SuppressWarnings("ReferenceEquality") // each change makes another object
    private Route routeOf(OutgoingMessage message) {
        var declared = reader.topology().wanted();
        if (declared != topology || routes.size() > MOST_ROUTES) routes.clear();
        topology = declared;
        return routes.computeIfAbsent(List.of(message.exchange(), message.routingKey()), any -> {
            var route = new Route();
            if (message.exchange().isEmpty()) route.ownQueues.add(message.routingKey());
            for (var each : declared.bindings())
                if (each.exchange().equals(message.exchange())
                        && new KeyPattern(each.pattern()).matches(message.routingKey()))
                    route.ownQueues.add(each.queue());
            return route;
        });
    }

    /** Writes the rows that the offered publishes need, and delivers those that the statement has taken. */
    List<Routed> write(Connection connection, BrokerSession session, List<Publish> batch) throws SQLException {
        var parts = partsFor(batch);
        try {
            var all = database.callOn(connection, open -> statements.publish(open, session, batch, parts.values()));
            for (var routed : all) {
                var part = parts.get(routed.queue());
                if (part != null
                        && !part.offered().isEmpty()
                        && routed.written().isEmpty())
                    for (int number : routed.numbers()) fromMemory(batch.get(number - 1), part.consumer());
                if (routed.firstTaken() == null) continue;
                var taken = routed.written().stream()
                        .map(number -> batch.get(number - 1))
                        .toList();
                requireNonNull(part).consumer().deliver(routed.firstTaken(), taken);
            }
            if (!session.equals(learntIn)) routes.clear();
            learntIn = session;
            learn(batch, parts, all);
            return all;
        } catch (SQLException | RuntimeException | Error e) {
            // Nobody knows which messages are taken. The end of the session returns them all.
            boolean isRolledBack = e instanceof SQLException refusal && !BrokerState.isOutage(refusal);
            if (!isRolledBack)
                for (var part : parts.values())
                    if (part.room() > 0) part.consumer().endSession();
            throw e;
        } finally {
            for (var part : parts.values()) part.consumer().endLoan();
        }
    }

    /** Corrects the routes: others may have added a binding, or removed one of this client. */
    private void learn(List<Publish> batch, Map<Long, Part> parts, List<Routed> all) {
        var used = batch.stream().map(each -> routeOf(each.message())).toList();
        for (var route : used) route.hasOtherQueues = false;
        for (var routed : all) {
            var part = parts.get(routed.queue());
            if (part == null) {
                for (int number : routed.numbers()) used.get(number - 1).hasOtherQueues = true;
            } else {
                part.handed().removeAll(new HashSet<>(routed.numbers()));
                part.consumer().setShared(routed.isRemote());
            }
        }
        for (var part : parts.values())
            for (int unbound : part.handed())
                used.get(unbound - 1).ownQueues.remove(part.consumer().address());
    }

    private Map<Long, Part> partsFor(List<Publish> batch) {
        var parts = new LinkedHashMap<Long, Part>();
        for (var queue : gettingRows) {
            var consumer = consumerOf(queue);
            if (consumer == null) continue;
            int room = consumer.borrow();
            parts.put(consumer.queue(), new Part(consumer, new ArrayList<>(), offered(batch, consumer, room), room));
        }
        gettingRows.clear();
        for (int i = 0; i < batch.size(); i++)
            for (var each : batch.get(i).handed())
                parts.computeIfAbsent(
                                each.consumer().queue(),
                                any -> new Part(each.consumer(), new ArrayList<>(), List.of(), 0))
                        .handed()
                        .add(i + 1);
        return parts;
    }

    /** Offers all or none: only the statement knows which are for this queue, and none may overtake one that gets a row. */
    private List<Integer> offered(List<Publish> batch, BrokerConsumer consumer, int room) {
        boolean suits = batch.size() <= room
                && !consumer.hasUnsettledRows()
                && batch.stream().allMatch(each -> mayComeInTurn(each, consumer));
        return suits ? IntStream.rangeClosed(1, batch.size()).boxed().toList() : List.of();
    }

    private boolean mayComeInTurn(Publish publish, BrokerConsumer consumer) {
        return consumer.isExclusive()
                && publish.isFirstCopy()
                && !routeOf(publish.message()).isSharedBy(consumer);
    }

    /** Returns the nanoseconds until a delivery needs a row; the maximum if none is in memory. */
    long untilKeeping() {
        while (!inMemory.isEmpty() && inMemory.getFirst().isSafe().isDone()) inMemory.removeFirst();
        return inMemory.isEmpty()
                ? Long.MAX_VALUE
                : inMemory.getFirst().publish().since() + IN_MEMORY_NANOS - System.nanoTime();
    }

    /** Gives rows to all deliveries that are still in memory. */
    void keep(Connection connection) throws SQLException {
        while (untilKeeping() != Long.MAX_VALUE) {
            var consumer = inMemory.getFirst().consumer();
            var some = new ArrayList<HandedDelivery>();
            for (var each : inMemory)
                if (some.size() < MOST_KEPT && each.consumer().equals(consumer)) some.add(each);
            inMemory.removeAll(some);
            some.removeIf(each -> !each.beginStoring());
            if (!some.isEmpty()) keep(connection, consumer, some);
        }
    }

    private void keep(Connection connection, BrokerConsumer consumer, List<HandedDelivery> some) throws SQLException {
        Long first = null;
        try {
            var publishes = some.stream().map(HandedDelivery::publish).toList();
            first = database.<@Nullable Long>callOn(connection, open -> statements.keep(open, consumer, publishes));
            if (first != null) for (int i = 0; i < some.size(); i++) some.get(i).stored(first + i);
        } finally {
            if (first == null) {
                consumer.endSession();
                some.forEach(HandedDelivery::giveUp);
            }
        }
    }

    /** Lets the publishers send again what is still in memory. Any thread may call this. */
    void giveUp() {
        inMemory.forEach(HandedDelivery::giveUp);
    }
}
