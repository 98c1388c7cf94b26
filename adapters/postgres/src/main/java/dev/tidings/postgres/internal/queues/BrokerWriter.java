package dev.tidings.postgres.internal.queues;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.broker.LocalDelivery;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.queues.BrokerStatements.Routed;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.PublishOutcome.NotSent;
import dev.tidings.spi.PublishOutcome.Refused;
import java.sql.Connection;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** Gathers waiting publishes into one statement, in their order. Thread-safe. */
final class BrokerWriter implements BackgroundTask.Pass, LocalDelivery {

    private static final int MOST_WAITING = 1_024;
    private static final int LARGEST_BATCH = 256;
    private static final int BATCH_BYTES = 4 << 20;

    /** PostgreSQL sends at most 1 GB in a row, and may send bytes as hexadecimal text. */
    private static final int LARGEST_BODY = 256 << 20;

    /** For publishes that their only consumer has got already, or that go behind its backlog. */
    private static final long GATHERS_NANOS = Duration.ofMillis(25).toNanos();

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);
    private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

    private final Database database;
    private final BrokerStatements statements;
    private final BrokerState state;
    private final BrokerReader reader;
    private final BlockingQueue<Publish> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final BackgroundTask task;
    private volatile List<Publish> inFlight = List.of();

    private final AtomicBoolean isHurried = new AtomicBoolean();

    private final ReentrantLock lock = new ReentrantLock(); // guards the next fields
    private final OwnConsumers own;
    private final Queue<Publish> offered = new ConcurrentLinkedQueue<>(); // any thread may give them up
    private int offers;
    private long offeredBytes;
    private boolean isUrgent;

    BrokerWriter(Database database, BrokerStatements statements, BrokerState state, BrokerReader reader) {
        this.database = database;
        this.statements = statements;
        this.state = state;
        this.reader = reader;
        this.own = new OwnConsumers(database, statements, reader);
        this.task = BackgroundTask.onOwnThread(
                "tidings-broker-writer",
                Environment.system(),
                new FailurePauses(Duration.ofMillis(50), Duration.ofSeconds(1)),
                this);
    }

    BackgroundTask task() {
        return task;
    }

    CompletionStage<PublishOutcome> publish(OutgoingMessage message) {
        if (state.connected() == null) return completedStage(new NotSent("not connected to the database"));
        if (message.body().length > LARGEST_BODY)
            return completedStage(new Refused("the body has more than " + LARGEST_BODY + " bytes"));
        try {
            var publish = Publish.of(message);
            if (!waiting.offer(publish, 5, TimeUnit.SECONDS))
                return completedStage(new NotSent("too many publishes wait for the database"));
            if (!publish.isFirstCopy() || offerHere()) task.wake();
            if (task.isStopping()) giveUpWaiting("this broker client is closed");
            return publish.verdict();
        } catch (SQLDataException e) {
            return completedStage(new Refused(BrokerState.reasonOf(e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return completedStage(new NotSent("interrupted"));
        }
    }

    /** Saves a change of threads. Returns whether the writer must wake up. */
    private boolean offerHere() {
        if (lock.isHeldByCurrentThread() || !lock.tryLock()) return true;
        try {
            boolean hasTimer = !offered.isEmpty();
            offerWaiting();
            return isUrgent || !hasTimer;
        } finally {
            lock.unlock();
        }
    }

    private void offerWaiting() {
        while (offers < LARGEST_BATCH && offeredBytes < BATCH_BYTES) {
            var next = waiting.poll();
            if (next == null) return;
            offers++;
            offeredBytes += next.bytes();
            try {
                isUrgent |= own.offer(next);
            } finally {
                offered.add(next);
            }
        }
        isUrgent = true;
    }

    @Override
    public boolean isPossible() {
        return true;
    }

    @Override
    public void confirmNow() {
        if (!isHurried.getAndSet(true)) task.wake();
    }

    @Override
    public Duration run() throws SQLException {
        var session = state.session();
        boolean hurries = isHurried.getAndSet(false);
        long until = untilWork();
        if (session == null || until == Long.MAX_VALUE) return UNTIL_WOKEN;
        if (until > 0 && !hurries) return Duration.ofNanos(until);
        try (var connection = database.connect()) {
            // An event must not leave before the client's own queues are bound for it.
            reader.topology().declareOn(connection, session);
            lock.lock();
            try {
                inFlight = nextBatch();
                if (!inFlight.isEmpty()) write(connection, session, inFlight);
                inFlight = List.of();
                if (hurries || own.untilKeeping() <= 0) own.keep(connection);
            } finally {
                lock.unlock();
            }
        }
        return Duration.ZERO;
    }

    /** Returns nanoseconds; the maximum if there is no work. */
    private long untilWork() {
        lock.lock();
        try {
            offerWaiting();
            var first = offered.peek();
            long until = first == null ? Long.MAX_VALUE : first.since() + GATHERS_NANOS - System.nanoTime();
            return isUrgent ? 0 : Math.min(until, own.untilKeeping());
        } finally {
            lock.unlock();
        }
    }

    private List<Publish> nextBatch() {
        offerWaiting();
        offers = 0;
        offeredBytes = 0;
        isUrgent = false;
        var batch = new ArrayList<Publish>();
        for (var next = offered.poll(); next != null; next = offered.poll()) batch.add(next);
        return batch;
    }

    private void write(Connection connection, BrokerSession session, List<Publish> batch) throws SQLException {
        List<Routed> routes;
        try {
            routes = own.write(connection, session, batch);
        } catch (SQLException e) {
            if (BrokerState.isOutage(e)) throw e;
            if (batch.size() > 1 && DatabaseOutage.isUnstorable(e))
                for (var each : batch) write(connection, session, List.of(each));
            else for (var each : batch) each.routing().complete(new Refused(BrokerState.reasonOf(e)));
            return;
        }
        var untaken = routes.stream()
                .filter(each -> !each.written().isEmpty() && each.firstTaken() == null)
                .toList();
        if (!untaken.isEmpty()) reader.expect(queuesOf(untaken.stream()));
        settle(batch, routes);
        var remote = queuesOf(untaken.stream().filter(Routed::isRemote));
        if (!remote.isEmpty()) database.callOn(connection, open -> statements.notifyOthers(open, session, remote));
    }

    private static List<Long> queuesOf(Stream<Routed> routes) {
        return routes.map(Routed::queue).filter(Objects::nonNull).toList();
    }

    /** Only the first verdict on a message counts. */
    private static void settle(List<Publish> batch, List<Routed> routes) {
        for (var route : routes)
            for (int number : route.numbers()) {
                var publish = batch.get(number - 1);
                publish.routing()
                        .complete(
                                route.queue() == null
                                        ? new Refused("there is no exchange "
                                                + publish.message().exchange())
                                        : new PublishOutcome.Confirmed());
            }
        for (var each : batch)
            each.routing()
                    .complete(new PublishOutcome.Unroutable(
                            each.message().exchange(), each.message().routingKey()));
    }

    /** Also gives up the later publishes, which would overtake the failed ones. */
    @Override
    public void failed() {
        var unknown = inFlight;
        inFlight = List.of();
        giveUpWaiting("not connected to the database");
        for (var each : unknown) each.routing().complete(each.unknown());
    }

    /** Some pools let a caller wait for ever. */
    void giveUpOldOnes() {
        if (Stream.of(offered, waiting)
                .map(Queue::peek)
                .anyMatch(first -> first != null && System.nanoTime() - first.since() > LONGEST_WAIT.toNanos()))
            giveUpWaiting("the pool has no free connection");
    }

    void giveUpWaiting(String why) {
        var unsent = new ArrayList<Publish>();
        waiting.drainTo(unsent);
        for (var next = offered.poll(); next != null; next = offered.poll()) unsent.add(next);
        for (var each : unsent) each.routing().complete(each.handed().isEmpty() ? new NotSent(why) : each.unknown());
        own.giveUp();
    }
}
