package dev.tidings.postgres.internal.queues;

import dev.tidings.BrokerStatus;
import dev.tidings.ConfigurationException;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the session of a client, and wakes its reader when other instances have published. */
final class BrokerHeartbeat implements BackgroundTask.Pass {

    private static final Logger log = LoggerFactory.getLogger(PostgresBroker.class);

    private static final String CONNECTION = "connection";
    private static final Duration BEAT = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(250);
    private static final int LISTENS_MILLIS = 100;

    private final Database database;
    private final BrokerTables tables;
    private final BrokerStatements statements;
    private final BrokerState state;
    private final BrokerReader reader;
    private final BrokerWriter writer;
    private final KeptConnection kept;
    private final BackgroundTask task;
    private String server = "";

    BrokerHeartbeat(BrokerTables tables, BrokerState state, BrokerReader reader, BrokerWriter writer) {
        this.database = tables.database();
        this.tables = tables;
        this.statements = new BrokerStatements(tables.schema());
        this.state = state;
        this.reader = reader;
        this.writer = writer;
        this.kept = new KeptConnection(database, tables.schema());
        this.task = BackgroundTask.onOwnThread(
                "tidings-broker-heartbeat",
                Environment.system(),
                new FailurePauses(Duration.ofMillis(100), Duration.ofSeconds(3)),
                this);
    }

    BackgroundTask task() {
        return task;
    }

    @Override
    public Duration run() throws SQLException, InterruptedException {
        try {
            var connection = kept.current();
            var session = state.session();
            if (session == null || !session.isOpen()) session = begin(connection, session);
            renew(connection, session);
            writer.giveUpOldOnes();
            if (!kept.listens()) return POLL;
            listen(session);
            return Duration.ZERO;
        } catch (SQLException | RuntimeException e) {
            report(e);
            throw e;
        }
    }

    private BrokerSession begin(Connection connection, @Nullable BrokerSession ended) throws SQLException {
        if (ended != null)
            log.warn(
                    "session in the database has ended; its unsettled messages come again{}",
                    kept.listens() ? "" : ". Check that the pooler has free connections to the server");
        server = tables.require(connection);
        tables.refuseMoved(connection);
        tables.update(connection);
        var begun = new BrokerSession();
        database.callOn(connection, open -> statements.replaceSession(open, ended, begun));
        state.session(begun);
        log.info("connected to {}{}", server, kept.listens() ? "" : "; polling, because of a pooler");
        return begun;
    }

    private void renew(Connection connection, BrokerSession session) throws SQLException {
        var consumers = reader.consumers();
        long askedAt = System.nanoTime();
        var beat = database.callOn(connection, open -> statements.heartbeat(open, session, consumers));
        if (beat == null) {
            session.end();
            throw new SQLException("the database no longer has the session", "08003");
        }
        session.renewed(askedAt);
        state.resolve(CONNECTION);
        state.status(new BrokerStatus.Connected(server));
        beat.due().forEach(BrokerConsumer::expectMessages);
        reader.beat(beat.hasOrphans());
    }

    private void listen(BrokerSession session) throws SQLException {
        long until = System.nanoTime() + BEAT.toNanos();
        while (!task.isStopping() && session.isOpen() && !kept.hasSuccessor() && until - System.nanoTime() > 0)
            for (var payload : kept.notifications(LISTENS_MILLIS))
                reader.expect(BrokerStatements.queuesIn(payload, session));
    }

    /** A lost connection does not end the session, because the next one may renew it in time. */
    private void report(Exception failure) {
        var reason = BrokerState.reasonOf(failure);
        state.status(new BrokerStatus.Disconnected(reason));
        if (failure instanceof ConfigurationException wrong) {
            state.report(CONNECTION, reason, "Until then, no message is sent or received");
            reader.topology().refuse(wrong);
        } else if (DatabaseOutage.isLoginRefused(failure)) {
            var remedy = "Correct the database's name, user and password";
            state.report(CONNECTION, reason, remedy);
            reader.topology()
                    .refuse(new ConfigurationException(
                            "The database of the queues refuses the login: " + reason + ". " + remedy + ".", failure));
        }
    }

    @Override
    public void failed() {
        writer.giveUpWaiting("not connected to the database");
        kept.close();
    }

    /** Hands the unsettled messages over at once. Otherwise they would wait for the end of the lease. */
    @Override
    public void end(boolean interrupted) {
        var session = state.session();
        try (kept) {
            if (session == null || interrupted) return;
            session.end();
            var connection = kept.current();
            database.callOn(connection, open -> statements.replaceSession(open, session, null));
            while (database.callOn(connection, statements::releaseOrphans)) {}
        } catch (SQLException | InterruptedException e) {
            log.debug("cannot end the session; its lease will end: {}", e.toString());
        }
    }
}
