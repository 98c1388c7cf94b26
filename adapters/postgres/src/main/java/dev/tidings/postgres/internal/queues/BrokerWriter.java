package dev.tidings.postgres.internal.queues;

import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.StoredProperties;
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
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Gathers waiting publishes into one statement, in their order. Thread-safe. */
final class BrokerWriter implements BackgroundTask.Pass {

    private static final int MOST_WAITING = 1_024;
    private static final int LARGEST_BATCH = 256;
    private static final int BATCH_BYTES = 4 << 20;

    /** PostgreSQL sends at most 1 GB in a row, and may send bytes as hexadecimal text. */
    private static final int LARGEST_BODY = 256 << 20;

    /** Enough for the relay to hand over the rest of its batch, which would otherwise need a second commit. */
    private static final long GATHERS_NANOS = 200_000;

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);
    private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

    private final Database database;
    private final BrokerStatements statements;
    private final BrokerState state;
    private final BrokerReader reader;
    private final BlockingQueue<Publish> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final BackgroundTask task;
    private volatile List<Publish> inFlight = List.of();

    record Publish(OutgoingMessage message, String properties, long since, CompletableFuture<PublishOutcome> verdict) {}

    BrokerWriter(Database database, BrokerStatements statements, BrokerState state, BrokerReader reader) {
        this.database = database;
        this.statements = statements;
        this.state = state;
        this.reader = reader;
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
        var verdict = new CompletableFuture<PublishOutcome>();
        try {
            if (state.connected() == null) verdict.complete(new NotSent("not connected to the database"));
            else if (message.body().length > LARGEST_BODY)
                verdict.complete(new Refused("the body has more than " + LARGEST_BODY + " bytes"));
            else add(new Publish(message, StoredProperties.write(message.properties()), System.nanoTime(), verdict));
        } catch (SQLDataException e) {
            verdict.complete(new Refused(BrokerState.reasonOf(e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            verdict.complete(new NotSent("interrupted"));
        }
        return verdict;
    }

    private void add(Publish publish) throws InterruptedException {
        if (!waiting.offer(publish, 5, TimeUnit.SECONDS))
            publish.verdict().complete(new NotSent("too many publishes wait for the database"));
        if (task.isStopping()) giveUpWaiting("this broker client is closed");
        task.wake();
    }

    @Override
    public Duration run() throws SQLException {
        var session = state.session();
        if (waiting.isEmpty() || session == null) return UNTIL_WOKEN;
        LockSupport.parkNanos(GATHERS_NANOS);
        try (var connection = database.connect()) {
            // An event must not leave before the client's own queues are bound for it.
            reader.topology().declareOn(connection, session);
            inFlight = nextBatch();
            write(connection, session, inFlight);
            inFlight = List.of();
        }
        return Duration.ZERO;
    }

    private List<Publish> nextBatch() {
        var batch = new ArrayList<Publish>();
        long bytes = 0;
        while (batch.size() < LARGEST_BATCH && bytes < BATCH_BYTES) {
            var next = waiting.poll();
            if (next == null) break;
            batch.add(next);
            bytes += next.message().body().length + next.properties().length();
        }
        return batch;
    }

    private void write(Connection connection, BrokerSession session, List<Publish> batch) throws SQLException {
        List<Routed> routes;
        try {
            routes = database.callOn(connection, open -> statements.publish(open, session, batch));
        } catch (SQLException e) {
            if (BrokerState.isOutage(e)) throw e;
            if (batch.size() > 1 && DatabaseOutage.isUnstorable(e))
                for (var each : batch) write(connection, session, List.of(each));
            else for (var each : batch) each.verdict().complete(new Refused(BrokerState.reasonOf(e)));
            return;
        }
        reader.expect(queuesOf(routes.stream()));
        settle(batch, routes);
        var remote = queuesOf(routes.stream().filter(Routed::isRemote));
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
                publish.verdict()
                        .complete(
                                route.queue() == null
                                        ? new Refused("there is no exchange "
                                                + publish.message().exchange())
                                        : new PublishOutcome.Confirmed());
            }
        for (var each : batch)
            each.verdict()
                    .complete(new PublishOutcome.Unroutable(
                            each.message().exchange(), each.message().routingKey()));
    }

    /** Also gives up the later publishes, which would overtake the failed ones. */
    @Override
    public void failed() {
        var unknown = inFlight;
        inFlight = List.of();
        giveUpWaiting("not connected to the database");
        for (var each : unknown)
            each.verdict().complete(new PublishOutcome.Unknown(Duration.ofNanos(System.nanoTime() - each.since())));
    }

    /** Some pools let a caller wait for ever. */
    void giveUpOldOnes() {
        var first = waiting.peek();
        if (first != null && System.nanoTime() - first.since() > LONGEST_WAIT.toNanos())
            giveUpWaiting("the pool has no free connection");
    }

    void giveUpWaiting(String why) {
        var unsent = new ArrayList<Publish>();
        waiting.drainTo(unsent);
        for (var each : unsent) each.verdict().complete(new NotSent(why));
    }
}
