package dev.tidings.postgres.internal.queues;

import static java.util.Objects.requireNonNull;

import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Sessions;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection for a client's heartbeat and notifications. It returns to the pool each second, so that the pool
 * reports no leak. It does so only when its successor is there, so a full pool cannot stop the heartbeat. Used by one
 * thread.
 */
final class KeptConnection implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(PostgresBroker.class);
    private static final long KEEPS_NANOS = Duration.ofMillis(900).toNanos();

    private final Database database;
    private final String channel;
    private @Nullable Connection connection;
    private @Nullable CompletableFuture<Connection> successor;
    private boolean listens;
    private long takenAt;

    KeptConnection(Database database, Schema schema) {
        this.database = database;
        this.channel = schema.name();
    }

    /** Returns the connection. Notifications from before this call may be lost. */
    Connection current() throws SQLException, InterruptedException {
        if (connection == null) {
            connection = connect();
            listens = Sessions.of(connection) != null && database.callOn(connection, Sessions::isSession);
            begin(connection);
        } else if (System.nanoTime() - takenAt > KEEPS_NANOS) {
            replaceIfPossible(connection);
        }
        return requireNonNull(connection);
    }

    private void replaceIfPossible(Connection old) throws SQLException, InterruptedException {
        if (successor == null)
            successor = CompletableFuture.supplyAsync(
                    () -> DatabaseOutage.ask(this::connect), Thread.ofVirtual().name("tidings-connect")::start);
        try {
            connection = successor.get(20, TimeUnit.MILLISECONDS);
            successor = null;
            giveBack(old);
            begin(connection);
        } catch (ExecutionException e) {
            successor = null;
        } catch (TimeoutException e) {
            log.debug("the pool is busy; keeping the connection of the heartbeat");
        }
    }

    /** The check for a standby also makes a lazy proxy take its connection. */
    private Connection connect() throws SQLException {
        return database.connect();
    }

    private void begin(Connection taken) throws SQLException {
        takenAt = System.nanoTime();
        if (listens) execute(taken, "listen " + channel);
    }

    /** Returns false behind a pooler, which gives the server's session to other clients. */
    boolean listens() {
        return listens;
    }

    /** Returns whether a successor has left the pool, and waits for {@link #current}. */
    boolean hasSuccessor() {
        return successor != null && successor.isDone() && !successor.isCompletedExceptionally();
    }

    /** Waits for notifications, and returns their payloads. */
    List<String> notifications(int millis) throws SQLException {
        var all = requireNonNull(connection).unwrap(PGConnection.class).getNotifications(millis);
        if (all == null) return List.of();
        return Stream.of(all)
                .filter(each -> each.getName().equals(channel))
                .map(PGNotification::getParameter)
                .toList();
    }

    /** The next call of {@link #current} takes another connection. */
    @Override
    public void close() {
        if (successor != null) {
            var unused = successor.thenAccept(this::giveBack);
        }
        successor = null;
        if (connection != null) giveBack(connection);
        connection = null;
    }

    private void giveBack(Connection old) {
        try (old) {
            if (listens) execute(old, "unlisten " + channel);
        } catch (SQLException | RuntimeException e) {
            log.debug("the connection of the heartbeat is gone: {}", e.toString());
        }
    }

    private void execute(Connection on, String sql) throws SQLException {
        database.callOn(on, open -> {
            try (var statement = open.createStatement()) {
                return statement.execute(sql);
            }
        });
    }
}
