package dev.tidings.postgres.internal.queues;

import dev.tidings.BrokerRefusalException;
import dev.tidings.TidingsException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.internal.broker.Removal;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the queues in PostgreSQL. It needs only the first version of their schema, and the rights of a service. */
record PostgresQueueAdmin(Database database, BrokerStatements statements, BrokerTopology topology)
        implements QueueAdmin {

    private static final Logger log = LoggerFactory.getLogger(PostgresBroker.class);
    private static final Duration PUBLISHES_END_WITHIN = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(10);

    private static final String UNBIND = """
        delete from {schema}.binding b using {schema}.queue q
         where b.exchange = ? and b.pattern = ? and q.name = ? and b.queue = q.id returning true""";

    /** The record is a binding to no queue, so it needs neither a newer schema nor further rights. */
    private static final String CLAIM = """
        with recorded as (select pattern from {schema}.binding where exchange = 'tidings.owner.' || ?),
        added as (insert into {schema}.binding (exchange, pattern, queue)
                  select 'tidings.owner.' || ?, ?, 0 where not exists (select from recorded) returning pattern)
        select * from recorded union all select * from added""";

    private static final String LOCK_OWNERS = "select pg_advisory_xact_lock(hashtext('tidings owners {schema}'))";

    private static final String DISOWN =
            "delete from {schema}.binding where exchange = 'tidings.owner.' || ? and pattern = ? returning true";

    /** No consumer can subscribe while this lock is held. */
    private static final String LOCK_CONSUMERS = "select {schema}.hold_lock(-id) from {schema}.queue where name = ?";

    /** Selects the open transactions that have read the bindings. A backup also locks "moved", and a publish does not. */
    private static final String PUBLISHES = """
        select virtualtransaction from pg_locks
         where database = (select oid from pg_database where datname = current_database()) and mode = 'AccessShareLock'
           and relation in ('{schema}.binding'::regclass, '{schema}.moved'::regclass)
         group by 1 having bool_and(relation = '{schema}.binding'::regclass)""";

    @Override
    public @Nullable QueueDepth depthOf(String queue) {
        try {
            return database.<@Nullable QueueDepth>call(connection -> depthOf(connection, queue));
        } catch (SQLException e) {
            throw failure("read the queue " + queue, e);
        }
    }

    private @Nullable QueueDepth depthOf(Connection connection, String queue) throws SQLException {
        var depths = statements.depths(connection, List.of(queue));
        return depths.isEmpty() ? null : depths.getFirst().counts();
    }

    @Override
    public String claim(String queue, String owner) {
        try {
            return database.transact(connection -> {
                statements.query(connection, LOCK_OWNERS, row -> true);
                return statements
                        .query(connection, CLAIM, row -> row.getString(1), queue, queue, owner)
                        .getFirst();
            });
        } catch (SQLException e) {
            throw failure("record the owner of the queue " + queue, e);
        }
    }

    @Override
    public void disown(String queue, String owner) {
        try {
            database.transact(connection -> statements.query(connection, DISOWN, row -> true, queue, owner));
        } catch (SQLException e) {
            throw failure("change the owner of the queue " + queue, e);
        }
    }

    @Override
    public boolean movesBacklog() {
        return false;
    }

    @Override
    public void rebind(Set<Topology.Binding> removed, Set<Topology.Binding> added) {
        var removal = Removal.ofRebind(removed, added);
        topology.remove(removal);
        try {
            database.transact(connection -> {
                bind(connection, added);
                for (var each : removal.bindings())
                    statements.query(connection, UNBIND, row -> true, each.exchange(), each.pattern(), each.queue());
                return true;
            });
            awaitPublishes();
        } catch (SQLException e) {
            throw failure("change bindings", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnavailableException("interrupted while changing bindings", e);
        }
    }

    private void bind(Connection connection, Set<Topology.Binding> added) throws SQLException {
        for (var each : added)
            if (depthOf(connection, each.queue()) == null)
                throw new BrokerRefusalException(
                        "The queue " + each.queue() + " does not exist. Declare it first.", null);
        var exchanges = added.stream().map(Topology.Binding::exchange).collect(Collectors.toSet());
        statements.declare(connection, new Topology(exchanges, Set.of(), Set.of(), added));
    }

    /**
     * A publish that has read the old bindings may still add to the old queue. A lock on the table would wait for it too,
     * but would stop all publishers during a backup.
     */
    private void awaitPublishes() throws SQLException, InterruptedException {
        long began = System.nanoTime();
        var open = new HashSet<>(publishes());
        while (!open.isEmpty() && System.nanoTime() - began < PUBLISHES_END_WITHIN.toNanos()) {
            Thread.sleep(POLL);
            open.retainAll(publishes());
        }
        if (!open.isEmpty()) log.warn("transactions that have read the old bindings are still open: {}", open);
    }

    private List<String> publishes() throws SQLException {
        return database.call(connection -> statements.query(connection, PUBLISHES, row -> row.getString(1)));
    }

    @Override
    public void delete(String queue) {
        refuseIfRead(queue, depthOf(queue));
        topology.remove(Removal.ofQueue(queue));
        try {
            database.transactPatiently(connection -> {
                statements.query(connection, LOCK_CONSUMERS, row -> true, queue);
                refuseIfRead(queue, depthOf(connection, queue));
                return statements.run(connection, "drop_queue(?)", queue);
            });
        } catch (SQLException e) {
            throw failure("delete the queue " + queue, e);
        }
    }

    private static void refuseIfRead(String queue, @Nullable QueueDepth depth) {
        if (depth != null && depth.consumers() > 0) throw Removal.hasConsumers(queue);
    }

    private TidingsException failure(String action, SQLException cause) {
        var text = "Cannot " + action + ": " + BrokerState.reasonOf(cause);
        if (!"42501".equals(cause.getSQLState()) && !DatabaseOutage.isLoginRefused(cause))
            return new UnavailableException(text, cause);
        return new BrokerRefusalException(
                text + ". Log in as a user who may select, insert, update and delete in schema "
                        + statements.schema().name() + ".",
                cause);
    }
}
