package dev.tidings.postgres.internal.queues;

import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.broker.ReaderTags;
import dev.tidings.internal.broker.Turns;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.queues.BrokerConsumer.Claim;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Subscribes, settles and fetches for all consumptions of a client, and calls their receivers. Thread-safe. */
final class BrokerReader implements BackgroundTask.Pass {

    private static final Logger log = LoggerFactory.getLogger(PostgresBroker.class);

    private static final String CONSUMING = "consuming";

    /** Also without heartbeats, the owners of temporary queues must learn of their end. */
    private static final Duration IDLE = Duration.ofSeconds(1);

    /** Each consumer in a statement takes a place in the server's table of locks. */
    private static final int MOST_TURNS = 32;

    private final Database database;
    private final BrokerStatements statements;
    private final BrokerState state;
    private final BrokerTopology topology;
    private final List<BrokerConsumption> consumptions = new CopyOnWriteArrayList<>();
    private final ReaderTags tags = new ReaderTags();
    private final Turns turns = new Turns().keepingPlaces();
    private final BackgroundTask task;
    private volatile boolean hasOrphans;
    private @Nullable Long lingersUntil; // for the task's thread

    BrokerReader(Database database, BrokerStatements statements, BrokerState state) {
        this.database = database;
        this.statements = statements;
        this.state = state;
        this.topology = new BrokerTopology(database, statements);
        this.task = BackgroundTask.onOwnThread(
                "tidings-broker-reader",
                Environment.system(),
                new FailurePauses(Duration.ofMillis(100), Duration.ofSeconds(3)),
                this);
    }

    BackgroundTask task() {
        return task;
    }

    ReaderTags tags() {
        return tags;
    }

    Turns turns() {
        return turns;
    }

    BrokerTopology topology() {
        return topology;
    }

    Broker.Consumption add(BrokerConsumption consumption) {
        consumptions.add(consumption);
        task.wake();
        return consumption;
    }

    List<BrokerConsumer> consumers() {
        return consumptions.stream()
                .map(BrokerConsumption::consumer)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Reports that these queues have new messages. */
    void expect(List<Long> queues) {
        boolean isWanted = false;
        for (var consumer : consumers()) if (queues.contains(consumer.queue())) isWanted |= consumer.announced();
        if (isWanted) task.wake();
    }

    void beat(boolean sawOrphans) {
        if (sawOrphans) hasOrphans = true;
        consumptions.forEach(BrokerConsumption::allowAttempt);
        task.wake();
    }

    @Override
    public Duration run() throws SQLException {
        var session = state.connected(); // first, so that no consumer of an earlier session is left below
        forgetEnded();
        if (session == null) return IDLE;
        var wait = untilWork(session);
        if (wait.isPositive()) return wait;
        lingersUntil = null;
        try (var connection = database.connect()) {
            workOrEnd(connection, session);
        } catch (SQLException e) {
            // Other instances may wait for these messages. Without a connection, only the end of the session frees
            // them.
            if (consumptions.stream().anyMatch(BrokerConsumption::isGivenBack)) session.end();
            throw e;
        }
        return Duration.ZERO;
    }

    private void forgetEnded() {
        for (var each : List.copyOf(consumptions)) {
            var consumer = each.consumer();
            if (consumer != null && !consumer.hasSession()) each.unsubscribed();
            if (each.consumer() == null && each.isClosed()) {
                consumptions.remove(each);
                state.resolve(about(each));
            }
        }
    }

    private Duration untilWork(BrokerSession session) {
        var consumers = consumers();
        if (hasOrphans
                || !topology.isDeclaredIn(session)
                || consumptions.stream().anyMatch(BrokerConsumption::needsConsumer)
                || consumers.stream().anyMatch(each -> each.hasUrgentWork() || each.isFinished())) return Duration.ZERO;
        if (consumers.stream().noneMatch(BrokerConsumer::hasWork)) return IDLE;
        if (lingersUntil == null) lingersUntil = System.nanoTime() + BrokerConsumer.LINGER.toNanos();
        return Duration.ofNanos(lingersUntil - System.nanoTime());
    }

    /** After a failure, nobody knows which messages are taken. The end of the session returns them all. */
    private void workOrEnd(Connection connection, BrokerSession session) throws SQLException {
        try {
            topology.declareOn(connection, session);
            if (hasOrphans) releaseOrphans(connection);
            for (var each : consumptions) adjust(connection, session, each);
            settleAndTake(connection, session);
            state.resolve(CONSUMING);
        } catch (SQLException | RuntimeException | Error e) {
            session.end();
            if (e instanceof SQLException refusal && !BrokerState.isOutage(refusal))
                state.report(CONSUMING, BrokerState.reasonOf(e), "Tidings tries again; see the database's log");
            throw e;
        }
    }

    private void releaseOrphans(Connection connection) throws SQLException {
        hasOrphans = false;
        while (database.callOn(connection, statements::releaseOrphans)) {}
        consumers().forEach(BrokerConsumer::expectMessages);
    }

    private void adjust(Connection connection, BrokerSession session, BrokerConsumption consumption)
            throws SQLException {
        var consumer = consumption.consumer();
        if (consumer != null && consumer.isFinished()) {
            database.callOn(connection, open -> statements.unsubscribe(open, consumer));
            consumption.unsubscribed();
            for (var next : consumers()) if (next.queue() == consumer.queue()) next.expectMessages();
        } else if (consumption.needsConsumer()) {
            topology.declareOn(connection, session); // the queue may be as new as its consumption
            var id = tags.of(consumption.name())
                    .map(PostgresQueueReaders::newConsumerId)
                    .orElseGet(UUID::randomUUID);
            var request = consumption.request(
                    session, id, topology.isOrdered(consumption.name()) || turns.isTaken(consumption.name()));
            var queue = database.callOn(connection, open -> statements.subscribe(open, request));
            if (queue == null) {
                state.report(about(consumption), "its queue or its exchange does not exist", "Declare it");
                topology.forget();
                return;
            }
            state.resolve(about(consumption));
            consumption.subscribed(request, queue);
        }
    }

    private static String about(BrokerConsumption consumption) {
        return "consumer of " + consumption.name();
    }

    private void settleAndTake(Connection connection, BrokerSession session) throws SQLException {
        var busy = consumers().stream()
                .filter(BrokerConsumer::hasWork)
                .sorted(Comparator.comparingLong(BrokerConsumer::queue))
                .toList();
        for (int from = 0; from < busy.size(); from += MOST_TURNS) {
            var turns = busy.stream()
                    .skip(from)
                    .limit(MOST_TURNS)
                    .map(BrokerConsumer::nextTurn)
                    .toList();
            var answers = database.callOn(connection, open -> statements.settleAndTake(open, session, turns))
                    .iterator();
            var claims = new ArrayList<Claim>();
            for (var turn : turns) {
                var taken = answers.next();
                var ids = taken.ids();
                if (ids == null)
                    throw new SQLException(
                            "the database no longer has the consumer of "
                                    + turn.consumer().name(),
                            "08003");
                claims.addAll(turn.consumer().took(turn, ids, taken.redelivered()));
            }
            deliver(connection, session, claims);
            for (var turn : turns) turn.consumer().turnEnded();
        }
    }

    private void deliver(Connection connection, BrokerSession session, List<Claim> claims) throws SQLException {
        int next = 0;
        while (next < claims.size()) {
            var unread = claims.subList(next, claims.size());
            for (var message : database.callOn(connection, open -> statements.read(open, session, unread))) {
                var claim = claims.get(next++);
                claim.consumer().deliver(claim, message.orElse(null));
            }
        }
    }

    /** Sends the last acks. */
    @Override
    public void end(boolean interrupted) {
        var session = state.session();
        consumptions.forEach(BrokerConsumption::giveBack);
        forgetEnded();
        if (interrupted || session == null || consumers().stream().noneMatch(BrokerConsumer::hasWork)) return;
        try (var connection = database.connect()) {
            settleAndTake(connection, session);
        } catch (SQLException e) {
            log.debug("the last acks are lost, so their messages come again: {}", e.toString());
        }
    }
}
